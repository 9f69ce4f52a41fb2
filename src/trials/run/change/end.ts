// The rule for a trial's end: each service has either settled or is stuck, or the budget is spent.

import type { Undecided } from '../../../rules/on-copy';
import type { StoredService } from '../../../simulation/swarm/objects';
import { isTaskDirty } from '../../../simulation/swarm/orchestrator/dirty';
import { isLive } from '../../../simulation/swarm/orchestrator/slot';
import { mayComplete } from '../../../stack/change/specs';
import type { RolloutRecorder } from '../../copy/rollout';
import { settle } from '../../copy/settled';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { TrialSettings } from '../../plan/inputs';
import { RestingServices } from './rest';
import { findSpinning } from './spinning';
import { StuckServices, updateTime } from './stuck';

/** The simulated milliseconds between two searches for stuck services. */
const stuckCheckInterval = 5_000;
/** The time allowed for a change, on top of the delays that its services configure. */
const changeTimeout = 30 * 60_000;
/** The time for which the trial keeps watching tasks that end with 0 and start again. */
const furtherRunsTime = 60_000;

/** The events that a trial may run: a base, and more for each task that its services want. */
export const eventBudget = { base: 50_000, perTask: 1_000 };

export interface TrialEnd {
  /** The time at which the services settled, or undefined if one of them didn't. */
  readonly settledAt: number | undefined;
  readonly undecided: Undecided;
}

/** Gets failed services, and returns true if it has started some of them again. */
type Retry = (names: ReadonlySet<string>) => Promise<boolean>;

/** Advances the clock to the trial's end. A stuck service doesn't cut the others' updates short. */
export async function runToEnd(
  trial: TrialCluster,
  recorder: RolloutRecorder,
  names: ReadonlySet<string>,
  { signal, onWait }: Pick<TrialSettings, 'signal' | 'onWait'> = {},
  retry: Retry = async () => false,
): Promise<TrialEnd> {
  trial.limitWork();

  const { store } = trial.swarm;
  const nodes = trial.all('node').length;
  const services = [...names].flatMap((name) => store.named('service', name) ?? []);
  const longest = services.reduce((most, service) => Math.max(most, updateTime(service, nodes)), 0);

  const tasks = services.reduce(
    (sum, { Spec }) => sum + (Spec.Mode?.Global ? nodes : (Spec.Mode?.Replicated?.Replicas ?? 1)),
    0,
  );
  const budget = eventBudget.base + eventBudget.perTask * tasks;
  const lastEvent = trial.work.shared + budget;
  const stop = {
    get aborted() {
      return signal?.aborted === true || trial.work.shared >= lastEvent;
    },
  };

  const watch = new StuckServices(trial, recorder, names);
  const isAwaited = (name: string) => names.has(name) && !watch.stuck.has(name);
  // A change of one service can make another running service unhealthy, so only new ones may rest.
  const areNew = services.every(({ ID }) => trial.tasksOf(ID).every(({ Status }) => Status.State !== 'running'));
  const resting = areNew ? new RestingServices(trial) : undefined;
  const look = watchServices(watch, resting, retry, (open) => onWait?.(services.length - open, services.length));

  let nextCheck = recorder.began + stuckCheckInterval;
  const pass: TrialCluster['pass'] = (milliseconds, enough = () => stop.aborted, pulse) => {
    const isEnough = async () => {
      if (trial.now >= nextCheck) {
        await look();
        nextCheck = trial.now + stuckCheckInterval;
      }
      return enough();
    };
    return trial.pass(milliseconds, isEnough, pulse, stop);
  };

  const goesOn = ({ ID, Spec }: StoredService) => isAwaited(Spec.Name) && updatesWithoutStatus(trial, ID);
  const unseen = services.filter(goesOn);
  await pass(longest, () => stop.aborted || !unseen.some(goesOn));
  const waitForRest = () => settle(trial, changeTimeout + longest, stop, isAwaited, pass);
  let settledAt = await waitForRest();

  // A first run includes the pull, so only further runs tell periodic work from a program that exits at once.
  if (
    settledAt !== undefined &&
    services.some((service) => isAwaited(service.Spec.Name) && runsAgain(trial, service))
  ) {
    await pass(furtherRunsTime);
    if ((await waitForRest()) === undefined) settledAt = undefined;
  }

  while (!stop.aborted && (await retry(names))) {
    await look();
    settledAt = await waitForRest();
  }

  // The tasks of removed services may still be stopping.
  const { poweredOff } = trial;
  const leaving = trial
    .all('task')
    .filter((task) => task.DesiredState === 'remove' && names.has(task.ServiceAnnotations.Name))
    .filter(({ NodeID = '' }) => !poweredOff.has(NodeID));
  await pass(changeTimeout, () => leaving.every(({ ID }) => store.get('task', ID)?.Status.State !== 'running'));

  // A further change may follow in this copy.
  resting?.wake();

  const isSpent = trial.work.shared >= lastEvent;
  if (isSpent) await watch.look();

  return {
    settledAt: isSpent || watch.stuck.size > 0 ? undefined : settledAt,
    undecided: { ...(await findSpinning(trial)), unsettled: isSpent ? [...watch.open] : [], budget },
  };
}

/** Returns a function that looks for stuck services, retries the hopeless ones once, and lets the settled ones rest. */
function watchServices(
  watch: StuckServices,
  resting: RestingServices | undefined,
  retry: Retry,
  onOpen: (count: number) => void,
) {
  const offered = new Set<string>();
  let open: number | undefined;

  return async (): Promise<void> => {
    await watch.look();
    resting?.update(watch);
    if (watch.open.size !== open) onOpen(watch.open.size);
    open = watch.open.size;

    const failed = watch.hopeless.filter(({ ID }) => !offered.has(ID));
    for (const { ID } of failed) offered.add(ID);
    if (failed.length > 0 && (await retry(new Set(failed.map(({ Spec }) => Spec.Name))))) await watch.look();
  };
}

/** True if a task of the service has ended with 0, and the swarm starts another one. */
function runsAgain({ swarm: { store } }: TrialCluster, service: StoredService): boolean {
  const tasks = [...store.tasksOfService(service.ID).values()];
  return !mayComplete(service) && tasks.some(({ Status }) => Status.State === 'complete');
}

/** Resending the same spec clears the status of a running update, but the update continues (ORCH-83). */
function updatesWithoutStatus({ swarm: { store } }: TrialCluster, id: string): boolean {
  const service = store.get('service', id);
  if (!service || service.UpdateStatus) return false;

  return [...store.tasksOfService(id).values()].some((task) => {
    const node = store.get('node', task.NodeID ?? '');
    if (!isLive(task) || node?.Spec.Availability === 'pause') return false;
    return task.DesiredState === 'ready' || isTaskDirty(service, task, node);
  });
}
