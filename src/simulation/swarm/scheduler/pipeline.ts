import { filters, heldFilters } from './filters';
import type { NodeView } from './node-info';
import type { Requirements } from './requirements';
import { noFootprint } from './requirements';

/** The number of nodes that failed each filter, in the order of `filters`. */
export type FailureCounts = number[];

/** Returns the index of the first filter that the node fails, or -1 if it passes all (SCHED-10). */
export function firstFailure(task: Requirements, view: NodeView, serviceTasks: number): number {
  return filters.findIndex((filter) => filter.enabled(task) && !filter.check(task, view, serviceTasks));
}

/**
 * Returns true if the filters' result for a task depends on the other tasks on a node, so each placement changes it.
 */
export function dependsOnOtherTasks(task: Requirements): boolean {
  return task.footprint !== noFootprint || task.maxReplicas > 0 || task.volumes.length > 0;
}

/** Returns true if the tasks already on the node leave room for this task. */
export function hasRoomForTask(task: Requirements, view: NodeView, serviceTasks: number): boolean {
  return heldFilters.every((filter) => !filter.enabled(task) || filter.check(task, view, serviceTasks));
}

/** Formats failure counts as the engine does: most nodes first, ties in filter order, joined with `; ` (SCHED-26). */
export function explainFailures(counts: FailureCounts): string {
  return filters
    .map((filter, place) => ({ filter, count: counts[place] ?? 0 }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count)
    .map(({ filter, count }) => filter.explain(count))
    .join('; ');
}
