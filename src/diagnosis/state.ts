// Judges a service by the evidence of its tasks. Every tool uses this judgement; the rules only explain it.
import type { Service, Task } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { causeOf } from './causes';
import { isStoppedServer, lifeOf, mayHavePulled, minute, repeatsOnPurpose, restartDelayOf, restarts } from './ends';
import type { ServiceFinding } from './finding';
import { verbatim } from './finding';
import type { Observation } from './observation';
import { isJob, isUpdating, runsNow, since } from './observation';
import { findingOf, findingsOf } from './service-rules';
import type { ServiceView, Slot, Symptom } from './slots';
import { hasSpec, isLive, viewOf } from './slots';

export interface ServiceState {
  /**
   * `well`: each wanted task runs and has lasted, or has completed its work. `changing`: a start or an update makes
   * progress. `sick`: the first finding says why. `unknown`: the tasks or the nodes couldn't be read.
   */
  readonly kind: 'well' | 'changing' | 'sick' | 'unknown';
  /** The number of slots with a task that runs on a ready node. */
  readonly running: number;
  /** The number of slots whose work is done: of a job, a one-shot service, or periodic work between two runs. */
  readonly completed: number;
  readonly wanted: number;
  /** The findings, worst first. A service that isn't sick may have warnings, such as a rollback. */
  readonly findings: readonly ServiceFinding[];
  /** In a few words, the reason why the service isn't well. */
  readonly reason?: Message;
  /** True if all tasks run, but haven't run long enough yet. */
  readonly isVerifying?: boolean;
  /** True if the swarm has stopped trying: an update is paused, or the restart policy allows no further task. */
  readonly isFinal?: boolean;
}

/** The milliseconds that a task has to run before it counts. The docker command waits equally long (API-110). */
export const lastingTime = 5_000;

/** Judges a service. `tasks` includes its ended tasks, and is undefined if they couldn't be read. */
export function stateOf(service: Service, tasks: readonly Task[] | undefined, swarm: Observation): ServiceState {
  const view = viewOf(service, tasks ?? [], swarm);
  const { slots, wanted } = view;
  const counts = {
    running: slots.filter((slot) => slot.tasks.some((task) => runsNow(task, swarm))).length,
    completed: slots.filter((slot) => isDone(slot, service)).length,
    wanted,
  };
  // The engine's task list omits plugin tasks.
  if (!tasks || service.Spec.TaskTemplate.PluginSpec)
    return { ...counts, kind: 'unknown', findings: [], reason: say("its tasks couldn't be read") };
  const findings = findingsOf(view);
  const sick = (all: readonly ServiceFinding[]): ServiceState => ({
    ...counts,
    kind: 'sick',
    findings: all,
    reason: all[0]!.reason,
    isFinal:
      all[0]!.code === 'update-paused' ||
      slots.some((slot) => !isLive(slot.current) && slot.current.DesiredState === 'shutdown' && !isDone(slot, service)),
  });
  if (findings[0]?.severity === 'error') return sick(findings);
  if (!swarm.nodes) return { ...counts, kind: 'unknown', findings, reason: say("the nodes couldn't be read") };

  const open = slots.filter((slot) => !isDone(slot, service));
  const waiting = open.filter(({ current }) => isJob(service) || !isLive(current) || !runsNow(current, swarm));
  const missing = Math.max(0, wanted - slots.length + waiting.length);
  const idle = idleTime(view);
  const { Delay = 0, Monitor = 0 } = service.Spec.UpdateConfig ?? {};
  const pause = (Delay + Monitor) / 1e6;
  // An update has no status in its first moment, nor after the same spec was sent again (ORCH-83).
  const isOutdated = ({ current }: Slot) => !hasSpec(current, service.Spec.TaskTemplate);
  const updates =
    isUpdating(service) ||
    (!service.UpdateStatus && service.PreviousSpec && idle < minute + pause && slots.some(isOutdated));
  if (missing === 0 && !updates) {
    if (slots.length > wanted && idle < minute)
      return { ...counts, kind: 'changing', findings, reason: say('stopping tasks') };
    if (open.every((slot) => hasLasted(slot, view))) return { ...counts, kind: 'well', findings };
    return { ...counts, kind: 'changing', findings, reason: say('verifying'), isVerifying: true };
  }
  // The rule `slowStart` limits tasks that a node is working on. A job may run for days.
  const isBusy = waiting.some(({ current }) => isLive(current) && !['new', 'pending'].includes(current.Status.State));
  if (!isBusy && idle > 10 * minute + pause) {
    // The failure of a job becomes a note after a day, but the job hasn't completed.
    if (isJob(service) && findings[0]?.severity === 'note') return sick(findings);
    return sick([findingOf(service, stalled(view, missing, waiting[0])), ...findings]);
  }
  const warning = findings.find(({ severity, code }) => severity === 'warning' && code !== 'rolled-back');
  const step =
    service.UpdateStatus?.State === 'rollback_started'
      ? say('rolling back')
      : updates
        ? say('updating')
        : isJob(service) && counts.running > 0
          ? say('running')
          : say('starting');
  return { ...counts, kind: 'changing', findings, reason: warning?.reason ?? step };
}

