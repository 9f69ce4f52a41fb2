// Compares what a stack's services ask for with what the nodes have.

import { parseCpus } from '../../formats/size';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Demand, NodeCapacity } from '../../stack/checks/cluster/capacity';
import { capacityFor, demandOf } from '../../stack/checks/cluster/capacity';
import type { ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { FileFacts } from '../in-files';

/** A job's tasks run in turn if they don't all fit, so room for one task is enough. */
export const isJob = ({ deploy }: ComposeService): boolean => deploy?.mode?.endsWith('-job') ?? false;

export function cpusOf(text: string): number {
  try {
    return parseCpus(text);
  } catch {
    return 0;
  }
}

/** Counts a service's tasks. A global one has one on each active node that meets its constraints, if those are known. */
export function countTasks({ view, cluster }: FileFacts, service: ComposeService): number | undefined {
  const replicas = view.replicasOf(service);
  if (replicas !== undefined) return replicas;

  const demand = demandOf(service);
  if (!demand || !cluster?.nodes) return undefined;

  // A task that lacks resources is pending, and still counts.
  return capacityFor({ ...demand, nanoCpus: 0, memory: 0 }, cluster.nodes).filter(({ tasks }) => tasks > 0).length;
}

/** A service for whose tasks the nodes have too little room. */
export interface Shortage {
  readonly name: string;
  readonly demand: Demand;
  readonly rooms: readonly NodeCapacity[];
  readonly room: number;
  readonly wanted: number;
}

export const findShortages = memoizeByObject(({ view, cluster }: FileFacts) =>
  view.services.flatMap(([name, service]): Shortage | [] => {
    const demand = cluster?.nodes && demandOf(service);
    if (!cluster?.nodes || !demand) return [];

    const constraints = demand.constraints.filter((constraint) => !hasUnknownPart(constraint));
    const rooms = capacityFor({ ...demand, constraints }, cluster.nodes);
    const room = rooms.reduce((sum, { tasks }) => sum + tasks, 0);
    // An unknown constraint may leave less room, so only a room of zero is exact.
    if (room > 0 && constraints.length < demand.constraints.length) return [];

    const wanted = view.replicasOf(service) ?? 1;
    return wanted === 0 || room >= (isJob(service) ? 1 : wanted) ? [] : { name, demand, rooms, room, wanted };
  }),
);
