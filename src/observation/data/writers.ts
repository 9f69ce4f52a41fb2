// Tells whether a task can have left data on its node.
import type { Task } from '../../api';
import { restartDelayOf, taskLifetime } from '../ends';

/** A task that fails within this many milliseconds has crashed at its start. */
const startTime = 10_000;

/** True if a task's container started, and didn't crash at once. */
export function hasWrittenData(task: Task): boolean {
  if (!task.Status.ContainerStatus?.ContainerID) return false;
  return task.Status.State !== 'failed' || taskLifetime(task) > startTime + restartDelayOf(task);
}
