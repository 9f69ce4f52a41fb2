import { compareTaskStates } from '../../../../api';
import { parseTimestamp } from '../../../runtime';
import type { ControlContext } from '../../control-loop';
import type { StoredService, StoredTask } from '../../objects';
import { slotKey } from '../../store';
import { statusTime } from '../slot';
import { restartPolicyOf } from './policy';
import type { RestartSupervisor } from './supervisor';

/**
 * Initializes tasks for a new leader (ORCH-59): deletes the tasks of deleted services, rebuilds the restart history,
 * and resumes restart delays. Returns the tasks of the services that `isMine` selects.
 */
export function checkTasks(
  { store, sim }: ControlContext,
  restarts: RestartSupervisor,
  isMine: (service: StoredService) => boolean,
  byNode: boolean,
): StoredTask[] {
  const mine: StoredTask[] = [];
  const abandoned: string[] = [];
  for (const task of store.all('task')) {
    if (!task.ServiceID) continue;
    const service = store.get('service', task.ServiceID);
    if (!service) abandoned.push(task.ID);
    else if (isMine(service)) mine.push(task);
  }
  const startNow: string[] = [];
  for (const task of mine) {
    if (task.DesiredState !== 'ready' || compareTaskStates(task.Status.State, 'complete') > 0) continue;
    const { delay } = restartPolicyOf(task.Spec);
    const rest = Math.min(delay, parseTimestamp(statusTime(task)) + delay - sim.now);
    if (rest > 0) restarts.delayStart(task.ID, rest);
    else startNow.push(task.ID);
  }
  if (abandoned.length + startNow.length > 0) {
    store.update((tx) => {
      for (const id of abandoned) tx.remove('task', id);
      for (const id of startNow) restarts.startNow(tx, id);
    });
  }
  rebuildHistory(restarts, mine, byNode);
  return mine;
}

/**
 * Rebuilds the restart history. Of a slot's tasks with the newest spec version, all but the oldest count as restarts
 * (ORCH-59).
 */
function rebuildHistory(restarts: RestartSupervisor, tasks: readonly StoredTask[], byNode: boolean): void {
  const limited = tasks.filter((task) => restartPolicyOf(task.Spec).maxAttempts > 0);
  const instances = Map.groupBy(limited, (task) =>
    slotKey(task.ServiceID as string, task.Slot, byNode ? task.NodeID : undefined),
  );
  for (const instance of instances.values()) {
    const newest = Math.max(...instance.map((task) => task.SpecVersion?.Index ?? 0));
    const current = instance
      .filter((task) => (task.SpecVersion?.Index ?? 0) === newest)
      .sort((a, b) => (a.CreatedAt < b.CreatedAt ? -1 : a.CreatedAt > b.CreatedAt ? 1 : 0));
    for (const task of current.slice(1)) restarts.history.record(byNode ? task : withoutNode(task));
  }
}

/**
 * Returns a task without its node ID, so that its restarts are counted by slot alone, even in slot 0 of a replicated
 * job.
 */
function withoutNode(task: StoredTask): StoredTask {
  const { NodeID, ...rest } = task;
  return rest;
}
