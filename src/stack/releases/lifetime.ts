// Decides which services are jobs. The wait, the order of writes and the rollback all ask here.
import type { Service, ServiceSpec, Task } from '../../api';
import {
  healthCheckTimes,
  isDeclaredOneShot,
  isLabelledOneShot,
  minute,
  publishesPorts,
  restartsAfterSuccess,
} from '../../observation/ends';
import { historyOf } from '../../observation/history';
import type { Observation } from '../../observation/observation';
import { isJob, tasksByService } from '../../observation/observation';
import { memoizeByObject } from '../../simulation/runtime/once';
import { hasTraefikRoute } from '../change/specs';
import type { ClusterView } from '../checks/cluster/cluster-view';

export interface Lifetime {
  readonly runsOnce: boolean;
  /** True if `runsOnce` is a guess: no label decides it, and the spec allows both answers. */
  readonly isGuess: boolean;
}

/** What a service's tasks have done so far. */
interface Past {
  readonly hasCompleted: boolean;
  /** True if a task has run as a server does: until the swarm stopped it, or for long. */
  readonly hasStayed: boolean;
}

const permanentName = /(^|[_-])(worker|consumer|listener|scheduler|agent|daemon|server)s?$/;

/** True if swarm-cronjob starts the service's tasks. */
export const hasSchedule = ({ Labels }: ServiceSpec): boolean => Labels?.['swarm.cronjob.enable'] === 'true';

/** The restart condition `on-failure` isn't enough to decide, because servers often use it too. */
function decideLifetime(Spec: ServiceSpec, readPast: () => Past): Lifetime {
  const label = isLabelledOneShot({ Spec });
  if (label !== undefined) return { runsOnce: label, isGuess: false };

  const task = { Spec: Spec.TaskTemplate };
  const takesRequests = publishesPorts({ Spec }) || hasTraefikRoute(Spec);
  if (restartsAfterSuccess(task) || takesRequests || healthCheckTimes(task)) return { runsOnce: false, isGuess: false };

  const { hasCompleted, hasStayed } = readPast();
  if (isDeclaredOneShot({ Spec }) || hasSchedule(Spec) || hasCompleted) return { runsOnce: true, isGuess: true };

  const mayRestart = Spec.TaskTemplate.RestartPolicy?.Condition !== 'none';
  return { runsOnce: !(mayRestart || permanentName.test(Spec.Name) || hasStayed), isGuess: true };
}

/** A task that has run for longer than this many milliseconds doesn't belong to a deployment that is under way. */
export const recentTime = 5 * minute;

function listRuns(service: Service, tasks: readonly Task[], swarm: Observation) {
  const history = historyOf(service, tasks, swarm);
  const runs = history.tasks.map((task) => history.runOf(task));
  return {
    history,
    hasCompleted: runs.some(({ outcome }) => outcome === 'done'),
    wasStopped: runs.some(({ outcome, duration }) => outcome === 'stopped' && duration > 0),
    runsLong: runs.some(({ outcome, duration }) => outcome === 'running' && duration > recentTime),
  };
}

/** Decides whether an ordinary service runs once or permanently, given one of its new tasks. */
export function lifetimeOf(service: Service, task: Task, tasks: readonly Task[], swarm: Observation): Lifetime {
  if (isJob(service)) return { runsOnce: false, isGuess: false };

  return decideLifetime({ ...service.Spec, TaskTemplate: task.Spec }, () => {
    const { history, hasCompleted, wasStopped } = listRuns(service, tasks, swarm);
    return { hasCompleted, hasStayed: wasStopped || history.earlierUptime(task) > 0 };
  });
}

export const toObservation = memoizeByObject(
  (cluster: ClusterView): Observation => ({ ...cluster, now: Date.parse(cluster.time ?? '') || 0 }),
);

const servicesByName = memoizeByObject(
  ({ services = [] }: Observation) => new Map(services.map((service) => [service.Spec.Name, service])),
);

/** True if the wait would take this spec for a job, once the swarm has it. */
export function runsOnce(Spec: ServiceSpec, swarm: Observation): boolean {
  function readPast(): Past {
    const service = servicesByName(swarm).get(Spec.Name);
    if (!service) return { hasCompleted: false, hasStayed: false };

    const { hasCompleted, wasStopped, runsLong } = listRuns(
      service,
      tasksByService(swarm).get(service.ID) ?? [],
      swarm,
    );
    return { hasCompleted, hasStayed: wasStopped || runsLong };
  }
  return isJob({ Spec }) || decideLifetime(Spec, readPast).runsOnce;
}

/** True if a spec's mode, label or name says that it is a job, whatever its tasks have done. */
export const isDeclaredJob = (Spec: ServiceSpec): boolean =>
  isJob({ Spec }) || decideLifetime(Spec, () => ({ hasCompleted: false, hasStayed: true })).runsOnce;
