// Infers why a task ended: it was meant to end, its health check failed, or its node restarted.
import type { Service, Task, TaskSpec } from '../api';
import { groupBy } from '../formats/collections';
import { memoizeByObject } from '../simulation/runtime/once';
import type { Observation } from './observation';
import { isJob, stateSince, tasksByNode } from './observation';

export const minute = 60_000;
const defaultRestartDelay = 5_000;

/** Returns the milliseconds from a task's creation to its end, including its restart delay. */
export const taskLifetime = (task: Task): number => Date.parse(stateSince(task)) - Date.parse(task.CreatedAt);
export const restartDelayOf = ({ Spec }: Task): number =>
  (Spec.RestartPolicy?.Delay ?? defaultRestartDelay * 1e6) / 1e6;

/** True if the swarm restarts a task that exits with 0. */
export const restartsAfterSuccess = ({ Spec }: Task): boolean => (Spec.RestartPolicy?.Condition || 'any') === 'any';

export const publishesPorts = ({ Spec }: Service): boolean => Boolean(Spec.EndpointSpec?.Ports?.length);

/** The label that says, with `true` or `false`, whether a service runs once. */
export const oneShotLabel = 'swarmscope.one-shot';

/** Reads `oneShotLabel` from a service or its containers. Returns undefined without a valid value. */
export function isLabelledOneShot({ Spec }: Service): boolean | undefined {
  const value = Spec.Labels?.[oneShotLabel] ?? Spec.TaskTemplate.ContainerSpec?.Labels?.[oneShotLabel] ?? '';
  return /^(true|false)$/i.test(value) ? value.toLowerCase() === 'true' : undefined;
}

/** True if a service should always run: its label says so, or else it publishes a port. */
export const isServer = (service: Service): boolean => !(isLabelledOneShot(service) ?? !publishesPorts(service));

/** True if a server's task has exited with 0 and won't be restarted. */
export const isStoppedServer = (service: Service, task: Task): boolean =>
  task.Status.State === 'complete' && !isJob(service) && !restartsAfterSuccess(task) && isServer(service);

function commandOf({ Spec }: Task): string {
  const { Command, Args } = Spec.ContainerSpec ?? {};
  return [...(Command ?? []), ...(Args ?? [])].join(' ');
}

const timeoutCommand = /(^|[\s/;])timeout\s/;
const limitOption = /--(time-?limit|max-(time|jobs|runtime)|stop-when-empty)\b/;

/** True if a spec has its own health check, which a task passes before it runs. The API doesn't show an image's check. */
export const hasHealthCheck = ({ ContainerSpec }: TaskSpec): boolean =>
  (ContainerSpec?.Healthcheck?.Test?.[0] ?? 'NONE') !== 'NONE';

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
  taskLifetime(task) - waited >= (healthCheckTimes(task)?.soonest ?? Number.POSITIVE_INFINITY);

/**
 * True if a task ended in order to be restarted: periodic work with a restart delay or a sleep, or a worker with a time
 * limit. `current` is the slot's newest task.
 */
export function repeatsOnPurpose(service: Service, task: Task, current: Task): boolean {
  const { State, Err = '' } = task.Status;
  if (!restartsAfterSuccess(task) || (State !== 'complete' && State !== 'failed')) return false;
  const command = commandOf(task);
  const hasTimeout = timeoutCommand.test(command);
  // A time limit shows as exit code 124 with GNU's `timeout`, and as 143 (SIGTERM) with BusyBox's.
  if (State === 'failed') return hasTimeout && !publishesPorts(service) && /exit \((124|143)\)$/.test(Err);
  if (hasTimeout || limitOption.test(command)) return true;
  const delay = restartDelayOf(task);
  const ran = taskLifetime(task) - delay;
  if (outlivedHealthCheck(task, delay))
    return !publishesPorts(service) && (current.Status.State === 'running' || ran > healthCheckTimes(task)!.latest);
  if (publishesPorts(service)) return delay >= minute / 2 || ran > 5 * minute;
  // A service's first task may have spent its time pulling the image, so it must run longer to count as periodic.
  const isFirst = Date.parse(task.CreatedAt) - Date.parse(service.CreatedAt) < 500;
  return delay > defaultRestartDelay || ran >= (isFirst && !/\bsleep\b/.test(command) ? minute : 10_000);
}

