import type { NetworkResource, Service, SystemInfo } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isBrokenAnswer, isRefusal } from '../../client/transport';
import { fromBase64 } from '../../simulation/runtime/base64';
import type { ClusterView } from '../checks';
import type { ManagerView } from '../checks/cluster/cluster-view';
import { readManagerImages } from '../images/manager-images';
import { isReleaseRecord, withoutRecords } from '../releases/labels';
import { fingerprint } from './fingerprint';
import { keepReadTexts } from './kept-fields';
import { markConfig } from './marks';

/** A snapshot of a swarm, with everything needed to copy it. */
export interface SwarmSnapshot extends ClusterView {
  readonly snapshot: 1;
  readonly info: Pick<SystemInfo, 'Name' | 'ServerVersion' | 'OperatingSystem' | 'KernelVersion'>;
}

type Listed = 'engine' | 'nodes' | 'services' | 'networks' | 'secrets' | 'configs' | 'tasks' | 'volumes';

/** Reads the swarm state that plans and checks need, without changing it. Throws an Error that explains a failure. */
export async function readCluster(client: EngineClient): Promise<ClusterView & Required<Pick<ClusterView, Listed>>> {
  const { ServerVersion: engine, SystemTime, Swarm } = await infoOfManager(client);
  const [nodes, services, networks, secrets, configs, tasks, volumes, manager, version] = await Promise.all([
    ask(client, 'nodes', client.nodes.list()),
    ask(client, 'services', client.services.list()),
    ask(client, 'networks', client.networks.list()),
    ask(client, 'secrets', client.secrets.list()),
    ask(client, 'configs', client.configs.list()),
    ask(client, 'tasks', client.tasks.list()),
    ask(client, 'volumes', ifAllowed(client.volumes.list())),
    readManager(client, Swarm.NodeID),
    client.system.version().catch(() => undefined),
  ]);
  const { DefaultAddrPool: ranges, SubnetSize: size } = Swarm.Cluster ?? {};
  return {
    engine,
    ...(version?.MinAPIVersion && { minApiVersion: String(version.MinAPIVersion) }),
    nodes,
    services,
    networks: [...networks, ...(await unlistedNetworks(client, services, networks))],
    secrets,
    configs: withoutRecords(configs),
    records: configs.filter(isReleaseRecord),
    tasks,
    time: String(SystemTime),
    volumes: volumes ?? [],
    manager,
    images: await readManagerImages(client, services),
    ...(ranges?.length && size ? { addressPool: { ranges, size } } : {}),
  };
}

async function readManager(client: EngineClient, nodeID: string): Promise<ManagerView> {
  const containers = await ask(client, 'containers', ifAllowed(client.containers.list()));
  const ports = containers
    ?.filter(({ Labels }) => !Labels?.['com.docker.swarm.task.id'])
    .flatMap(({ Id, Names, Ports }) =>
      (Ports ?? []).flatMap(({ PublicPort: port, Type: protocol }) =>
        port ? [{ container: Names?.[0]?.slice(1) ?? Id, port, protocol }] : [],
      ),
    );
  return { nodeID, ...(ports && { ports }) };
}

/** Reads a full snapshot of a swarm, for saving to a file. Throws an Error that explains a failure. */
export async function readSnapshot(client: EngineClient, showValues = false): Promise<SwarmSnapshot> {
  const { Name, ServerVersion, OperatingSystem, KernelVersion } = await infoOfManager(client);
  const { records: _, ...view } = await readCluster(client);
  const fingerprints: Record<string, string> = {};
  for (const { Spec } of view.configs) {
    const mark = (showValues ? fingerprint : markConfig)(fromBase64(Spec.Data ?? ''));
    if (mark) fingerprints[Spec.Name] = mark;
  }

  const configs = view.configs.map(({ Spec: { Data: _, ...Spec }, ...config }) => ({ ...config, Spec }));
  const snapshot: SwarmSnapshot = {
    snapshot: 1,
    info: { Name, ServerVersion, OperatingSystem, KernelVersion },
    ...view,
    configs,
    fingerprints,
  };
  return showValues ? snapshot : keepReadTexts(snapshot);
}

/**
 * Fetches the networks that services use but the API doesn't list, such as the managers' `host`. An engine without a
 * leader lists none of the swarm's. So only a refusal is an answer here, or each would be taken for `host`.
 */
async function unlistedNetworks(
  client: EngineClient,
  services: readonly Service[],
  networks: readonly NetworkResource[],
): Promise<NetworkResource[]> {
  const known = new Set(networks.flatMap(({ Id, Name }) => [Id, Name]));
  const used = services.flatMap(({ Spec }) => Spec.TaskTemplate.Networks ?? Spec.Networks ?? []);
  const missing = new Set(used.flatMap(({ Target }) => (Target && !known.has(Target) ? [Target] : [])));
  const unlessRefused = (error: unknown) =>
    isRefusal(error) && error.status < 500 ? undefined : Promise.reject(error);
  const found = await Promise.all(
    [...missing].map((id) => ask(client, 'networks', client.networks.inspect(id).catch(unlessRefused))),
  );
  return found.filter((network) => network !== undefined);
}

/**
 * Returns undefined if a request fails, since a socket proxy may allow only the swarm's routes. A malformed response
 * still throws.
 */
const ifAllowed = <T>(question: Promise<T>): Promise<T | undefined> =>
  question.catch((error: unknown) => (isBrokenAnswer(error) ? Promise.reject(error) : undefined));

export async function ask<T>({ transport }: EngineClient, kind: string, question: Promise<T>): Promise<T> {
  try {
    return await question;
  } catch (error) {
    throw new Error(`${transport.label}: can't read the ${kind}: ${errorReason(error as Error)}`, { cause: error });
  }
}

/** Returns an error's message, rewording Node's errors for a connection lost during a request. */
function errorReason({ message }: Error): string {
  return message.replace(/^.*(?:\baborted|socket hang up|ECONNRESET)( \(.*\))?$/s, 'the connection was lost$1');
}

export async function infoOfManager(client: EngineClient): Promise<SystemInfo> {
  const { label } = client.transport;
  const info = await client.system.info().catch((error: Error) => {
    // Add the engine's address to the message, unless the transport's error already includes it.
    const why = errorReason(error);
    const said = why.includes(label) ? why : `${label}: ${why}`;
    throw new Error(said, { cause: error });
  });
  if (!info.Swarm?.ControlAvailable) throw new Error(`${label}: ${whyNoManager(info)}`);
  return info;
}

function whyNoManager({ Swarm: swarm }: SystemInfo): string {
  switch (swarm?.LocalNodeState) {
    case 'active': {
      const managers = (swarm.RemoteManagers ?? []).map(({ Addr }) => Addr.replace(/:\d+$/, ''));
      const where = managers.length > 0 ? `: ${managers.join(', ')}` : '';
      return `this node is a worker, and workers can't show the swarm. Use the address of a manager${where}`;
    }
    case 'locked':
      return 'the swarm is locked. Unlock it with "docker swarm unlock", and try again';
    case 'pending':
    case 'error':
      return `the node has no connection to its swarm${swarm.Error ? `: ${swarm.Error}` : ''}`;
    default:
      return 'this engine is not part of a swarm. Choose another one, or start a swarm with "docker swarm init"';
  }
}
