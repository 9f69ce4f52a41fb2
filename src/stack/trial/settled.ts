import type { Task } from '../../api';
import { isUpdating } from '../../diagnosis/observation';
import { isLive } from '../../diagnosis/slots';
import { lastingTime } from '../../diagnosis/state';
import { isAtRest, judgeService, observe } from './sick-services';
import type { TrialCluster } from './trial-cluster';

/** How long, in milliseconds, the services of a copy may take to run: those that still don't are in trouble in the swarm as well. */
export const patienceWithCopy = 2 * 60_000;

/** Chooses services by their names. */
export type Counts = (service: string) => boolean;

/** A state may change with time alone. Milliseconds between two looks while the swarm doesn't change. */
const pulse = 1_000;

const isMoving = (task: Task | undefined): boolean =>
  task !== undefined && isLive(task) && task.Status.State !== 'running';

/**
 * Lets time pass until all services that count are at rest, and their tasks have lasted. Returns the trial's time at which
 * they came to rest; undefined when they haven't within `limit` milliseconds, or when `stop` says so. `pass` lets a caller
 * watch the time go by.
 */
export async function settle(
  trial: TrialCluster,
  limit: number,
  stop?: { readonly aborted: boolean },
  counts: Counts = () => true,
  pass: TrialCluster['pass'] = (...args) => trial.pass(...args),
): Promise<number | undefined> {
  const end = trial.now + limit;
  // A look follows each change of the swarm. So the judge isn't asked again while the last obstacle still stands.
  let obstacle: { readonly service: string; readonly task?: string } | undefined;
  const stands = () => {
    const { store } = trial.swarm;
    const service = obstacle && store.get('service', obstacle.service);
    return service !== undefined && (isUpdating(service) || isMoving(store.get('task', obstacle?.task ?? '')));
  };
  const look = async (): Promise<'restless' | 'verifying' | 'lasted'> => {
    if (stands()) return 'restless';
    const swarm = await observe(trial);
    const services = (swarm.services ?? []).filter(({ Spec }) => counts(Spec.Name));
    const last = services.filter(({ ID }) => ID === obstacle?.service);
    let isVerifying = false;
    for (const service of new Set([...last, ...services.reverse()])) {
      const state = await judgeService(trial, service, swarm);
      isVerifying ||= state.isVerifying === true;
      if (isAtRest(state)) continue;
      // Periodic work rests while its next task waits.
      const tasks = state.completed > 0 ? [] : [...trial.swarm.store.tasksOfService(service.ID).values()];
      obstacle = { service: service.ID, task: tasks.findLast(isMoving)?.ID };
      return 'restless';
    }
    obstacle = undefined;
    return isVerifying ? 'verifying' : 'lasted';
  };
  while (trial.now < end && !stop?.aborted) {
    const rests = await pass(end - trial.now, async () => stop?.aborted || (await look()) !== 'restless', pulse);
    const since = trial.now;
    if (!rests || stop?.aborted) return undefined;
    if (await pass(lastingTime, async () => (await look()) === 'restless')) continue;
    await pass(patienceWithCopy, async () => (await look()) !== 'verifying', pulse);
    if ((await look()) !== 'restless') return since;
  }
  return undefined;
}
