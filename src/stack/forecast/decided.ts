import { isUpdating } from '../../diagnosis/observation';
import { isLive } from '../../diagnosis/slots';
import { slotOf } from '../trial/failures';
import type { TrialCluster } from '../trial/trial-cluster';

/** The virtual milliseconds between two looks, and those without a change after which a pending task stays so. */
const time = { interval: 5_000, quiet: 30_000 };

/** The scheduler avoids a node after five failures, so a slot gets more tries than that. */
const maxTries = 7;

/**
 * Returns a signal that aborts once more time would change nothing: each service's slots run, find no node, or keep
 * failing. A plan waits much longer for those, but a dialog has only seconds.
 */
export function whenDecided(trial: TrialCluster, services: ReadonlySet<string>, signal?: AbortSignal) {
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
  const isDecided = (name: string): boolean => {
    const service = store.named('service', name);
    if (!service) return true;
    const { UpdateConfig, RollbackConfig } = service.Spec;
    const delay = isUpdating(service) ? Math.max(UpdateConfig?.Delay ?? 0, RollbackConfig?.Delay ?? 0) / 1e6 : 0;
    return [...store.tasksOfService(service.ID).values()].every((task) => {
      const { State, Timestamp } = task.Status;
      if (!isLive(task)) return State !== 'running' || poweredOff.has(task.NodeID ?? '');
      if (!isUpdating(service) && (tries.get(`${service.ID} ${slotOf(task)}`) ?? 0) > maxTries) return true;
      return /^(new|pending|running)$/.test(State) && trial.clock - Date.parse(Timestamp) > time.quiet + delay;
    });
  };
  let [look, isOver] = [trial.now, false];
  return {
    get aborted(): boolean {
      if (trial.now >= look) [look, isOver] = [trial.now + time.interval, [...services].every(isDecided)];
      return isOver || signal?.aborted === true;
    },
  };
}
