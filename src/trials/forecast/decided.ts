import { isJob, isUpdating } from '../../diagnosis/observation';
import { isLive } from '../../diagnosis/slots';
import { slotOf } from '../copy/failures';
import type { TrialCluster } from '../copy/trial-cluster';

/**
 * In virtual milliseconds: the polling interval, and the time without a change after which a pending task counts as
 * stuck.
 */
const time = { interval: 5_000, quiet: 30_000 };

/** The scheduler avoids a node after five failures, so a slot gets more tries than that. */
const maxTries = 7;

/**
 * Returns a signal that aborts once a service is stuck and the other services have stopped changing. A plan waits much
 * longer for a stuck service, but a confirmation dialog has only seconds.
 */
export function abortWhenStuck(trial: TrialCluster, services: ReadonlySet<string>, signal?: AbortSignal) {
  const { store } = trial.swarm;
  const { poweredOff } = trial;
  const tries = new Map<string, number>();
  trial.observe(['task'], (changes) => {
    for (const { kind, action, object } of changes) {
      if (kind !== 'task' || action !== 'create') continue;
      const key = `${object.ServiceID} ${slotOf(object)}`;
      tries.set(key, (tries.get(key) ?? 0) + 1);
    }
  });
  /**
   * A task is `stuck` if it finds no node, if its slot keeps failing, or if it belongs to a job, which may run for
   * days.
   */
  const statesOf = (name: string): ('moving' | 'still' | 'stuck')[] => {
    const service = store.named('service', name);
    if (!service) return [];
    const { UpdateConfig, RollbackConfig } = service.Spec;
    const delay = isUpdating(service) ? Math.max(UpdateConfig?.Delay ?? 0, RollbackConfig?.Delay ?? 0) / 1e6 : 0;
    return [...store.tasksOfService(service.ID).values()].map((task) => {
      const { State, Timestamp } = task.Status;
      if (!isLive(task)) return State === 'running' && !poweredOff.has(task.NodeID ?? '') ? 'moving' : 'still';
      if (!isUpdating(service) && (tries.get(`${service.ID} ${slotOf(task)}`) ?? 0) > maxTries) return 'stuck';
      if (!/^(new|pending|running)$/.test(State) || trial.clock - Date.parse(Timestamp) < time.quiet + delay)
        return 'moving';
      return State === 'running' && !isJob(service) ? 'still' : 'stuck';
    });
  };
  let [look, isOver] = [trial.now, false];
  return {
    get aborted(): boolean {
      if (trial.now >= look) {
        look = trial.now + time.interval;
        const states = [...services].flatMap(statesOf);
        isOver = states.includes('stuck') && !states.includes('moving');
      }
      return isOver || signal?.aborted === true;
    },
  };
}
