// Decides what became of one task. An exit with 0 is the hard part: finished work, periodic work, a program that quits
// at once and a server that its health check has stopped all leave the same status.
import type { Service, Task } from '../../api';
import {
  defaultRestartDelay,
  healthCheckTimes,
  isDeclaredOneShot,
  isLabelledOneShot,
  isServer,
  minute,
  publishesPorts,
  restartDelayOf,
  restartsAfterSuccess,
} from '../ends';
import type { Observation } from '../observation';
import { byID, isJob, stateSince } from '../observation';
import { isInterrupted } from './reboots';
import { hadContainer, hasSpec, isFirstTask, isLive, lastingTime, prunedError, sightingOf } from './tasks';

const failures = ['rejected', 'crashed', 'unhealthy', 'exited', 'pruned'] as const;

/** A way to fail. `exited`: with 0, although it should keep running. `pruned`: the swarm no longer shows how. */
export type FailedOutcome = (typeof failures)[number];

export type Outcome =
  | FailedOutcome
  | 'waiting'
  | 'running'
  /** The swarm ended it, as in an update or a drain. */
  | 'stopped'
  /** Its node or engine restarted. */
  | 'interrupted'
  /** It has completed work that runs once. */
  | 'done'
  /** It has completed one round of periodic work. */
  | 'repeated'
  /** It has completed one round of periodic work, or the health check of its image has stopped it. */
  | 'unclear';

/** Describes the history of one task. */
export interface Run {
  readonly task: Task;
  readonly outcome: Outcome;
  /** The milliseconds for which its program ran. If no poll saw it start, they include the pull of its image. */
  readonly duration: number;
}

export const hasFailed = ({ outcome }: Run): boolean => (failures as readonly Outcome[]).includes(outcome);

/** The surroundings of a task. */
export interface Setting {
  readonly service: Service;
  readonly swarm: Observation;
  /** The tasks of its slot, newest first. */
  readonly slot: readonly Task[];
  /** Returns the longest run of an earlier version that never ended by itself, in milliseconds. */
  readonly earlierUptime: (task: Task) => number;
}

/** In milliseconds: no health check fails within `instant`, and a run of `work` may be a round of periodic work. */
const durations = { instant: 3_000, work: 10_000 };

const timeoutCommand = /(^|[\s/;])timeout\s/;
/** A time limit shows as exit code 124 with GNU's `timeout`, and as 143 (SIGTERM) with BusyBox's. */
const timeoutExit = /exit \((124|143)\)$/;
const limitOption = /--(time-?limit|max-(time|jobs|runtime)|stop-when-empty)\b/;
const sleepCommand = /\bsleep\b/;
const secondsInCommand = /(?:\bsleep|\btimeout|--time-?limit|--max-(?:run)?time)[ =](\d+)s?\b/g;

function commandOf({ Spec }: Task): string {
  const { Command, Args } = Spec.ContainerSpec ?? {};
  return [...(Command ?? []), ...(Args ?? [])].join(' ');
}

const hasLimit = (task: Task): boolean => [timeoutCommand, limitOption].some((sign) => sign.test(commandOf(task)));

/** True if a task's spec has a sign of periodic work: a restart delay, a sleep or a limit. */
export const suggestsRepeats = (task: Task): boolean =>
  restartDelayOf(task) > defaultRestartDelay || hasLimit(task) || sleepCommand.test(commandOf(task));

/** True if a task ended when the sleep or the time limit in its command was over. */
function endedOnTime(task: Task, duration: number): boolean {
  const times = [...commandOf(task).matchAll(secondsInCommand)].map(([, seconds]) => Number(seconds) * 1_000);
  return times.some((time) => duration > time - 1_000 && duration < time + durations.work);
}

/** True if a task ran long enough for the health check in its spec to fail. */
export const outlivedHealthCheck = (task: Task, duration: number): boolean =>
  duration >= (healthCheckTimes(task)?.soonest ?? Number.POSITIVE_INFINITY);

/** True if a task replaced one of the same spec. Only such a task waits for the restart delay. */
function isRestart(task: Task, { service, slot }: Setting): boolean {
  const before = slot[slot.indexOf(task) + 1];
  return before ? hasSpec(before, task.Spec) : !isFirstTask(task, service);
}

export function durationOf(task: Task, setting: Setting): number {
  const { State } = task.Status;
  const changed = Date.parse(stateSince(task));
  if (isLive(task)) return State === 'running' ? setting.swarm.now - changed : 0;
  if (State !== 'complete' && !hadContainer(task)) return 0;

  const seen = sightingOf(task, setting.swarm);
  if (seen) return changed - seen.startedAt;

  const delay = isRestart(task, setting) ? restartDelayOf(task) : 0;
  return Math.max(0, changed - Date.parse(task.CreatedAt) - delay);
}

export function readRun(task: Task, setting: Setting): Run {
  const duration = durationOf(task, setting);
  const run = { task, duration, outcome: outcomeOf(task, duration, setting) };

  const mayBeReboot = hasFailed(run) || run.outcome === 'unclear';
  return mayBeReboot && isInterrupted(task, setting.swarm) ? { ...run, outcome: 'interrupted' } : run;
}

