// Reads what only the manager's own engine shows: its plain containers, its proxies' mounted files, and its peers.

import type { Config, Service } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { groupBy } from '../../../formats/collections';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { decodeUtf8File } from '../../../formats/text';
import { isRunning } from '../../../observation/observation';
import { forEachConcurrently } from '../../../observation/requests';
import { shortList } from '../../../observation/swarm-problem';
import { fromBase64 } from '../../../simulation/runtime/base64';
import type { ClusterView } from '../../../stack/checks';
import type { ManagerFacts, PlainContainer, ProxyFiles } from '../../../stack/checks/cluster/manager-facts';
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
}

/** Sends only GET requests. What fails is listed in `unread`. `nodeID` is the queried manager. */
export async function readManagerFacts(
  client: EngineClient,
  cluster: ClusterView & Pick<ManagerFacts, 'cutOffNodes'>,
  nodeID: string,
  signal?: AbortSignal,
): Promise<ManagerFacts> {
  const budget = budgetOf(timeouts, signal);
  const plain = await readPlainContainers(client, cluster.networks ?? [], budget);
  const proxies = [...plain.containers.flatMap(proxyInContainer), ...proxiesInServices(cluster, nodeID)];

  const results = new Map<RunningProxy, ReadFiles | Message>();
  const withFiles = proxies.filter(hasMountedSettings);
  await forEachConcurrently(withFiles, async (proxy) => {
    const { container } = proxy;
    if (!container) return results.set(proxy, say('none of its tasks runs on this manager'));

    try {
      const read = await readProxyFiles(proxy, (path) => budget.run((stop) => filesAt(client, container, path, stop)));
      return results.set(proxy, read.files.size > 0 ? read : say('the engine showed no such file'));
    } catch (error) {
      return results.set(proxy, reasonOf(error as Error));
    }
  });
  const cutOffNodes = cluster.cutOffNodes ?? (await readCutOffNodes(client, cluster, budget).catch(() => []));
  signal?.throwIfAborted();

  const proxyFiles: ProxyFiles[] = [];
  const unread = [...plain.unread];
  for (const proxy of withFiles) {
    const result = results.get(proxy)!;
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

/** Reads a swarm with the facts of its manager, for a plan. */
export async function readClusterForTrial(client: EngineClient): Promise<Awaited<ReturnType<typeof readCluster>>> {
  const cluster = await readCluster(client);
  return cluster.manager
    ? { ...cluster, onManager: await readManagerFacts(client, cluster, cluster.manager.nodeID) }
    : cluster;
}

function proxyInContainer({ id, name, isRunning, settings }: PlainContainer): RunningProxy[] {
  if (!isRunning || !settings) return [];
  return [{ owner: id, name, container: id, spec: settings.spec, configs: new Map() }];
}

function proxiesInServices({ services = [], tasks = [], configs = [] }: ClusterView, nodeID: string): RunningProxy[] {
  const running = groupBy(tasks.filter(isRunning), ({ ServiceID }) => ServiceID);
  const byName = new Map(configs.map((config) => [config.Spec.Name, config]));

  return services.flatMap((service) => {
    const spec = service.Spec.TaskTemplate.ContainerSpec;
    const own = running.get(service.ID);
    if (!own || !spec?.Mounts?.length || !proxyFamilyOf(spec.Image)) return [];

    const container = own.find(({ NodeID }) => NodeID === nodeID)?.Status.ContainerStatus?.ContainerID;
    return [{ owner: service.ID, name: service.Spec.Name, container, spec, configs: configTextsOf(service, byName) }];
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
