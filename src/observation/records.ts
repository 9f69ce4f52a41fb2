import type { NetworkResource, Task } from '../api';
import { memoizeByObject } from '../simulation/runtime/once';
import type { Observation } from './observation';
import { isRunning, tasksByNode, timeInState } from './observation';

/** Milliseconds in which the gossip normally brings a change to every node. */
export const gossipTime = 5_000;

export const isAnnounced = (task: Task, swarm: Observation): boolean =>
  isRunning(task) && timeInState(task, swarm) > gossipTime;

/** Returns the DNS records that the manager has for a network's services, each with its task's ID. */
export const serviceRecordsOf = ({ Services }: NetworkResource) =>
  Object.entries(Services ?? {}).flatMap(([service, { Tasks }]) =>
    service === ''
      ? []
      : (Tasks ?? []).map((record) => ({
          ...record,
          service,
          taskID: record.Name.slice(record.Name.lastIndexOf('.') + 1),
        })),
  );

/** Returns the networks whose DNS records the queried manager has: ingress, and the networks of its own tasks. */
export const networksWithRecords = memoizeByObject((swarm: Observation): NetworkResource[] => {
  const local = (tasksByNode(swarm).get(swarm.self?.NodeID ?? '') ?? []).filter((task) => isAnnounced(task, swarm));
  const joined = new Set(local.flatMap((task) => (task.NetworksAttachments ?? []).map(({ Network }) => Network.ID)));
  return (swarm.networks ?? []).filter(({ Id, Ingress, Peers }) => Peers?.length && (Ingress || joined.has(Id)));
});
