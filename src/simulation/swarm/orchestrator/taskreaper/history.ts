import { taskStateOrder } from '../../../../api';
import type { StoredService, StoredTask } from '../../objects';
import { restartPolicyOf } from '../restart/policy';
import { isLive, isPastState, statusTime } from '../slot';

export interface HistoryVerdict {
  readonly surplus: readonly string[];
  /** True if several tasks may still run in the slot, so it must be checked again later (ORCH-71). */
  readonly lookAgain: boolean;
}

/** Returns the number of tasks that a service's slot keeps, including the live one. Negative means all (ORCH-70). */
export function historyLimit(service: StoredService, clusterLimit: number): number {
  const { maxAttempts } = restartPolicyOf(service.Spec.TaskTemplate);
  return maxAttempts > 0 ? maxAttempts + 1 : clusterLimit;
}

/** Returns true if a task has ended or will never be assigned. Only such tasks may be deleted (ORCH-71). */
function isDeletable(task: StoredTask): boolean {
  return isPastState(task, 'running') || (taskStateOrder[task.Status.State] < taskStateOrder.assigned && !isLive(task));
}

/** Picks the oldest deletable tasks of a slot beyond its limit (ORCH-70, ORCH-71). */
export function surplusHistory(slot: readonly StoredTask[], limit: number): HistoryVerdict {
  if (limit < 0 || slot.length <= limit) return { surplus: [], lookAgain: false };
  const oldestFirst = [...slot].sort((a, b) => {
    const [left, right] = [statusTime(a), statusTime(b)];
    return left < right ? -1 : left > right ? 1 : 0;
  });
  const surplus: string[] = [];
  let others = 0;
  for (const task of oldestFirst) {
    if (!isDeletable(task)) {
      others++;
      continue;
    }
    surplus.push(task.ID);
    if (slot.length - surplus.length <= limit) break;
  }
  return { surplus, lookAgain: others > 1 };
}