/** True if a slot's work is done, finally or until its next run. */
export function isDone({ current, tasks }: Slot, service: Service): boolean {
  if (current.Status.State === 'complete' && (isJob(service) || !restarts(current)))
    return !isStoppedServer(service, current);
  if (isJob(service) || current.Status.State === 'running') return false;
  const last = tasks[isLive(current) ? tasks.indexOf(current) + 1 : 0];
  if (!last || !hasSpec(last, current.Spec)) return false;
  return repeatsOnPurpose(service, last, current) && !mayHavePulled(service, last, tasks);
}

/** True if a slot's task has run long enough. After a quick crash, it has to outlive the crashed task. */
function hasLasted({ current, tasks }: Slot, { service, swarm }: ServiceView): boolean {
  const before = tasks[tasks.indexOf(current) + 1];
  const age = since(swarm, current.Status.Timestamp);
  // No update monitors a service's first start, so its monitor period applies here.
  if (!before && !service.PreviousSpec)
    return age >= Math.min(minute, (service.Spec.UpdateConfig?.Monitor || 0) / 1e6 || lastingTime);
  if (!before || age > 2 * minute || !hasSpec(before, current.Spec)) return age >= lastingTime;
  if (repeatsOnPurpose(service, before, current) && !mayHavePulled(service, before, tasks)) return true;
  const hasCrashed =
    ['failed', 'complete'].includes(before.Status.State) && lifeOf(before) < minute / 2 + restartDelayOf(before);
  return age >= Math.max(lastingTime, hasCrashed ? 1.5 * Math.min(minute, lifeOf(before)) : 0);
}

/** Milliseconds since the service or one of its tasks changed. */
const idleTime = ({ service, slots, swarm }: ServiceView): number =>
  slots.reduce(
    (least, { current }) => Math.min(least, since(swarm, current.Status.Timestamp)),
    since(swarm, service.UpdatedAt),
  );

/** Describes what a service lacks when no rule knows the cause. */
function stalled({ name, wanted }: ServiceView, missing: number, slot: Slot | undefined): Symptom {
  const { State, Err, Message } = slot?.current.Status ?? {};
  return {
    severity: 'error',
    evidence: State ? [verbatim(`${State}: ${Err || Message}`)] : [],
    ...causeOf('update-stuck', name),
    reason: say('update stuck'),
    ...(missing > 0 && {
      code: 'tasks-missing',
      reason: say('tasks missing'),
      message: say('{0} lacks {1} of {2} tasks, and makes no progress.', name, missing, wanted),
    }),
  };
}

export const diagnoseService = (
  service: Service,
  tasks: readonly Task[],
  swarm: Observation,
): readonly ServiceFinding[] => stateOf(service, tasks, swarm).findings;
