import type { Task } from '../../api';
import { lastingTime } from '../../diagnosis/state';
import { isUpdating } from '../../observation/observation';
import { isLive } from '../../observation/slots';
import { pollInterval, readStates } from './service-states';
import { isAtRest } from './sick-services';
import type { TrialCluster } from './trial-cluster';

/**
 * Milliseconds allowed for a copy's services to start. A service that takes longer is in trouble in the original too.
 */
export const copySettleTimeout = 2 * 60_000;

export type ServiceNameFilter = (service: string) => boolean;

const isMoving = (task: Task | undefined): boolean =>
  task !== undefined && isLive(task) && task.Status.State !== 'running';

/**
 * Advances the clock until the selected services settle and their tasks stay up. Returns the trial time at which they
 * settled, or undefined after `limit` milliseconds or an abort. `pass` lets the caller observe the clock.
 */
export async function settle(
  trial: TrialCluster,
  limit: number,
  stop?: { readonly aborted: boolean },
  counts: ServiceNameFilter = () => true,
  pass: TrialCluster['pass'] = (...args) => trial.pass(...args),
): Promise<number | undefined> {
  const end = trial.now + limit;
  // Every change of the swarm triggers a poll, so skip the full diagnosis while the last unsettled service or task
  // still blocks.
  let obstacle: { readonly service: string; readonly task?: string } | undefined;
  const stands = () => {
    const { store } = trial.swarm;
    const service = obstacle && store.get('service', obstacle.service);
    if (!service || !counts(service.Spec.Name)) return false;
    return isUpdating(service) || isMoving(store.get('task', obstacle?.task ?? ''));
  };
  const look = async (): Promise<'restless' | 'verifying' | 'lasted'> => {
    if (stands()) return 'restless';
    const swarm = await readStates(trial);
    const services = swarm.services.filter(({ Spec }) => counts(Spec.Name));
    const last = services.filter(({ ID }) => ID === obstacle?.service);
    let isVerifying = false;
    for (const service of new Set([...last, ...services.reverse()])) {
      const state = swarm.stateOf(service);
      isVerifying ||= state.isVerifying === true;
      if (isAtRest(state)) continue;
      // A periodic service counts as settled while its next task waits.
      const tasks = state.completed > 0 ? [] : [...trial.swarm.store.tasksOfService(service.ID).values()];
      obstacle = { service: service.ID, task: tasks.findLast(isMoving)?.ID };
      return 'restless';
    }
    obstacle = undefined;
    return isVerifying ? 'verifying' : 'lasted';
  };
  while (trial.now < end && !stop?.aborted) {
    const rests = await pass(end - trial.now, async () => stop?.aborted || (await look()) !== 'restless', pollInterval);
    const since = trial.now;
    if (!rests || stop?.aborted) return undefined;
    if (await pass(lastingTime, async () => stop?.aborted || (await look()) === 'restless')) continue;
    await pass(copySettleTimeout, async () => stop?.aborted || (await look()) !== 'verifying', pollInterval);
    if ((await look()) !== 'restless') return since;
  }
  return undefined;
}