function outcomeOf(task: Task, duration: number, setting: Setting): Outcome {
  const { State, Err = '' } = task.Status;
  const { service } = setting;
  if (isLive(task)) return State === 'running' ? 'running' : 'waiting';

  if (State === 'complete') {
    if (isJob(service)) return 'done';
    const exit = restartsAfterSuccess(task)
      ? restartedExit(task, duration, setting)
      : finalExit(task, duration, setting);
    return exit === 'exited' && showsFailedCheck(task, setting) ? 'unhealthy' : exit;
  }

  if ((State !== 'failed' && State !== 'rejected') || Err.includes('no longer meets')) return 'stopped';
  if (Err === prunedError) return 'pruned';
  if (Err.includes('unhealthy container')) return 'unhealthy';
  if (!Err.includes('non-zero exit')) return 'rejected';

  const hasTimedOut = timeoutExit.test(Err) && timeoutCommand.test(commandOf(task));
  const mayRepeat = restartsAfterSuccess(task) && !isJob(service) && !publishesPorts(service);
  return hasTimedOut && mayRepeat ? 'repeated' : 'crashed';
}

/** True if a node shows that the last health check has failed, in this task's container or in a like one. */
const showsFailedCheck = (task: Task, { slot, swarm }: Setting): boolean =>
  slot.some(
    (other) => other.Status.State === 'complete' && swarm.failedChecks?.has(other.ID) && hasSpec(other, task.Spec),
  );

/** True if the nodes show that no health check has stopped the tasks like this one that have exited with 0. */
export function hasPassedChecks(task: Task, { containerEnds, tasks }: Observation): boolean {
  if (!containerEnds?.size) return false;

  const ends = [...containerEnds].filter(([id]) => {
    const other = byID(tasks, id);
    return other?.Status.State === 'complete' && other.ServiceID === task.ServiceID && hasSpec(other, task.Spec);
  });
  return ends.length > 0 && ends.every(([, end]) => !end.hasFailedCheck);
}

/** Judges an exit with 0 after which the swarm starts no further task. */
function finalExit(task: Task, duration: number, setting: Setting): Outcome {
  const { service } = setting;
  if (isDeclaredOneShot(service)) return 'done';

  const seemsUnhealthy = outlivedHealthCheck(task, duration) || stateSeen(task, duration, setting) === 'starting';
  if (seemsUnhealthy && !hasPassedChecks(task, setting.swarm)) return 'unhealthy';
  return isServer(service) || setting.earlierUptime(task) > duration ? 'exited' : 'done';
}

/** Judges an exit with 0 after which the swarm restarts the task. */
function restartedExit(task: Task, duration: number, setting: Setting): Outcome {
  const { service } = setting;
  const label = isLabelledOneShot(service);
  const fits = fitsPeriodicWork(task, duration, service);
  if (label && fits) return 'repeated';

  const seen = hasPassedChecks(task, setting.swarm) ? 'running' : stateSeen(task, duration, setting);
  const check = healthCheckTimes(task);
  if (seen === 'starting') return 'unhealthy';
  if (check && outlivedHealthCheck(task, duration) && !hasPassedChecks(task, setting.swarm)) {
    const pull = isRestart(task, setting) ? 0 : minute;
    const hasPassed = seen === 'running' || duration > check.latest + pull;
    return hasPassed && (hasLimit(task) || !isServer(service)) ? 'repeated' : 'unhealthy';
  }

  if (!fits) return 'exited';
  if (restartDelayOf(task) >= minute && label === undefined) return 'repeated';

  const mayHaveReachedLimit = hasLimit(task) && duration >= durations.work;
  const shouldStay = label === false || setting.earlierUptime(task) > duration;
  if (shouldStay && !mayHaveReachedLimit) return 'exited';

  // A health check in the spec replaces the one of the image, and it had no time to fail.
  const hasOwnCheck = Boolean(task.Spec.ContainerSpec?.Healthcheck?.Test?.length) && isRestart(task, setting);
  const endedByItself =
    seen === 'running' || hasOwnCheck || duration < durations.instant || endedOnTime(task, duration);
  return endedByItself ? 'repeated' : 'unclear';
}

/** True if a task's spec and duration allow that it ended in order to be restarted. */
function fitsPeriodicWork(task: Task, duration: number, service: Service): boolean {
  const delay = restartDelayOf(task);
  if (hasLimit(task)) return true;
  if (isServer(service)) return delay >= minute / 2 || duration > 5 * minute;
  return delay > defaultRestartDelay || duration >= durations.work;
}

/**
 * Returns the state in which an ended task was seen to spend its time. If nobody saw it, a later task of its slot and
 * spec speaks for it. `starting` means that the health check of its image didn't pass.
 */
function stateSeen(task: Task, duration: number, { slot, swarm }: Setting): 'running' | 'starting' | undefined {
  for (const witness of slot.slice(0, slot.indexOf(task) + 1).reverse()) {
    const seen = sightingOf(witness, swarm);
    if (!seen || !hasSpec(witness, task.Spec)) continue;

    // A real engine reports `running` for a moment when it stops a task that never became healthy.
    if (seen.running >= (witness === task ? 1_000 : lastingTime)) return 'running';
    if (seen.starting >= Math.max(lastingTime, duration / 2) && !healthCheckTimes(task)) return 'starting';
  }
  return undefined;
}
