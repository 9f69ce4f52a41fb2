// Reads from a task that has ended why it did: on purpose, by its health check, or with its node.
import type { Service, Task } from '../api';
import type { Observation } from './observation';
import { byID, tasksByNode } from './observation';

export const minute = 60_000;
const defaultRestartDelay = 5_000;

/** Milliseconds from a task's creation to its end, with the restart delay that it waited. */
export const lifeOf = ({ CreatedAt, Status }: Task): number => Date.parse(Status.Timestamp) - Date.parse(CreatedAt);
export const restartDelayOf = ({ Spec }: Task): number =>
  (Spec.RestartPolicy?.Delay ?? defaultRestartDelay * 1e6) / 1e6;

/** Whether the swarm starts a task again that exits with 0. */
export const restarts = ({ Spec }: Task): boolean => (Spec.RestartPolicy?.Condition || 'any') === 'any';

export const publishesPorts = ({ Spec }: Service): boolean => Boolean(Spec.EndpointSpec?.Ports?.length);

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
const isLost = ({ Status: { State, Err = '' } }: Task): boolean =>
  State === 'failed' && /exit \(255\)|No such container/.test(Err);

/**
 * Whether a restart of its node or engine ended a task. The engine then reports to the managers again, and all of its
 * tasks end at one moment.
 */
export function isInterrupted(task: Task, swarm: Observation): boolean {
  const { State, Err = '', Timestamp } = task.Status;
  if (Err.includes('No such container')) return true;
  if ((State !== 'complete' && State !== 'failed') || lifeOf(task) < 10_000 + restartDelayOf(task)) return false;
  const isNear = (time: string | undefined, most: number) =>
    Math.abs(Date.parse(time ?? '') - Date.parse(Timestamp)) < most;
  if (task.NodeID === swarm.self?.NodeID && isNear(swarm.started, 3_000)) return true;
  // Labels change a node too, so an end with an error of the program's own doesn't count.
  if (State === 'failed' && !/exit \((255|137|143)\)/.test(Err)) return false;
  if (isNear(byID(swarm.nodes, task.NodeID)?.UpdatedAt, 1_000)) return true;
  return (
    isLost(task) &&
    (tasksByNode(swarm).get(task.NodeID) ?? []).some(
      (other) => other.ServiceID !== task.ServiceID && isLost(other) && isNear(other.Status.Timestamp, 500),
    )
  );
}
