// Recognises tasks that ended because their node or its engine restarted.
import type { Task } from '../../api';
import { memoizeByObject } from '../../simulation/runtime/once';
import { restartDelayOf, taskLifetime } from '../ends';
import type { Observation } from '../observation';
import { tasksByNode } from '../observation';

/** True if the task has an error that the engine reports for containers lost in a reboot. */
export const isLostInReboot = ({ Status: { State, Err = '' } }: Task): boolean =>
  State === 'failed' && /exit \(255\)|No such container/.test(Err);

/** True if a task ended as tasks do when their engine restarts: with exit code 0, or by a stop signal. */
export const endedAsInRestart = (task: Task): boolean =>
  taskLifetime(task) >= 10_000 + restartDelayOf(task) &&
  (task.Status.State === 'complete' || /exit \((255|137|143)\)/.test(task.Status.Err ?? ''));

/**
 * Returns the IDs of the tasks that ended within half a second of another service's task. All of `tasks` must be on one
 * node.
 */
function endedTogether(tasks: readonly Task[]): Set<string> {
  const ends = tasks.map((task) => ({ task, at: Date.parse(task.Status.Timestamp) })).sort((a, b) => a.at - b.at);
  const ids = new Set<string>();
  for (const order of [ends, ends.toReversed()]) {
    let otherEnd = Number.POSITIVE_INFINITY;
    for (const [index, { task, at }] of order.entries()) {
      const neighbour = order[index - 1];
      if (neighbour && neighbour.task.ServiceID !== task.ServiceID) otherEnd = neighbour.at;
      if (Math.abs(at - otherEnd) < 500) ids.add(task.ID);
    }
  }
  return ids;
}

/** Groups a node's stopped tasks by service, and finds those that ended at the same time. */
const indexStops = memoizeByObject((tasks: readonly Task[]) => {
  const stopped = tasks.filter(endedAsInRestart);
  return {
    byService: Map.groupBy(stopped, ({ ServiceID }) => ServiceID),
    together: endedTogether(stopped),
    lostTogether: endedTogether(stopped.filter(isLostInReboot)),
  };
});

const stopsBeside = (task: Task, swarm: Observation) => indexStops(tasksByNode(swarm).get(task.NodeID) ?? []);

/**
 * True if a task is the only stopped task of its service on its node. A program that exits by itself would have left
 * several.
 */
export const isSingleStop = (task: Task, swarm: Observation): boolean =>
  endedAsInRestart(task) &&
  (stopsBeside(task, swarm).byService.get(task.ServiceID) ?? []).every(({ ID }) => ID === task.ID);

/**
 * True if a restart of its node or engine ended a task: tasks of several services then end together. The node's
 * `UpdatedAt` proves nothing, because it also changes when the last task leaves one of the node's networks. All times
 * that are compared here come from that node's clock.
 */
export function isInterrupted(task: Task, swarm: Observation): boolean {
  if (task.Status.Err?.includes('No such container')) return true;
  if (!endedAsInRestart(task)) return false;
  const sinceStart = Date.parse(task.Status.Timestamp) - Date.parse(swarm.started ?? '');
  if (task.NodeID === swarm.self?.NodeID && Math.abs(sinceStart) < 3_000) return true;
  const { together, lostTogether } = stopsBeside(task, swarm);
  return lostTogether.has(task.ID) || (together.has(task.ID) && isSingleStop(task, swarm));
}
