// Decides which updates, dependencies and one-shot services belong to the deployment that is being awaited.

import type { Service, Task } from '../api';
import {
  healthCheckTimes,
  isDeclaredOneShot,
  isLabelledOneShot,
  minute,
  publishesPorts,
  restartsAfterSuccess,
} from './ends';
import { historyOf } from './history';
import type { Observation } from './observation';
import { isJob, isUpdating, stackOf } from './observation';

/**
 * The longest pause between two requests of one deployment, and the longest time from a deployment's end to its wait, in
 * milliseconds. `docker stack deploy` may ask a slow registry before each request.
 */
const limits = { pause: minute / 2, age: 60 * minute };

const requestTimeOf = ({ UpdateStatus, UpdatedAt }: Service): number =>
  Date.parse(UpdateStatus?.StartedAt ?? UpdatedAt);

/**
 * Returns the services whose last update ended long ago, or before the latest deployment began. A deployment creates a
 * service or replaces tasks: a new label or a new number of replicas is none.
 */
export function updatedEarlier(services: readonly Service[], now: number): Service[] {
  const latest = services.reduce(
    (time, { UpdateStatus, CreatedAt }) => Math.max(time, Date.parse(UpdateStatus?.StartedAt ?? CreatedAt)),
    0,
  );
  const requests = [latest, ...services.map(requestTimeOf).filter((time) => time < latest)].sort((a, b) => b - a);
  const start = requests.find((time, index) => time - (requests[index + 1] ?? 0) > limits.pause) ?? 0;

  return services.filter((service) => {
    if (!service.UpdateStatus || isUpdating(service)) return false;
    const end = Date.parse(service.UpdateStatus.CompletedAt ?? service.UpdatedAt);
    return requestTimeOf(service) < start || now - end > limits.age;
  });
}

/** True if a task is on a network from outside its stack, where a dependency may be starting. */
export const joinsForeignNetwork = (service: Service, { NetworksAttachments = [] }: Task): boolean =>
  NetworksAttachments.some(({ Network }) => !Network.Spec.Ingress && stackOf(Network) !== stackOf(service));

export interface Lifetime {
  readonly runsOnce: boolean;
  /** True if `runsOnce` is a guess: no label decides it, and the spec allows both answers. */
  readonly isGuess: boolean;
}

const permanentName = /(^|[_-])(worker|consumer|listener|scheduler|agent|daemon|server)s?$/;

/**
 * Decides whether a service runs once or permanently, given one of its new tasks. The restart condition `on-failure` isn't
 * enough to decide, because servers often use it too.
 */
export function lifetimeOf(service: Service, task: Task, tasks: readonly Task[], swarm: Observation): Lifetime {
  if (isJob(service)) return { runsOnce: false, isGuess: false };
  const label = isLabelledOneShot(service);
  if (label !== undefined) return { runsOnce: label, isGuess: false };
  if (restartsAfterSuccess(task) || publishesPorts(service) || healthCheckTimes(task))
    return { runsOnce: false, isGuess: false };

  const history = historyOf(service, tasks, swarm);
  const runs = history.tasks.map((other) => history.runOf(other));
  if (isDeclaredOneShot(service) || runs.some(({ outcome }) => outcome === 'done'))
    return { runsOnce: true, isGuess: true };

  const ranUntilStopped =
    history.earlierUptime(task) > 0 || runs.some(({ outcome, duration }) => outcome === 'stopped' && duration > 0);
  const seemsPermanent =
    task.Spec.RestartPolicy?.Condition !== 'none' || permanentName.test(service.Spec.Name) || ranUntilStopped;
  return { runsOnce: !seemsPermanent, isGuess: true };
}
