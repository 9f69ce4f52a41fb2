import type { ControlContext } from '../../control-loop';
import type { StoredService } from '../../objects';
import { setDesired } from '../desired';
import { newTask } from '../new-task';
import type { RestartSupervisor } from '../restart/supervisor';
import { isLiveInJob, isPastState } from '../slot';

/** Returns a replicated job's concurrency and total completions, with defaults applied (ORCH-40). */
function jobSize(service: StoredService): { readonly maxConcurrent: number; readonly total: number } {
  const job = service.Spec.Mode?.ReplicatedJob;
  const maxConcurrent = job?.MaxConcurrent ?? 1;
  return { maxConcurrent, total: job?.TotalCompletions ?? maxConcurrent };
}

/**
 * Starts the current iteration's missing tasks up to the concurrency limit, restarts failed tasks, and removes running
 * tasks of other iterations (ORCH-40 to ORCH-42, ORCH-44).
 */
export function reconcileReplicatedJob(
  context: ControlContext,
  restarts: RestartSupervisor,
  service: StoredService,
): void {
  const { store } = context;
  const iteration = service.JobStatus?.JobIteration.Index ?? 0;
  const used = new Set<number>();
  const toRestart: string[] = [];
  const toRemove: string[] = [];
  let running = 0;
  let complete = 0;
  for (const task of store.tasksOfService(service.ID).values()) {
    if ((task.JobIteration?.Index ?? 0) !== iteration) {
      if (!isPastState(task, 'running') && task.DesiredState !== 'remove') toRemove.push(task.ID);
    } else if (task.Status.State === 'complete') {
      complete++;
      used.add(task.Slot ?? 0);
    } else if (isLiveInJob(task)) {
      // Failed tasks count as running until they are restarted.
      running++;
      used.add(task.Slot ?? 0);
      if (isPastState(task, 'complete')) toRestart.push(task.ID);
    }
  }
  const { maxConcurrent, total } = jobSize(service);
  // The number of tasks to create. It is negative if more tasks run than the job now allows (ORCH-41).
  const missing = Math.min(maxConcurrent - running, total - complete - running);
  if (missing <= 0 && toRestart.length + toRemove.length === 0) return;
  store.update((tx) => {
    let slot = 0;
    for (let added = 0; added < missing; added++) {
      while (used.has(slot)) slot++;
      used.add(slot);
      tx.create('task', { ...newTask(context, service, slot), DesiredState: 'complete' });
    }
    for (const id of toRestart) {
      const task = store.get('task', id);
      if (task) restarts.restart(tx, service, task);
    }
    for (const id of toRemove) setDesired(store, tx, id, 'remove');
  });
}
