// Reads what only an engine itself shows: the manager's plain containers and peers, and the proxies' mounted files.

import { uniqBy } from 'es-toolkit/array';
import type { Config, Service, Task } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { decodeUtf8File } from '../../../formats/text';
import { NodeReader } from '../../../observation/node-reader';
import { isRunning, stackOf } from '../../../observation/observation';
import { forEachConcurrently } from '../../../observation/requests';
import { shortList } from '../../../observation/swarm-problem';
import { fromBase64 } from '../../../simulation/runtime/base64';
import type { ClusterView } from '../../../stack/checks';
import type { ManagerFacts, PlainContainer, ProxyFiles } from '../../../stack/checks/cluster/manager-facts';
import { nodesForPlan, readNodeVolumes } from '../../../stack/data/node-volumes';
import { readCluster } from '../../../stack/snapshot/read-swarm';
import { filesAt } from './archive';
import { budgetOf, reasonOf } from './budget';
import { readCutOffNodes } from './cut-off-nodes';
import { readPlainContainers } from './plain-containers';
import type { ProxyContainer, ReadFiles } from './proxy-files';
import { hasMountedSettings, readProxyFiles } from './proxy-files';
import { proxyFamilyOf, resolvePath } from './proxy-settings';

/** In milliseconds. */
const timeouts = { each: 5_000, total: 15_000 };

interface RunningProxy extends ProxyContainer {
  readonly owner: string;
  readonly name: string;
  /** The ID of its container on the manager, if it has one there. */
  readonly container: string | undefined;
  readonly tasks: readonly Task[];
}

/** Sends only GET requests. What fails is listed in `unread`. `nodeID` is the queried manager. */
export async function readManagerFacts(
  client: EngineClient,
  cluster: ClusterView & Pick<ManagerFacts, 'cutOffNodes'>,
  nodeID: string,
  signal?: AbortSignal,
  reader = new NodeReader(client, { nodes: cluster.nodes, manager: nodeID, signal, isBackground: true }),
): Promise<ManagerFacts> {
  const budget = budgetOf(timeouts, signal);
  const plain = await readPlainContainers(client, cluster.networks ?? [], budget);
  const proxies = [...plain.containers.flatMap(proxyInContainer), ...proxiesInServices(cluster, nodeID)];

  const results = new Map<RunningProxy, ReadFiles | Message>();
  const withFiles = proxies.filter(hasMountedSettings);
  await forEachConcurrently(withFiles, async (proxy) => {
    const { container } = proxy;
    const result = container
      ? await readFiles(proxy, (path) => budget.run((stop) => filesAt(client, container, path, stop)))
      : await readOnOtherNode(proxy, reader);
    if (result) results.set(proxy, result);
  });
  const cutOffNodes = cluster.cutOffNodes ?? (await readCutOffNodes(client, cluster, budget).catch(() => []));
  signal?.throwIfAborted();

  const proxyFiles: ProxyFiles[] = [];
  const unread = [...plain.unread];
  for (const proxy of withFiles) {
    const result = results.get(proxy);
    if (!result) continue;

    const { owner, name } = proxy;
    if (!('files' in result)) {
      unread.push({ owner, why: say("The mounted files of the proxy {0} weren't read: {1}", name, [result]) });
      continue;
    }

    const { mounts, files, links } = result;
    proxyFiles.push({ owner, mounts, files });
    if (links.length > 0)
      unread.push({
        owner,
        why: say("These links in the settings of the proxy {0} weren't read: {1}", name, shortList(links)),
      });
  }
  return { nodeID, containers: plain.containers, proxyFiles, cutOffNodes, unread };
}

async function readFiles(
  proxy: RunningProxy,
  fetch: Parameters<typeof readProxyFiles>[1],
): Promise<ReadFiles | Message> {
  try {
    const read = await readProxyFiles(proxy, fetch);
    return read.files.size > 0 ? read : say('the engine showed no such file');
  } catch (error) {
    return reasonOf(error as Error);
  }
}

/** Reads from the first node that answers. Without one, the last node counts as unseen. */
async function readOnOtherNode(proxy: RunningProxy, reader: NodeReader): Promise<ReadFiles | Message | undefined> {
  const tasks = uniqBy(proxy.tasks, ({ NodeID }) => NodeID);
  const end = performance.now() + timeouts.total;

  for (const task of tasks) {
    const isLast = task === tasks.at(-1) || performance.now() > end;
    const container = task.Status.ContainerStatus?.ContainerID ?? '';
    const question = isLast ? ({ topic: 'files', serviceIDs: [proxy.owner] } as const) : undefined;
    const read = await reader.ask(task.NodeID, question, (engine, signal) =>
      readFiles(proxy, (path) => filesAt(engine, container, path, signal)),
    );
    if (read || isLast) return read;
  }
  return undefined;
}

/** Reads a swarm with the facts of its nodes, for a plan. `stacks` limits the services whose volumes are looked for. */
export async function readClusterForTrial(
  client: EngineClient,
  stacks?: readonly (string | undefined)[],
): Promise<Awaited<ReturnType<typeof readCluster>>> {
  const cluster = await readCluster(client);
  const manager = cluster.manager?.nodeID;
  if (manager === undefined) return cluster;

  const reader = new NodeReader(client, { nodes: cluster.nodes, manager });
  const planned = cluster.services.filter((service) => stacks?.includes(stackOf(service)) ?? true);
  // A stack that doesn't run may have left volumes anywhere.
  const hasNewStack = stacks?.some((stack) => !planned.some((service) => stackOf(service) === stack));
  const [onManager, nodeVolumes] = await Promise.all([
    readManagerFacts(client, cluster, manager, undefined, reader),
    readNodeVolumes(reader, planned, cluster, nodesForPlan, hasNewStack),
  ]);
  return { ...cluster, onManager, nodeVolumes, unseen: reader.unseen };
}

function proxyInContainer({ id, name, isRunning, settings }: PlainContainer): RunningProxy[] {
  if (!isRunning || !settings) return [];
  return [{ owner: id, name, container: id, tasks: [], spec: settings.spec, configs: new Map() }];
}

function proxiesInServices({ services = [], tasks = [], configs = [] }: ClusterView, nodeID: string): RunningProxy[] {
  const running = Map.groupBy(tasks.filter(isRunning), ({ ServiceID }) => ServiceID);
  const byName = new Map(configs.map((config) => [config.Spec.Name, config]));

  return services.flatMap((service) => {
    const spec = service.Spec.TaskTemplate.ContainerSpec;
    const own = running.get(service.ID);
    if (!own || !spec?.Mounts?.length || !proxyFamilyOf(spec.Image)) return [];

    const container = own.find(({ NodeID }) => NodeID === nodeID)?.Status.ContainerStatus?.ContainerID;
    return [
      {
        owner: service.ID,
        name: service.Spec.Name,
        container,
        tasks: own,
        spec,
        configs: configTextsOf(service, byName),
      },
    ];
  });
}

function configTextsOf({ Spec }: Service, configs: ReadonlyMap<string, Config>): Map<string, string> {
  return new Map(
    Spec.TaskTemplate.ContainerSpec?.Configs?.map(({ ConfigName, File }) => [
      resolvePath('/', File?.Name ?? ConfigName),
      decodeUtf8File(fromBase64(configs.get(ConfigName)?.Spec.Data ?? '')),
    ]),
  );
}
