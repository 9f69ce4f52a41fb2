// Reads from a spec how its tasks are meant to end. `history` says how they did end.

import type { Service, Task, TaskSpec } from '../api';
import { memoizeByObject } from '../simulation/runtime/once';
import { stateSince } from './observation';

export const minute = 60_000;
export const defaultRestartDelay = 5_000;

/** Returns the milliseconds from a task's creation to its end, including its restart delay. */
export const taskLifetime = memoizeByObject(
  (task: Task): number => Date.parse(stateSince(task)) - Date.parse(task.CreatedAt),
);
export const restartDelayOf = ({ Spec }: Task): number =>
  (Spec.RestartPolicy?.Delay ?? defaultRestartDelay * 1e6) / 1e6;

/** True if the swarm restarts a task that exits with 0. */
export const restartsAfterSuccess = ({ Spec }: Pick<Task, 'Spec'>): boolean =>
  (Spec.RestartPolicy?.Condition || 'any') === 'any';

export const publishesPorts = ({ Spec }: Pick<Service, 'Spec'>): boolean => Boolean(Spec.EndpointSpec?.Ports?.length);

/** The label that says, with `true` or `false`, whether a service runs once. */
export const oneShotLabel = 'swarmscope.one-shot';

/** Reads `oneShotLabel` from a service or its containers. Returns undefined without a valid value. */
export function isLabelledOneShot({ Spec }: Pick<Service, 'Spec'>): boolean | undefined {
  const value = Spec.Labels?.[oneShotLabel] ?? Spec.TaskTemplate.ContainerSpec?.Labels?.[oneShotLabel] ?? '';
  return /^(true|false)$/i.test(value) ? value.toLowerCase() === 'true' : undefined;
}

/** True if a service should always run: its label says so, or else it publishes a port. */
export const isServer = (service: Service): boolean => !(isLabelledOneShot(service) ?? !publishesPorts(service));

const oneShotName = /(^|[_-])(migrat\w*|seed|init|setup)$/;

/** True if a service's tasks are meant to end: its label says so, or else its name, such as `migrate`. */
export const isDeclaredOneShot = (service: Pick<Service, 'Spec'>): boolean =>
  isLabelledOneShot(service) ?? (!publishesPorts(service) && oneShotName.test(service.Spec.Name));

/** True if a spec has its own health check, which a task passes before it runs. The API doesn't show an image's check. */
export const hasHealthCheck = ({ ContainerSpec }: TaskSpec): boolean =>
  (ContainerSpec?.Healthcheck?.Test?.[0] ?? 'NONE') !== 'NONE';

/** Returns the soonest and latest time, in milliseconds, at which a failing health check stops its task. */
export function healthCheckTimes({
  Spec,
}: Pick<Task, 'Spec'>): { readonly soonest: number; readonly latest: number } | undefined {
  const check = Spec.ContainerSpec?.Healthcheck;
  if (!check || check.Test?.[0] === 'NONE' || !(check.Test?.length || check.Interval)) return undefined;
  const [interval, retries] = [check.Interval || 30e9, check.Retries || 3];
  return {
    soonest: (0.8 * interval * retries) / 1e6,
    latest: ((check.StartPeriod ?? 0) + (interval + (check.Timeout || 30e9)) * retries) / 1e6 + 15_000,
  };
}
