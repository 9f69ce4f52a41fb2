import type { TaskState } from '../../../api';
import { compareTaskStates } from '../../../api';
import type { StoredTask } from '../objects';
import type { Store, Transaction } from '../store';
import { copyOfTask } from '../store';

/**
 * Advances a task's desired state, and never moves it back (ORCH-13). Returns the current task, or undefined if it is
 * gone.
 */
export function setDesired(store: Store, tx: Transaction, taskID: string, desired: TaskState): StoredTask | undefined {
  const task = store.get('task', taskID);
  if (!task || compareTaskStates(task.DesiredState, desired) >= 0) return task;
  const next = copyOfTask(task);
  next.DesiredState = desired;
  return tx.replace('task', next);
}

/** Sets the desired state REMOVE on all tasks of a deleted service (ORCH-27). */
export function removeTasksOfService(store: Store, serviceID: string): void {
  const tasks = [...store.tasksOfService(serviceID).keys()];
  if (tasks.length === 0) return;
  store.update((tx) => {
    for (const id of tasks) setDesired(store, tx, id, 'remove');
  });
}
