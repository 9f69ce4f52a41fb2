import type { Micros } from '../../runtime';
import type { Bits } from './bits';
import { countBits, firstCommonBit } from './bits';
import { Candidates, intersection } from './candidates';
import { filters } from './filters';
import type { NodeInfo } from './node-info';
import type { NodeSet } from './node-set';
import type { FailureCounts } from './pipeline';
import { dependsOnOtherTasks, explainFailures, firstFailure, hasRoomForTask } from './pipeline';
import { placeOnNodes } from './placement';
import type { Ranking } from './ranking';
import { isBetter } from './ranking';
import type { Requirements } from './requirements';
import type { ServiceLoad } from './service-load';
import { branchReaders, placeOnBranches, spreadTree } from './spread-tree';

/** Tasks of one service and spec version that are scheduled together (SCHED-3). */
export interface Group {
  readonly key: string;
  readonly load: ServiceLoad;
  readonly requirements: Requirements;
}

/**
 * Returns the best node for a single task without spread preferences, or undefined if none suits. Ties go to the first
 * node from index `start`.
 */
export function scheduleOne(set: NodeSet, group: Group, now: Micros, start: number): NodeInfo | undefined {
  const { load, requirements } = group;
  const suitable = set.suitability.of(requirements);
  // Fast path: most tasks are the first of their service, so only the nodes' total task counts matter.
  if (!dependsOnOtherTasks(requirements) && load.size === 0 && set.failures.isEmpty) {
    return set.nodes[set.order.lowest(suitable, start)];
  }
  const ranking: Ranking = { load, poor: set.failures.poorNodes(group.key, now) };
  return new Candidates(set, requirements, ranking, suitable, start, true).next();
}

/**
 * Places as many of a group's tasks as fit, and returns that number. `assign` gets each task's index and node, and must
 * add the task to the node set before it returns.
 */
export function scheduleGroup(
  set: NodeSet,
  group: Group,
  tasks: number,
  now: Micros,
  start: number,
  assign: (task: number, info: NodeInfo) => void,
): number {
  const { load, requirements } = group;
  const readers = branchReaders(requirements.preferences);
  const ranking: Ranking = { load, poor: set.failures.poorNodes(group.key, now) };
  const suitable = set.suitability.of(requirements);
  const asksHeld = dependsOnOtherTasks(requirements);
  let placed = 0;
  const place = (within: Bits, n: number): number => {
    // The engine's heap moves the first of several equally ranked nodes to the end, so that node is the last to get a
    // second task (SCHED-40).
    const first = tasks <= countBits(within) ? start : firstCommonBit(start, within, within) + 1;
    const candidates = new Candidates(set, requirements, ranking, within, first, false);
    return placeOnNodes(n, tasks, {
      next: () => candidates.next(),
      passes: (info) => !asksHeld || hasRoomForTask(requirements, info, load.get(info.index)),
      better: (a, b) => isBetter(ranking, a, b),
      assign: (info) => {
        if (placed === tasks) return false;
        assign(placed++, info);
        return true;
      },
    });
  };
  if (readers.length === 0) return place(suitable, tasks);
  const tree = spreadTree(set, load, readers);
  return placeOnBranches(tree, tasks, (leaf, n) => place(intersection(suitable, leaf.nodes), n));
}

/**
 * Returns the engine's explanation of why no node suits. Each node counts for the first filter that it fails (SCHED-26,
 * SCHED-27).
 */
export function explainNoNode(set: NodeSet, task: Requirements, load: ServiceLoad): string {
  const counts: FailureCounts = filters.map(() => 0);
  for (const info of set.nodes) {
    if (info.removed) continue;
    const place = firstFailure(task, info, load.get(info.index));
    if (place >= 0) counts[place]!++;
  }
  return explainFailures(counts);
}
