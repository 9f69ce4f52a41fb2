// Derives a service's state from its tasks. Every tool uses this state; the diagnosis rules only explain it.
import type { Service, Task } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { hasHealthCheck, minute, restartDelayOf, taskLifetime } from '../observation/ends';
import { lastingTime } from '../observation/history/tasks';
import type { Observation } from '../observation/observation';
import { isJob, isUpdating, millisecondsSince, runsNow, stateSince, timeInState } from '../observation/observation';
import type { ServiceView, Slot } from '../observation/slots';
import { hasSpec, isLive, isUnclear, serviceViewOf } from '../observation/slots';
import type { ServiceProblem } from '../observation/swarm-problem';
import { describeStalledTasks, tasksMissing } from '../rules/tasks/tasks-missing';
import { rolledBack } from '../rules/updates/rolled-back';
import { updatePaused } from '../rules/updates/update-paused';
import { describeStalledUpdate, updateStuck } from '../rules/updates/update-stuck';
import { runTaskRules, toServiceProblem } from './run-rules';

export interface ServiceState {
  /**
   * `well`: each wanted task has run long enough, or has completed its work. `changing`: a start or an update is in
   * progress. `sick`: the first problem says why. `unknown`: the tasks or the nodes couldn't be read, or they
   * don't tell periodic work from a failure.
   */
  readonly kind: 'well' | 'changing' | 'sick' | 'unknown';
  /** The number of slots with a task that runs on a ready node. */
  readonly running: number;
  /**
   * The number of extra running tasks: old tasks beside their replacements, or tasks in slots that are no longer
   * wanted.
   */
  readonly surplus: number;
  /** The number of running tasks that belong to a crash loop. */
  readonly looping: number;
  /**
   * The number of slots whose work is done: those of a job, of a one-shot service, or of a periodic task between two
   * runs.
   */
  readonly completed: number;
  readonly wanted: number;
  /** The problems, worst first. A service that isn't sick may have warnings, such as a rollback. */
  readonly problems: readonly ServiceProblem[];
  /** In a few words, the reason why the service isn't well. */
  readonly reason?: Message;
  /** True if all tasks run, but haven't run long enough yet. */
  readonly isVerifying?: boolean;
  /** True if an update has replaced all tasks, they have outlasted their start, and the swarm only monitors them. */
  readonly isMonitored?: boolean;
  /** True if the tasks are fine, but haven't reached the caller's `minUptime` yet. */
  readonly isYoung?: boolean;
  /** The time of the latest failure. Set only if every slot has a starting or running task, which may still succeed. */
  readonly retriesSince?: number | undefined;
  /** True if the swarm has stopped trying: an update is paused, or the restart policy allows no further task. Also true if no retry can succeed. */
  readonly isFinal?: boolean;
}

export { lastingTime };

/**
 * Returns a service's state. `tasks` includes its ended tasks, and is undefined if they couldn't be read. A task
 * without a health check has to run for `minUptime` milliseconds.
 */
export function stateOf(
  service: Service,
  tasks: readonly Task[] | undefined,
  swarm: Observation,
  minUptime = 0,
): ServiceState {
  const view = serviceViewOf(service, tasks ?? [], swarm);
  const { slots, wanted } = view;
  const open = slots.filter((slot) => !isDone(slot));
  const running = slots.filter((slot) => slot.tasks.some((task) => runsNow(task, swarm))).length;
  const counts = {
    running,
    surplus: (tasks ?? []).filter((task) => runsNow(task, swarm)).length - running,
    looping: slots.filter(({ current, failures }) => failures.length > 0 && runsNow(current, swarm)).length,
    completed: slots.length - open.length,
    wanted,
  };
  // A plugin service's state is unknown, because the engine's task list omits its tasks.
  if (!tasks || service.Spec.TaskTemplate.PluginSpec)
    return { ...counts, kind: 'unknown', problems: [], reason: say("the service's tasks couldn't be read") };
  const problems = runTaskRules(view);
  const sick = (all: readonly ServiceProblem[]): ServiceState => ({
    ...counts,
    kind: 'sick',
    problems: all,
    reason: all[0]!.reason,
    retriesSince: retriesSince(open),
    isFinal:
      all[0]!.isFinal ||
      all[0]!.code === updatePaused.code ||
      open.some(({ current }) => current.DesiredState === 'shutdown'),
  });
  if (problems[0]?.level === 'failure') return sick(problems);
  if (!swarm.nodes) return { ...counts, kind: 'unknown', problems, reason: say("the list of nodes couldn't be read") };

  const waiting = open.filter(({ current }) => isJob(service) || !isLive(current) || !runsNow(current, swarm));
  const missing = Math.max(0, wanted - slots.length + waiting.length);
  const idle = idleTime(view);
  const { Delay = 0, Monitor = 0 } = service.Spec.UpdateConfig ?? {};
  const pause = (Delay + Monitor) / 1e6;
  // Outdated tasks also indicate an update, because `UpdateStatus` is absent at its very start, and after the same spec
  // is sent again (ORCH-83).
  const isOutdated = ({ current }: Slot) => !hasSpec(current, service.Spec.TaskTemplate);
  const updates =
    isUpdating(service) ||
    (!service.UpdateStatus && service.PreviousSpec && idle < minute + pause && slots.some(isOutdated));
  if (missing === 0 && !updates) {
    if (slots.length > wanted && idle < minute)
      return { ...counts, kind: 'changing', problems, reason: say('stopping tasks') };
    const verifying = { ...counts, kind: 'changing', problems, reason: say('verifying'), isVerifying: true } as const;
    if (!open.every((slot) => hasLasted(slot, view, minUptime))) return verifying;
    if (minUptime > 0 && open.some((slot) => isYoung(slot, view, minUptime))) return { ...verifying, isYoung: true };
    if (slots.some(isUnclear)) return { ...counts, kind: 'unknown', problems, reason: say('exits and restarts') };
    return { ...counts, kind: 'well', problems };
  }
  // Tasks that have a node don't stall here: the rule of `startStalled` limits their start, and a job may run for days.
  const isBusy = waiting.some(({ current }) => isLive(current) && !['new', 'pending'].includes(current.Status.State));
  if (!isBusy && idle > 10 * minute + pause) {
    // A job's failure is downgraded to a note after a day, but the job still counts as sick because it hasn't
    // completed.
    if (isJob(service) && problems[0]?.level === 'note') return sick(problems);
    const stall =
      missing > 0
        ? toServiceProblem(tasksMissing, describeStalledTasks(view, missing, waiting[0]), view)
        : toServiceProblem(updateStuck, describeStalledUpdate(view, waiting[0]), view);
    return sick([stall, ...problems]);
  }
  const warning = problems.find(({ level, code }) => level !== 'note' && code !== rolledBack.code);
  const step =
    service.UpdateStatus?.State === 'rollback_started'
      ? say('rolling back')
      : updates
        ? say('updating')
        : isJob(service) && counts.running > 0
          ? say('running')
          : say('starting');
  const hasStarted = (slot: Slot) => !isOutdated(slot) && timeInState(slot.current, swarm) >= crashAtStart;
  const isMonitored = service.UpdateStatus?.State === 'updating' && missing === 0 && !warning && open.every(hasStarted);
  return {
    ...counts,
    kind: 'changing',
    problems,
    reason: warning?.reason ?? step,
    ...(isMonitored && { isMonitored }),
  };
}

