import type { Node, ProfileName, ServiceSpec } from '../../api';
import { architectureOf, profileFor } from '../../api';
import { byID } from '../../observation/observation';
import type { NodeConfig } from '../../simulation/engine/config';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { ClusterView } from '../../stack/checks';
import { findNewestEngine } from '../../stack/checks/cluster/newest-engine';
import { needsNodeID, pathOfSlot, pathOnNode } from '../complete/fitting/path-templates';
import { loweredApiOf } from './api-limit';
import type { TrialCluster } from './trial-cluster';

interface Machines {
  readonly nodes: NodeConfig[];
  readonly managers: number;
  readonly swarmProfile: ProfileName | undefined;
  readonly minApiVersion?: string;
  readonly managerImages: ClusterView['images'];
}

/** Returns the profile for a swarm's version of Docker, if the swarm shows that. */
export function findProfile(cluster: ClusterView | undefined): ProfileName | undefined {
  const engine = cluster?.engine ?? findNewestEngine(cluster);
  return engine === undefined ? undefined : profileFor(engine);
}

/**
 * Returns a trial's machines for a described cluster: managers before workers, and down nodes last in each group. A
 * swarm keeps the old node of a rejoined machine, so only the first node gets a duplicated name or address.
 */
export function machinesOf(
  cluster: ClusterView,
  more: Pick<NodeConfig, 'folders' | 'plugins' | 'cpus' | 'memoryBytes'> = {},
): Machines | undefined {
  const { nodes = [], tasks = [], services } = cluster;
  if (nodes.length === 0) return undefined;
  const rank = ({ Spec, Status }: Node) => (Spec.Role === 'manager' ? 0 : 2) + (Status?.State === 'down' ? 1 : 0);
  // A running task proves that its node has the folders that it mounts.
  const mounted = new Map(nodes.map(({ ID }) => [ID, new Set(more.folders)]));
  for (const { NodeID = '', ServiceID, Slot, Spec, Status } of tasks) {
    for (const { Type, Source } of Status.State === 'running' ? (Spec.ContainerSpec?.Mounts ?? []) : []) {
      if (Type !== 'bind' || !Source) continue;
      const service = byID(services, ServiceID)?.Spec;
      mounted.get(NodeID)?.add(pathOfSlot(Source, service?.Name ?? '', service?.Labels, Slot));
    }
  }
  const taken = new Set<string>();
  const take = (text: string | undefined): string | undefined => {
    if (text === undefined || taken.has(text)) return undefined;
    taken.add(text);
    return text;
  };
  return {
    swarmProfile: findProfile(cluster),
    minApiVersion: loweredApiOf(cluster),
    managerImages: cluster.images,
    managers: Math.max(1, nodes.filter(({ Spec }) => Spec.Role === 'manager').length),
    nodes: [...nodes]
      .sort((a, b) => rank(a) - rank(b))
      .map((node) => {
        const { ID, Description } = node;
        const { NanoCPUs, MemoryBytes, GenericResources } = Description?.Resources ?? {};
        const labels = Description?.Engine?.Labels;
        const architecture = architectureOf(Description?.Platform?.Architecture ?? '');
        const hostname = Description?.Hostname ?? ID;
        const address = take(addressOf(node));
        const name = take(hostname) ?? `${hostname}-${ID.slice(0, 5)}`;
        const folders = [...mounted.get(ID)!].map((folder) => normalizePath(pathOnNode(folder, node, name)));
        // Recognize installed plugins by their tag, which built-in drivers lack.
        const plugins = Description?.Engine?.Plugins?.filter(
          ({ Type, Name }) => Name?.includes(':') || (Type === 'Volume' && Name !== 'local'),
        );
        return {
          ...more,
          ...(folders.length > 0 && { folders }),
          ...(plugins?.length ? { plugins } : {}),
          name,
          // Don't copy a node ID that is just the hostname, as in a hand-written cluster description, unless an
          // assumed folder is named after it.
          ...(ID === hostname && !more.folders?.some(needsNodeID) ? {} : { nodeID: ID }),
          ...(address ? { address } : {}),
          ...(architecture ? { architecture } : {}),
          ...(NanoCPUs ? { cpus: NanoCPUs / 1e9 } : {}),
          ...(MemoryBytes ? { memoryBytes: MemoryBytes } : {}),
          ...(GenericResources ? { genericResources: GenericResources } : {}),
          ...(labels ? { labels } : {}),
        };
      }),
  };
}

export const findBoundFolders = (specs: readonly ServiceSpec[]): string[] =>
  specs
    .flatMap(({ TaskTemplate }) => TaskTemplate.ContainerSpec?.Mounts ?? [])
    .flatMap(({ Type = 'bind', Source }) => (Type === 'bind' && Source) || []);

/** Returns the address at which other nodes reach a node. Leaders often report only 0.0.0.0 for themselves. */
const addressOf = ({ Status, ManagerStatus }: Node): string | undefined =>
  [Status?.Addr, ManagerStatus?.Addr?.replace(/:\d+$/, '')].find(
    (text) => text !== undefined && /^\d+\.\d+\.\d+\.\d+$/.test(text) && !/^(0|127)\./.test(text),
  );

/** The time that managers may need to mark a node as down, in virtual milliseconds. */
const nodeDownTimeout = 60_000;

/** Copies the original nodes' labels, availability and state to a trial's nodes. */
export async function copyNodeStates(trial: TrialCluster, { nodes = [] }: ClusterView): Promise<void> {
  const { client } = trial;
  const copies = new Map<string, Node>();
  for (const node of await client.nodes.list()) copies.set(node.ID, node).set(node.Description.Hostname!, node);
  let isDown = false;
  // Power off only a minority of the managers, so that the copy keeps its quorum.
  let spareManagers = Math.floor((nodes.filter(({ Spec }) => Spec.Role === 'manager').length - 1) / 2);
  for (const { ID, Spec, Status } of nodes) {
    const copy = copies.get(ID);
    if (!copy) continue;
    const { Labels, Availability = 'active' } = Spec;
    if (Availability !== 'active' || Object.keys(Labels ?? {}).length > 0)
      await client.nodes.update(copy.ID, copy.Version.Index, { ...copy.Spec, Labels, Availability });
    if (Status?.State !== 'down' || (copy.Spec.Role === 'manager' && spareManagers-- <= 0)) continue;
    await client.lab.power(copy.ID, 'off');
    isDown = true;
  }
  if (isDown) await trial.pass(nodeDownTimeout);
}