/**
 * True if a task that seems to do periodic work may instead have spent its time pulling the image: it is its slot's
 * first task on its node, soon after a deployment. `tasks` are the tasks of that slot.
 */
export function mayHavePulled(service: Service, task: Task, tasks: readonly Task[]): boolean {
  const command = commandOf(task);
  if (/\bsleep\b/.test(command) || timeoutCommand.test(command) || limitOption.test(command)) return false;
  return (
    restartDelayOf(task) <= defaultRestartDelay &&
    taskLifetime(task) < minute &&
    Date.parse(task.CreatedAt) - Date.parse(service.UpdatedAt) < 5 * minute &&
    !tasks.some(({ NodeID, CreatedAt }) => NodeID === task.NodeID && Date.parse(CreatedAt) < Date.parse(task.CreatedAt))
  );
}

/** True if the task has an error that the engine reports for containers lost in a reboot. */
export const isLostInReboot = ({ Status: { State, Err = '' } }: Task): boolean =>
  State === 'failed' && /exit \(255\)|No such container/.test(Err);

/** True if a task ended as tasks do when their engine restarts: with exit code 0, or by a stop signal. */
const wasStopped = (task: Task): boolean =>
  taskLifetime(task) >= 10_000 + restartDelayOf(task) &&
  (task.Status.State === 'complete' || /exit \((255|137|143)\)/.test(task.Status.Err ?? ''));

/**
 * Returns the IDs of the tasks that ended within half a second of another service's task. All of `tasks` must be on one
 * node.
 */
function endedTogether(tasks: readonly Task[]): Set<string> {
  const ends = tasks.map((task) => ({ task, at: Date.parse(task.Status.Timestamp) })).sort((a, b) => a.at - b.at);
  const ids = new Set<string>();
  for (const order of [ends, ends.toReversed()]) {
    let otherEnd = Number.POSITIVE_INFINITY;
    for (const [index, { task, at }] of order.entries()) {
      const neighbour = order[index - 1];
      if (neighbour && neighbour.task.ServiceID !== task.ServiceID) otherEnd = neighbour.at;
      if (Math.abs(at - otherEnd) < 500) ids.add(task.ID);
    }
  }
  return ids;
}

/** Groups a node's stopped tasks by service, and finds those that ended at the same time. */
const indexStops = memoizeByObject((tasks: readonly Task[]) => {
  const stopped = tasks.filter(wasStopped);
  return {
    byService: groupBy(stopped, ({ ServiceID }) => ServiceID),
    together: endedTogether(stopped),
    lostTogether: endedTogether(stopped.filter(isLostInReboot)),
  };
});

const stopsBeside = (task: Task, swarm: Observation) => indexStops(tasksByNode(swarm).get(task.NodeID) ?? []);

/**
 * True if a task is the only stopped task of its service on its node. A program that exits by itself would have left
 * several.
 */
export const isSingleStop = (task: Task, swarm: Observation): boolean =>
  wasStopped(task) && (stopsBeside(task, swarm).byService.get(task.ServiceID) ?? []).every(({ ID }) => ID === task.ID);

/**
 * True if a restart of its node or engine ended a task: tasks of several services then end together. The node's
 * `UpdatedAt` proves nothing, because it also changes when the last task leaves one of the node's networks. All times
 * that are compared here come from that node's clock.
 */
export function isInterrupted(task: Task, swarm: Observation): boolean {
  if (task.Status.Err?.includes('No such container')) return true;
  if (!wasStopped(task)) return false;
  const sinceStart = Date.parse(task.Status.Timestamp) - Date.parse(swarm.started ?? '');
  if (task.NodeID === swarm.self?.NodeID && Math.abs(sinceStart) < 3_000) return true;
  const { together, lostTogether } = stopsBeside(task, swarm);
  return lostTogether.has(task.ID) || (together.has(task.ID) && isSingleStop(task, swarm));
}
