// Reads from a task that has ended why it did: on purpose, by its health check, or with its node.
import type { Service, Task } from '../api';
import type { Observation } from './observation';
import { isJob, tasksByNode } from './observation';

export const minute = 60_000;
const defaultRestartDelay = 5_000;

/** Milliseconds from a task's creation to its end, with the restart delay that it waited. */
export const lifeOf = ({ CreatedAt, Status }: Task): number => Date.parse(Status.Timestamp) - Date.parse(CreatedAt);
export const restartDelayOf = ({ Spec }: Task): number =>
  (Spec.RestartPolicy?.Delay ?? defaultRestartDelay * 1e6) / 1e6;

/** Whether the swarm starts a task again that exits with 0. */
export const restarts = ({ Spec }: Task): boolean => (Spec.RestartPolicy?.Condition || 'any') === 'any';

export const publishesPorts = ({ Spec }: Service): boolean => Boolean(Spec.EndpointSpec?.Ports?.length);

/** Whether a task has ended with 0 for good, although its service is a server. */
export const isStoppedServer = (service: Service, task: Task): boolean =>
  task.Status.State === 'complete' && !isJob(service) && !restarts(task) && publishesPorts(service);

function commandOf({ Spec }: Task): string {
  const { Command, Args } = Spec.ContainerSpec ?? {};
  return [...(Command ?? []), ...(Args ?? [])].join(' ');
}

const timeoutCommand = /(^|[\s/;])timeout\s/;
const limitOption = /--(time-?limit|max-(time|jobs|runtime)|stop-when-empty)\b/;

/** Milliseconds after which a health check that never passes has stopped its task: at the soonest and at the latest. */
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
 * Whether a task has a health check that had the time to fail. A program that exits with 0 when it is stopped as
 * unhealthy leaves no other trace.
 */
export const outlivedHealthCheck = (task: Task, waited: number): boolean =>
  lifeOf(task) - waited >= (healthCheckTimes(task)?.soonest ?? Number.POSITIVE_INFINITY);

/**
 * Whether a task ended in order to be started again: periodic work with a restart delay or a sleep, or a worker with a
 * time limit. `current` is the newest task of its slot.
 */
export function repeatsOnPurpose(service: Service, task: Task, current: Task): boolean {
  const { State, Err = '' } = task.Status;
  if (!restarts(task) || (State !== 'complete' && State !== 'failed')) return false;
  const command = commandOf(task);
  const hasTimeout = timeoutCommand.test(command);
  // The timeout of GNU ends with 124, and that of BusyBox with the signal that it sends.
  if (State === 'failed') return hasTimeout && !publishesPorts(service) && /exit \((124|143)\)$/.test(Err);
  if (hasTimeout || limitOption.test(command)) return true;
  const delay = restartDelayOf(task);
  const ran = lifeOf(task) - delay;
  if (outlivedHealthCheck(task, delay))
    return !publishesPorts(service) && (current.Status.State === 'running' || ran > healthCheckTimes(task)!.latest);
  if (publishesPorts(service)) return delay >= minute / 2 || ran > 5 * minute;
  return delay > defaultRestartDelay || ran >= 10_000;
}

/** An engine reports the containers that it lost in a reboot in these words. */
export const isLost = ({ Status: { State, Err = '' } }: Task): boolean =>
  State === 'failed' && /exit \(255\)|No such container/.test(Err);

/** A restart of an engine ends a task with 0, or with the signal that stops it. */
const wasStopped = (task: Task): boolean =>
  lifeOf(task) >= 10_000 + restartDelayOf(task) &&
  (task.Status.State === 'complete' || /exit \((255|137|143)\)/.test(task.Status.Err ?? ''));

const tasksBeside = (task: Task, swarm: Observation) => tasksByNode(swarm).get(task.NodeID) ?? [];

/** Whether a task was stopped, and no other of its service on that node. A program that ends itself does so again and again. */
export const isSingleStop = (task: Task, swarm: Observation): boolean =>
  wasStopped(task) &&
  !tasksBeside(task, swarm).some((other) => other !== task && other.ServiceID === task.ServiceID && wasStopped(other));

/**
 * Whether a restart of its node or engine ended a task: tasks of several services then end at one moment. The node's
 * `UpdatedAt` is no sign, because it changes whenever the last task leaves one of its networks.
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