/** A program that can't start at all usually ends within so many milliseconds. */
const crashAtStart = 2_000;

/** True if a slot's task seems to have completed its work, for good or until its next periodic run. */
export function isDone({ current, lastEnd }: Slot): boolean {
  if (!lastEnd || current.Status.State === 'running') return false;
  if (lastEnd.outcome === 'done') return lastEnd.task === current;
  return lastEnd.outcome === 'repeated' || lastEnd.outcome === 'unclear';
}

const previousOf = ({ current, tasks }: Slot): Task | undefined => tasks[tasks.indexOf(current) + 1];

/** True if a slot's task repeats periodic work that has succeeded before. */
const repeatsWork = ({ lastEnd }: Slot): boolean => lastEnd?.outcome === 'repeated';

/** True if a slot's task has run long enough. After a quick crash, it has to outlive the crashed task. */
function hasLasted(slot: Slot, { service, swarm }: ServiceView, minUptime: number): boolean {
  const before = previousOf(slot);
  const age = timeInState(slot.current, swarm);
  // The swarm doesn't monitor a service's first start, so apply the update's monitor period here.
  if (!before && !service.PreviousSpec)
    return age >= Math.min(minute, (service.Spec.UpdateConfig?.Monitor || 0) / 1e6 || lastingTime);
  if (!before || age > 2 * minute || !hasSpec(before, slot.current.Spec)) return age >= lastingTime;
  if (repeatsWork(slot)) return true;
  const quick = Math.max(minute / 2, 2 * minUptime) + restartDelayOf(before);
  const hasCrashed = ['failed', 'complete'].includes(before.Status.State) && taskLifetime(before) < quick;
  return age >= Math.max(lastingTime, hasCrashed ? 1.5 * Math.min(minute, taskLifetime(before)) : 0);
}

/** True if a slot's task is younger than `minUptime`, and its uptime is the only evidence that it works. */
const isYoung = (slot: Slot, { swarm }: ServiceView, minUptime: number): boolean =>
  timeInState(slot.current, swarm) < minUptime && !hasHealthCheck(slot.current.Spec) && !repeatsWork(slot);

function retriesSince(open: readonly Slot[]): number | undefined {
  const isTrying = ({ current }: Slot) =>
    isLive(current) && ['preparing', 'starting', 'running'].includes(current.Status.State);
  const ends = open.flatMap(({ failures: [last] }) => (last ? Date.parse(stateSince(last)) : []));
  return ends.length > 0 && open.every(isTrying) ? ends.reduce((a, b) => Math.max(a, b)) : undefined;
}

/** Milliseconds since the service or one of its tasks changed. */
const idleTime = ({ service, slots, swarm }: ServiceView): number =>
  slots.reduce(
    (least, { current }) => Math.min(least, timeInState(current, swarm)),
    millisecondsSince(swarm, service.UpdatedAt),
  );

export const diagnoseService = (
  service: Service,
  tasks: readonly Task[],
  swarm: Observation,
): readonly ServiceProblem[] => stateOf(service, tasks, swarm).problems;
