// Keeps jobs safe: no write cuts one off that is at work, and a rollback runs none.
import type { Service, ServiceSpec, Task } from '../api';
import { withTask } from '../api/spec-edits';
import type { EngineClient } from '../client/engine-client';
import { isLabelledOneShot } from '../observation/ends';
import type { Observation } from '../observation/observation';
import { isJob, tasksByService } from '../observation/observation';
import { hasSpec, isLive, replicasOf } from '../observation/slots';
import { hasSchedule, isDeclaredJob, runsOnce, toObservation } from '../stack/releases/lifetime';
import type { StackState } from '../stack/releases/state';
import { replacesTasks, specsByName } from '../stack/releases/state';
import type { Clock } from './clock';
import { persist } from './clock';
import type { History } from './history';

/** A task that waits out its restart delay has the desired state `ready`. */
const isAtWork = (task: Task): boolean =>
  isLive(task) && task.DesiredState !== 'ready' && task.Status.State !== 'new' && task.Status.State !== 'pending';

/** Returns the names of the running jobs whose tasks would end if the swarm got this state. */
export function listEndangeredJobs({ running, cluster, state: before }: History, state: StackState): Set<string> {
  const wanted = specsByName(state);
  const present = specsByName(before);

  const jobs = running.filter((service) => {
    const { Spec } = service;
    const next = wanted.get(Spec.Name);
    if (isJob(service)) return true;
    if (!runsOnce(Spec, toObservation(cluster)) || (next && isLabelledOneShot({ Spec: next }) === false)) return false;

    return !next || replacesTasks(present.get(Spec.Name), next) || countReplicas(next) < replicasOf(service);
  });
  return new Set(jobs.map(({ Spec }) => Spec.Name));
}

const countReplicas = ({ Mode }: ServiceSpec): number =>
  Mode?.Replicated?.Replicas ?? Mode?.ReplicatedJob?.TotalCompletions ?? 1;

/** In milliseconds. A failing job rests for its restart delay, so the polls must be quicker than that. */
const pollTime = 250;

interface JobWait {
  readonly clock: Clock;
  readonly timeout: number;
  readonly signal: AbortSignal;
  /** Called once, if the job is at work. */
  readonly onWait: () => unknown;
}

/** Returns false if the job is still at work when the time is over. */
export async function awaitRest(client: EngineClient, id: string, { clock, timeout, signal, onWait }: JobWait) {
  const end = clock.now() + timeout;
  for (let polls = 0; ; polls++) {
    const tasks = await persist(clock, () => client.tasks.list({ service: [id] }));
    if (!tasks.some(isAtWork)) return true;
    if (clock.now() >= end || signal.aborted) return false;

    if (polls === 0) onWait();
    await clock.sleep(pollTime);
  }
}

/** A global service has no number of tasks, so it gets a constraint that no node meets. */
function withoutRuns(spec: ServiceSpec): ServiceSpec {
  const { Mode = {}, TaskTemplate } = spec;
  if (Mode.ReplicatedJob) return { ...spec, Mode: { ReplicatedJob: { ...Mode.ReplicatedJob, TotalCompletions: 0 } } };
  if (!Mode.Global && !Mode.GlobalJob) return { ...spec, Mode: { Replicated: { Replicas: 0 } } };

  return withTask(spec, { Placement: { ...TaskTemplate.Placement, Constraints: ['node.id==none'] } });
}

/** `trying`: it has failed or hasn't begun, and the swarm will start it. `working`: its first attempt is under way. */
function describeJob(service: Service, swarm: Observation): 'trying' | 'working' | 'resting' {
  const iteration = service.JobStatus?.JobIteration.Index;
  const tasks = (tasksByService(swarm).get(service.ID) ?? []).filter((task) =>
    isJob(service) ? task.JobIteration?.Index === iteration : hasSpec(task, service.Spec.TaskTemplate),
  );
  const ends = new Set(tasks.map(({ Status }) => Status.State));
  const hasFailed = ends.has('failed') || ends.has('rejected');

  if (tasks.some(isAtWork)) return hasFailed ? 'trying' : 'working';
  if (tasks.some(isLive)) return hasFailed || !ends.has('complete') ? 'trying' : 'resting';

  // The engine creates the next attempt a moment after a failure.
  const { Condition, MaxAttempts } = service.Spec.TaskTemplate.RestartPolicy ?? {};
  return hasFailed && !ends.has('complete') && Condition !== 'none' && !MaxAttempts ? 'trying' : 'resting';
}

/**
 * Returns the state that a rollback to these services writes. Each write runs a job again, so one keeps its present
 * spec, and one that is gone stays away. A job that is still trying, and a scheduled service, get a spec without runs.
 */
export function withoutJobRuns({ running, state, cluster }: History, target: StackState): StackState {
  const swarm = toObservation(cluster);
  const present = specsByName(state);
  const wanted = specsByName(target);
  const services = new Map(running.map((service) => [service.Spec.Name, service]));

  const restored = target.flatMap((spec) => {
    const service = services.get(spec.Name);
    const isScheduled = countReplicas(spec) === 0 || (hasSchedule(spec) && !spec.Mode?.Global);
    if (isScheduled) return withoutRuns(spec);
    if (!service) return isDeclaredJob(spec) ? [] : spec;
    if (!runsOnce(spec, swarm)) return spec;

    return describeJob(service, swarm) === 'trying' ? withoutRuns(spec) : (present.get(spec.Name) ?? []);
  });

  const added = running.filter(({ Spec }) => !wanted.has(Spec.Name) && runsOnce(Spec, swarm));
  const working = added.filter((service) => describeJob(service, swarm) === 'working');
  return [...restored, ...working.flatMap(({ Spec }) => present.get(Spec.Name) ?? [])];
}
