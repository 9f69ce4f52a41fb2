// The one reading of a service's tasks. The state of a service, the fixes, the wait and the copies of a swarm all use it.
import type { Service, Task } from '../../api';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { hasHealthCheck, minute, restartDelayOf, restartsAfterSuccess, taskLifetime } from '../ends';
import type { Observation } from '../observation';
import { isGlobal, isJob, millisecondsSince, stateSince, timeInState } from '../observation';
import type { Run, Setting } from './outcome';
import { durationOf, hasFailed, readRun } from './outcome';
import { endedAsInRestart, isInterrupted, isLostInReboot } from './reboots';
import { hasSpec, isLive, lastingTime, newestFirst, sightingOf, withEndBefore } from './tasks';

export type { FailedOutcome, Outcome, Run } from './outcome';
export { hasFailed } from './outcome';

/** The tasks of one replica, or those of a global service on one node. */
export interface Slot {
  /** The newest task that is meant to run, or else the newest task. */
  readonly current: Task;
  /** The slot's tasks, newest first. */
  readonly tasks: readonly Task[];
  /** The run of `current` if it has ended, or else that of the task before it, if both have the same spec. */
  readonly lastEnd: Run | undefined;
  /** The ended tasks that show that the slot is failing now, newest first. Old failures are excluded. */
  readonly failures: readonly Task[];
}

/** Summarizes the history of several tasks, such as those of one spec. */
export interface TrackRecord {
  /**
   * `ran`: a task has lasted or done its work, and none has failed. `recovered`: each failure is over. `failed`: one
   * isn't. `never ran`: no task has got that far. `unknown`: the swarm lists no such task, or their ends are unclear.
   */
  readonly kind: 'ran' | 'never ran' | 'failed' | 'recovered' | 'unknown';
  /** The runs that have lasted or done their work. */
  readonly proofs: readonly Run[];
  /** The failures that aren't over. A failure is over when a task of its slot has lasted since. */
  readonly failures: readonly Run[];
}

/** A task that has run for this many milliseconds has lasted, however it ended. */
const longRun = 10 * minute;

/** Reads what a service's tasks have done. `tasks` includes the ended ones. */
export const historyOf = (service: Service, tasks: readonly Task[], swarm: Observation): History =>
  new History(service, tasks, swarm);

export type { History };

/** Reads each task only when a caller asks about it, because most services have no task that matters. */
class History {
  /** The slots, including those that the service no longer wants. A job has only those of its latest iteration. */
  readonly slots: readonly Slot[];
  readonly #bySlot = new Map<unknown, readonly Task[]>();
  readonly #runs = new Map<string, Run>();
  #versions: Version[] | undefined;

  constructor(
    private readonly service: Service,
    tasks: readonly Task[],
    private readonly swarm: Observation,
  ) {
    const kept = tasks.filter((task) => task.DesiredState !== 'remove');
    for (const [key, listed] of Map.groupBy(kept, (task) => this.#slotKey(task))) {
      listed.sort(newestFirst);
      this.#bySlot.set(
        key,
        listed.map((task, index) => withEndBefore(listed[index - 1], task)),
      );
    }

    const iteration = service.JobStatus?.JobIteration?.Index ?? 0;
    this.slots = [...this.#bySlot.values()].flatMap((all) => {
      const own = all.filter((task) => (task.JobIteration?.Index ?? 0) === iteration);
      const current = own.find(isLive) ?? own[0];
      if (!current) return [];

      const last = isLive(current) ? own[own.indexOf(current) + 1] : current;
      const lastEnd = last && hasSpec(last, current.Spec) ? this.runOf(last) : undefined;
      return { current, tasks: own, lastEnd, failures: this.#presentFailures(current, own) };
    });
  }

  /** The tasks of all slots. */
  get tasks(): Task[] {
    return [...this.#bySlot.values()].flat();
  }

  /** Returns what one task has done. */
  runOf(task: Task): Run {
    let run = this.#runs.get(task.ID);
    if (!run) {
      const setting = this.#settingOf(task);
      run = readRun(setting.slot.find(({ ID }) => ID === task.ID) ?? task, setting);
      this.#runs.set(task.ID, run);
    }
    return run;
  }

  /** Returns what some of the tasks have done. */
  recordOf(tasks: readonly Task[]): TrackRecord {
    const runs = tasks.map((task) => this.runOf(task));
    const slots = [...Map.groupBy(runs, ({ task }) => this.#slotKey(task)).values()].map((own) => this.#weigh(own));
    const proofs = slots.flatMap((slot) => slot.proofs);
    const failures = slots.flatMap((slot) => slot.failures);

    if (failures.length > 0) return { kind: 'failed', proofs, failures };
    if (proofs.length > 0) return { kind: runs.some(hasFailed) ? 'recovered' : 'ran', proofs, failures };

    const isUnknown = runs.length === 0 || runs.some(({ outcome }) => outcome === 'unclear');
    return { kind: isUnknown ? 'unknown' : 'never ran', proofs, failures };
  }

  /**
   * Returns the longest run, in milliseconds, of the versions before a task's own that never ended by themselves.
   * Returns 0 if none of them lasted.
   */
  earlierUptime(task: Task): number {
    this.#versions ??= this.#readVersions();
    const earlier = this.#versions.filter(
      ({ first, hasCompleted }) => !hasCompleted && newestFirst(task, first) < 0 && !hasSpec(task, first.Spec),
    );
    const uptime = Math.max(0, ...earlier.map((version) => version.uptime));
    return uptime < lastingTime ? 0 : uptime;
  }

  #slotKey(task: Task): unknown {
    return isGlobal(this.service) ? task.NodeID : (task.Slot ?? 0);
  }

  #settingOf(task: Task): Setting {
    const { service, swarm } = this;
    const slot = this.#bySlot.get(this.#slotKey(task)) ?? [task];
    return { service, swarm, slot, earlierUptime: (later) => this.earlierUptime(later) };
  }

