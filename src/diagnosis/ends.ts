// Infers why a task ended: on purpose, by its health check, or with its node.
import type { Service, Task } from '../api';
import type { Observation } from './observation';
import { isJob, tasksByNode } from './observation';

export const minute = 60_000;
const defaultRestartDelay = 5_000;

/** Returns the milliseconds from a task's creation to its end, including its restart delay. */
export const lifeOf = ({ CreatedAt, Status }: Task): number => Date.parse(Status.Timestamp) - Date.parse(CreatedAt);
export const restartDelayOf = ({ Spec }: Task): number =>
  (Spec.RestartPolicy?.Delay ?? defaultRestartDelay * 1e6) / 1e6;

/** True if the swarm restarts a task that exits with 0. */
export const restarts = ({ Spec }: Task): boolean => (Spec.RestartPolicy?.Condition || 'any') === 'any';

export const publishesPorts = ({ Spec }: Service): boolean => Boolean(Spec.EndpointSpec?.Ports?.length);

/** True if a server's task has exited with 0 and won't be restarted. */
export const isStoppedServer = (service: Service, task: Task): boolean =>
  task.Status.State === 'complete' && !isJob(service) && !restarts(task) && publishesPorts(service);

function commandOf({ Spec }: Task): string {
  const { Command, Args } = Spec.ContainerSpec ?? {};
  return [...(Command ?? []), ...(Args ?? [])].join(' ');
}

const timeoutCommand = /(^|[\s/;])timeout\s/;
const limitOption = /--(time-?limit|max-(time|jobs|runtime)|stop-when-empty)\b/;

/** Returns the soonest and latest time, in milliseconds, at which a failing health check stops its task. */
export function healthCheckTimes({ Spec }: Task): { readonly soonest: number; readonly latest: number } | undefined {
  const check = Spec.ContainerSpec?.Healthcheck;
  if (!check || check.Test?.[0] === 'NONE' || !(check.Test?.length || check.Interval)) return undefined;
  const [interval, retries] = [check.Interval || 30e9, check.Retries || 3];
  return {
    soonest: (0.8 * interval * retries) / 1e6,
    latest: ((check.StartPeriod ?? 0) + (interval + (check.Timeout || 30e9)) * retries) / 1e6 + 15_000,
  };
}

/**
 * True if a task ran long enough for its health check to fail. A program that exits with 0 when it is stopped as
 * unhealthy leaves no other trace.
 */
export const outlivedHealthCheck = (task: Task, waited: number): boolean =>
  lifeOf(task) - waited >= (healthCheckTimes(task)?.soonest ?? Number.POSITIVE_INFINITY);

/**
 * True if a task ended in order to be restarted: periodic work with a restart delay or a sleep, or a worker with a time
 * limit. `current` is the slot's newest task.
 */
export function repeatsOnPurpose(service: Service, task: Task, current: Task): boolean {
  const { State, Err = '' } = task.Status;
  if (!restarts(task) || (State !== 'complete' && State !== 'failed')) return false;
  const command = commandOf(task);
  const hasTimeout = timeoutCommand.test(command);
  // GNU `timeout` exits with 124, and BusyBox's with the signal that it sends.
  if (State === 'failed') return hasTimeout && !publishesPorts(service) && /exit \((124|143)\)$/.test(Err);
  if (hasTimeout || limitOption.test(command)) return true;
  const delay = restartDelayOf(task);
  const ran = lifeOf(task) - delay;
  if (outlivedHealthCheck(task, delay))
    return !publishesPorts(service) && (current.Status.State === 'running' || ran > healthCheckTimes(task)!.latest);
  if (publishesPorts(service)) return delay >= minute / 2 || ran > 5 * minute;
  // A service's first task may have spent its life on the pull.
  const isFirst = Date.parse(task.CreatedAt) - Date.parse(service.CreatedAt) < 500;
  return delay > defaultRestartDelay || ran >= (isFirst && !/\bsleep\b/.test(command) ? minute : 10_000);
}

/**
 * True if a task looks like periodic work only by its duration, which may have been the pull of its image. Such a task
 * proves nothing: it is the first on its node since a recent deployment. `tasks` are those of its slot.
 */
export function mayHavePulled(service: Service, task: Task, tasks: readonly Task[]): boolean {
  const command = commandOf(task);
  if (/\bsleep\b/.test(command) || timeoutCommand.test(command) || limitOption.test(command)) return false;
  return (
    restartDelayOf(task) <= defaultRestartDelay &&
    lifeOf(task) < minute &&
    Date.parse(task.CreatedAt) - Date.parse(service.UpdatedAt) < 5 * minute &&
    !tasks.some(({ NodeID, CreatedAt }) => NodeID === task.NodeID && Date.parse(CreatedAt) < Date.parse(task.CreatedAt))
  );
}

/** True if the task has an error that the engine reports for containers lost in a reboot. */
export const isLost = ({ Status: { State, Err = '' } }: Task): boolean =>
  State === 'failed' && /exit \(255\)|No such container/.test(Err);

/** True if a task ended as in an engine restart: with 0, or by a stop signal. */
const wasStopped = (task: Task): boolean =>
  lifeOf(task) >= 10_000 + restartDelayOf(task) &&
  (task.Status.State === 'complete' || /exit \((255|137|143)\)/.test(task.Status.Err ?? ''));

const tasksBeside = (task: Task, swarm: Observation) => tasksByNode(swarm).get(task.NodeID) ?? [];

/**
 * True if a task is the only stopped task of its service on its node. A program that exits by itself does so
 * repeatedly.
 */
export const isSingleStop = (task: Task, swarm: Observation): boolean =>
  wasStopped(task) &&
  !tasksBeside(task, swarm).some((other) => other !== task && other.ServiceID === task.ServiceID && wasStopped(other));

/**
 * True if a restart of its node or engine ended a task: tasks of several services then end together. The node's
 * `UpdatedAt` proves nothing, because it also changes when the last task leaves one of the node's networks.
 */
export function isInterrupted(task: Task, swarm: Observation): boolean {
  if (task.Status.Err?.includes('No such container')) return true;
  if (!wasStopped(task)) return false;
  const isNear = (time: string | undefined, most: number) =>
    Math.abs(Date.parse(time ?? '') - Date.parse(task.Status.Timestamp)) < most;
  if (task.NodeID === swarm.self?.NodeID && isNear(swarm.started, 3_000)) return true;
  const others = tasksBeside(task, swarm).filter(
    (other) => other.ServiceID !== task.ServiceID && wasStopped(other) && isNear(other.Status.Timestamp, 500),
  );
  return others.length > 0 && ((isLost(task) && others.some(isLost)) || isSingleStop(task, swarm));
}
