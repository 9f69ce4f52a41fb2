import type { NodeInfo } from './node-info';
import type { ServiceLoad } from './service-load';

/** The data by which nodes are ranked for the tasks of one service and spec version (SCHED-40). */
export interface Ranking {
  readonly load: ServiceLoad;
  /** The failure counts of the nodes on which this service version failed five or more times recently. */
  readonly poor: ReadonlyMap<number, number>;
}

/**
 * Compares nodes by recent failures (if either has many), then the service's tasks, then total tasks. Returns a
 * negative number if `a` is better, and zero for a tie (SCHED-40).
 */
export function compareRank(a: NodeInfo, b: NodeInfo, poor: ReadonlyMap<number, number>, load: ServiceLoad): number {
  const failures = poor.size > 0 ? (poor.get(a.index) ?? 0) - (poor.get(b.index) ?? 0) : 0;
  if (failures !== 0) return failures;
  const service = load.get(a.index) - load.get(b.index);
  if (service !== 0) return service;
  return a.activeTasks - b.activeTasks;
}

export function isBetter(ranking: Ranking, a: NodeInfo, b: NodeInfo): boolean {
  return compareRank(a, b, ranking.poor, ranking.load) < 0;
}
