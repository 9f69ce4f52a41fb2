import type { StoredContainer } from '../../daemon';
import type { StoredNetworkNames } from '../../network';
import type { StoredNode, StoredTask } from '../../swarm/objects';
import type { StoredCluster } from '../cluster';
import { Cluster } from '../cluster';
import type { StoredSwarm } from '../managers/swarm';
import type { SharedRecord } from './shared';
import { SharedValueWriter } from './shared';
import { snapshotOf } from './snapshot';
import type { BlobWriter, StateRecord } from './state';
import { snapshotRecords } from './write';

/**
 * Completes a state that lost its last records. A lost machine returns with an empty disk, and the swarm replaces tasks
 * whose containers are lost. Returns no records if the loss starts before the swarm's networks.
 */
export function salvage(records: readonly StateRecord[], blobs: BlobWriter): readonly StateRecord[] {
  const all = <T>(kind: string) => records.filter((record) => record.kind === kind) as (T & StateRecord)[];
  const [head] = all<StoredCluster>('head');
  if (!head || all('network').length + all('machine').length === 0) return [];
  const containers = new Set(all<StoredContainer>('container').map(({ Id }) => Id));
  // Drop the sessions of nodes that lost containers. Such a node registers again, and then reports the tasks for which
  // it has no container.
  const incomplete = new Set<unknown>();
  for (const { Status, NodeID } of all<StoredTask>('task'))
    if (Status.State === 'running' && !containers.has(Status.ContainerStatus?.ContainerID ?? ''))
      incomplete.add(NodeID);
  const nodes = new Map(all<StoredNode>('node').map((node) => [node.Status?.Addr, node]));
  const sharing = new SharedValueWriter(blobs, (all<SharedRecord>('shared').at(-1)?.number ?? 0) + 1);
  const added = emptyMachines(head, new Set(all('machine').map(({ name }) => name)), sharing).map((record) => {
    const node = record.kind === 'machine' && nodes.get(record.address as string);
    if (!node) return record;
    incomplete.add(node.ID);
    const agent = {
      nodeID: node.ID,
      connected: false,
      cut: false,
      attached: [],
      networks: [],
      secrets: [],
      configs: [],
    };
    return { ...record, swarm: node.swarm, agent };
  });
  const kept = records.map((record) => {
    if (record.kind === 'swarm') {
      const { dispatcher } = record as StateRecord & StoredSwarm;
      const sessions = Object.entries(dispatcher.sessions).filter(([nodeID]) => !incomplete.has(nodeID));
      return { ...record, dispatcher: { ...dispatcher, sessions: Object.fromEntries(sessions) } };
    }
    if (record.kind !== 'names') return record;
    const entries = [...(record as StateRecord & StoredNetworkNames).entries].filter(({ versions }) =>
      versions.some((version) => containers.has(version.record?.containerID ?? '')),
    );
    return { ...record, entries };
  });
  return [...kept, ...added];
}

/**
 * Returns records of empty machines, which replace the machines whose records were lost. The state's first record lists
 * all machines.
 */
function emptyMachines(
  { config, fabric }: StoredCluster,
  present: ReadonlySet<unknown>,
  sharing: SharedValueWriter,
): StateRecord[] {
  const described = typeof config.nodes === 'number' ? [] : config.nodes;
  const nodes = fabric.nodes
    .map(({ name, address }, index) => ({ ...described[index], name, address }))
    .filter(({ name }) => !present.has(name));
  if (nodes.length === 0) return [];
  const records = snapshotRecords(snapshotOf(new Cluster({ ...config, nodes, init: false })), sharing);
  return [...records].filter(({ kind }) => kind === 'machine' || kind === 'shared');
}
