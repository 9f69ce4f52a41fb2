// The rule for a trial's end: each service has either settled, or is stuck.
import { isJob } from '../../diagnosis/observation';
import type { StoredService } from '../../simulation/swarm/objects';
import { isTaskDirty } from '../../simulation/swarm/orchestrator/dirty';
import { isLive } from '../../simulation/swarm/orchestrator/slot';
import { crashesOnDistantName } from '../copy/crashes';
import { mayComplete } from '../copy/failures';
import type { RolloutRecorder } from '../copy/rollout';
import { settle } from '../copy/settled';
import type { TrialCluster } from '../copy/trial-cluster';
import { isOnlyPolling } from './polling';

/**
 * A slot is in a lasting crash loop if it has had more than `tasks` tasks after `after` milliseconds. Until then, its
 * program may be waiting for a slow server.
 */
const crashLoop = { after: 5 * 60_000, tasks: 25 };
/** After this many tasks in a slot, a crash loop also counts as lasting if its cause can't go away. */
const tasksOfHopelessLoop = 4;
/** The simulated milliseconds between two searches for stuck services. */
const stuckCheckInterval = 15_000;
/** The time allowed for a change, on top of the delays that its services configure. */
const changeTimeout = 30 * 60_000;
/** The time for which the trial keeps watching tasks that end with 0 and start again. */
const furtherRunsTime = 60_000;

/**
 * Advances the clock to the trial's end. A stuck service doesn't cut the others' updates short. Returns the time at
 * which the services settled, or undefined if one of them didn't.
 */
export async function runToEnd(
  trial: TrialCluster,
  recorder: RolloutRecorder,
  names: ReadonlySet<string>,
  signal?: AbortSignal,
): Promise<number | undefined> {
  const { store } = trial.swarm;
  const nodes = trial.all('node').length;
  const services = [...names].flatMap((name) => store.named('service', name) ?? []);
  const longest = services.reduce((most, service) => Math.max(most, updateTime(service, nodes)), 0);

  let stuck = new Set<string>();
  let nextCheck = recorder.began + stuckCheckInterval;
  const isAwaited = (name: string): boolean => {
    if (trial.now >= nextCheck) {
      nextCheck = trial.now + stuckCheckInterval;
      stuck = stuckServices(trial, recorder, services);
    }
    return names.has(name) && !stuck.has(name);
  };

  const goesOn = ({ ID, Spec }: StoredService) => isAwaited(Spec.Name) && updatesWithoutStatus(trial, ID);
  const unseen = services.filter(goesOn);
  await trial.pass(longest, () => signal?.aborted || !unseen.some(goesOn));
  const waitForRest = () => settle(trial, changeTimeout + longest, signal, isAwaited);
  let settledAt = await waitForRest();

  // A first run includes the pull, so only further runs tell periodic work from a program that exits at once.
  if (
    settledAt !== undefined &&
    services.some((service) => isAwaited(service.Spec.Name) && runsAgain(trial, service))
  ) {
    await trial.pass(furtherRunsTime, () => signal?.aborted === true);
    if ((await waitForRest()) === undefined) settledAt = undefined;
  }

  // The tasks of removed services may still be stopping.
  const { poweredOff } = trial;
  const leaving = trial
    .all('task')
    .filter((task) => task.DesiredState === 'remove' && names.has(task.ServiceAnnotations.Name))
    .filter(({ NodeID = '' }) => !poweredOff.has(NodeID));
  await trial.pass(changeTimeout, () => leaving.every(({ ID }) => store.get('task', ID)?.Status.State !== 'running'));

  return stuck.size === 0 ? settledAt : undefined;
}

function stuckServices(
  trial: TrialCluster,
  recorder: RolloutRecorder,
  services: readonly StoredService[],
): Set<string> {
  const elapsed = trial.now - recorder.began;
  const nodes = trial.all('node').length;
  const failing: string[] = [];
  const unplaced: string[] = [];

  for (const service of services) {
    const { mostTasks, isRejected, isPending, changedAt } = recorder.progressOf(service.ID);
    const isLasting = elapsed > crashLoop.after && mostTasks > crashLoop.tasks;
    // An update may still roll back, and a limit of attempts ends the loop by itself.
    const isEndless = !service.PreviousSpec && !service.Spec.TaskTemplate.RestartPolicy?.MaxAttempts;
    const isHopeless = () => isEndless && mostTasks >= tasksOfHopelessLoop && crashesOnDistantName(trial, service);

    if (isRejected || isLasting || isHopeless()) failing.push(service.Spec.Name);
    else if (isPending && elapsed - changedAt > updateTime(service, nodes)) unplaced.push(service.Spec.Name);
  }

  const { store } = trial.swarm;
  const others = services.flatMap(({ ID, Spec }) =>
    failing.includes(Spec.Name) ? [] : (store.get('service', ID) ?? []),
  );
  if (isOnlyPolling(trial, recorder, others))
    return new Set([...failing, ...unplaced, ...others.filter(isJob).map(({ Spec }) => Spec.Name)]);

  // A pending task may still get the room of a job or of a stopping task. Waiting for that costs nothing, unless another
  // service keeps making tasks.
  return new Set(failing.length > 0 ? [...failing, ...unplaced] : []);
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

/** Returns an upper bound, in milliseconds, for a service's successful update. */
function updateTime({ Spec: { Mode, UpdateConfig, TaskTemplate } }: StoredService, nodes: number): number {
  const { Parallelism = 1, Delay = 0, Monitor = 0 } = UpdateConfig ?? {};
  const { Healthcheck, StopGracePeriod = 0 } = TaskTemplate.ContainerSpec ?? {};
  const step = Delay + StopGracePeriod + (Healthcheck?.StartPeriod ?? 0) + (Healthcheck?.Interval ?? 0) + 60e9;
  const steps = Parallelism ? Math.ceil((Mode?.Replicated?.Replicas ?? nodes) / Parallelism) : 1;
  return ((steps + 1) * step + Monitor) / 1e6;
}