  #readVersions(): Version[] {
    const versions: Version[] = [];
    for (const task of this.tasks.sort(newestFirst).reverse()) {
      let version = versions.findLast(({ first }) => hasSpec(task, first.Spec));
      if (!version) {
        version = { first: task, uptime: 0, hasCompleted: false };
        versions.push(version);
      }

      const { State } = task.Status;
      if (State === 'complete' && !isInterrupted(task, this.swarm)) version.hasCompleted = true;
      if (State === 'running' || State === 'shutdown')
        version.uptime = Math.max(version.uptime, durationOf(task, this.#settingOf(task)));
    }
    return versions;
  }

  /** Finds the proofs among the runs of one slot, and the failures that no proof has followed. */
  #weigh(runs: readonly Run[]): Omit<TrackRecord, 'kind'> {
    const { service, swarm } = this;
    const early = runs.filter((run) => (hasFailed(run) || run.outcome === 'unclear') && run.duration < longRun);

    // A task in a crash loop runs briefly too, so it has to outlive the others. A node may restart twice by chance.
    const mayBeRestarts = early.length <= 2 && !service.UpdateStatus?.State.endsWith('paused');
    const crashes = early.filter(({ task }) => !(mayBeRestarts && endedAsInRestart(task)));
    const needed = crashes.reduce((most, { duration }) => Math.max(most, 1.5 * duration), lastingTime);

    const proofs = runs.filter((run) => {
      if (run.outcome === 'done' || run.outcome === 'repeated') return true;
      const seen = sightingOf(run.task, swarm);
      const neverRan = seen?.running === 0 && seen.starting >= run.duration / 2;
      return !neverRan && !early.includes(run) && run.duration >= needed;
    });

    const endOf = ({ task, outcome }: Run) => (outcome === 'running' ? swarm.now : Date.parse(stateSince(task)));
    const lastProof = proofs.reduce((latest, run) => Math.max(latest, endOf(run)), 0);
    return { proofs, failures: early.filter((run) => hasFailed(run) && endOf(run) > lastProof) };
  }

  /** Returns the failures of one spec with which a slot's history ends, newest first. */
  #latestFailures(current: Task, tasks: readonly Task[]): Task[] {
    const mayComplete = isJob(this.service) || !restartsAfterSuccess(current);
    const ends: Task[] = [];
    for (const task of tasks.slice(tasks.indexOf(current) + (isLive(current) ? 1 : 0))) {
      const run = this.runOf(task);

      // An eviction that comes soon after a task's start doesn't end a series of failures.
      const successor = tasks[tasks.indexOf(task) - 1];
      const isEvicted = ['stopped', 'running', 'waiting'].includes(run.outcome);
      if (isEvicted && successor && Date.parse(successor.CreatedAt) - Date.parse(task.CreatedAt) < minute / 2) continue;

      const isFinal = task.Status.State === 'complete' && mayComplete;
      if (!hasFailed(run) || isFinal || !sameSpec(task.Spec, current.Spec)) break;
      ends.push(task);
    }
    return ends;
  }

  #presentFailures(current: Task, tasks: readonly Task[]): Task[] {
    const { swarm } = this;
    if (current.Status.State === 'pending' && current.Status.Err) return [];

    const ends = this.#latestFailures(current, tasks);
    const recent = ends.filter((task) => timeInState(task, swarm) < 60 * minute);
    if (current.Status.State !== 'running') return recent.length > 0 ? recent : ends.slice(0, 1);

    const crashes = recent.filter((task) => task.Status.State !== 'rejected');
    const [last, before] = crashes;
    if (!last || !before || (crashes.length === 2 && !areCrashLoop(last, before))) return [];

    // A task that has passed its health check needs only to outlive the crashed ones, which may never have passed it.
    const longest = Math.max(this.runOf(last).duration, this.runOf(before).duration);
    const uptime = millisecondsSince(swarm, current.CreatedAt) - restartDelayOf(current);
    if (hasHealthCheck(current.Spec) && uptime > 1.5 * longest) return [];

    const proof = Math.max(10_000, 1.5 * taskLifetime(last), 1.5 * taskLifetime(before));
    return timeInState(current, swarm) < proof ? crashes : [];
  }
}

/** A summary of the tasks of one spec. */
interface Version {
  readonly first: Task;
  /** The longest run of a task that still runs, or that the swarm has stopped. */
  uptime: number;
  hasCompleted: boolean;
}

const ownExit = /exit \((?!255|137)/;

/** True if two crashes are a loop already. Kills and reboots may happen twice by chance. */
function areCrashLoop(last: Task, before: Task): boolean {
  if ([last, before].every((task) => isLostInReboot(task) && endedAsInRestart(task))) return false;

  const error = last.Status.Err ?? '';
  const isOwn = ownExit.test(error) || last.Spec.Resources?.Limits?.MemoryBytes || error.includes('unhealthy');
  const longest = (isOwn && error === before.Status.Err ? 30 : 2) * minute;
  return taskLifetime(last) < longest && taskLifetime(before) < longest;
}
