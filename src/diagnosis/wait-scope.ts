// Decides which updates, dependencies and one-shot services belong to the deployment that is being awaited.
import type { Service, Task } from '../api';
import { healthCheckTimes, isLabelledOneShot, minute, publishesPorts, restartsAfterSuccess } from './ends';
import { isJob, isUpdating, stackOf } from './observation';

/**
 * The longest pause between two requests of one deployment, and the longest time from a deployment's end to its wait, in
 * milliseconds. `docker stack deploy` may ask a slow registry before each request.
 */
const limits = { pause: minute / 2, age: 60 * minute };

const requestTimeOf = ({ UpdateStatus, UpdatedAt }: Service): number =>
  Date.parse(UpdateStatus?.StartedAt ?? UpdatedAt);

/** Returns the services whose last update ended before `now` and doesn't belong to the latest deployment. */
export function updatedEarlier(services: readonly Service[], now: number): Service[] {
  const requests = services.map(requestTimeOf).sort((a, b) => b - a);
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

const oneShotName = /(^|[_-])(migrat\w*|seed|init|setup)$/;
const permanentName = /(^|[_-])(worker|consumer|listener|scheduler|agent|daemon|server)s?$/;

/**
 * Decides whether a service runs once or permanently, given its live task. The restart condition `on-failure` isn't
 * enough to decide, because servers often use it too.
 */
export function lifetimeOf(service: Service, task: Task, tasks: readonly Task[]): Lifetime {
  if (isJob(service)) return { runsOnce: false, isGuess: false };
  const label = isLabelledOneShot(service);
  if (label !== undefined) return { runsOnce: label, isGuess: false };
  if (restartsAfterSuccess(task) || publishesPorts(service) || healthCheckTimes(task))
    return { runsOnce: false, isGuess: false };
  const { Name } = service.Spec;
  const hasEndedAs = (state: string) =>
    tasks.some(({ Status }) => Status.State === state && Status.ContainerStatus?.ContainerID);
  const seemsPermanent =
    task.Spec.RestartPolicy?.Condition !== 'none' || permanentName.test(Name) || hasEndedAs('shutdown');
  return { runsOnce: oneShotName.test(Name) || hasEndedAs('complete') || !seemsPermanent, isGuess: true };
}
