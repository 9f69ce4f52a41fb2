import { compareTaskStates, taskStateOrder } from '../../../api';
import type { StoredTask } from '../objects';

/** The tasks of one service instance, which share a slot number or a node (ORCH-20). */
export type Slot = readonly StoredTask[];

/** Returns true if a task is still meant to run: its desired state is at most RUNNING (ORCH-21). */
export function isLive(task: StoredTask): boolean {
  return taskStateOrder[task.DesiredState] <= taskStateOrder.running;
}

/** Returns true if a job's task is still meant to run: its desired state is at most COMPLETE (ORCH-40). */
export function isLiveInJob(task: StoredTask): boolean {
  return taskStateOrder[task.DesiredState] <= taskStateOrder.complete;
}

/** Returns true if a task's observed state comes after `state` (ORCH-11). */
export function isPastState(task: StoredTask, state: keyof typeof taskStateOrder): boolean {
  return compareTaskStates(task.Status.State, state) > 0;
}

/**
 * Returns the time at which a manager received a task's last status, or else the status's own timestamp. This time
 * decides which task is newest (ORCH-21, ORCH-54).
 */
export function statusTime(task: StoredTask): string {
  return task.Status.AppliedAt ?? task.Status.Timestamp;
}

/** Returns the newest task by `statusTime`, or the first of those that tie. */
export function newestTask(slot: Slot): StoredTask | undefined {
  let newest = slot[0];
  for (const task of slot) {
    if (newest && statusTime(newest) < statusTime(task)) newest = task;
  }
  return newest;
}
