// Follows services after a change until the outcome is sure, for `doctor --wait` and the editor's progress.
import type { Service, Task } from '../api';
import { groupBy } from '../formats/collections';
import { say } from '../formats/message';
import { minute } from './ends';
import type { ServiceFinding } from './finding';
import type { Observation } from './observation';
import { isRolledBack } from './observation';
import { isLive } from './slots';
import type { ServiceState } from './state';
import { stateOf } from './state';
import type { Lifetime } from './wait-scope';
import { joinsForeignNetwork, lifetimeOf, updatedEarlier } from './wait-scope';

export interface WatchedService {
  readonly service: Service;
  readonly state: ServiceState;
  /** True if the service has a live task of this deployment. Set only with `awaitsOneShots` or `followsPause`. */
  readonly hasNewTask?: boolean;
  /** Whether the new tasks run once. Set only with `awaitsOneShots`. */
  readonly lifetime?: Lifetime | undefined;
  /** The finding of an update that this deployment has paused. With `followsPause`, `state` then judges only the tasks. */
  readonly pause?: ServiceFinding | undefined;
}

export interface WaitOptions {
  /** The engine milliseconds for which a service may be sick. By default, the limit depends on the cause. */
  readonly sickTimeout?: number;
  /** The engine milliseconds for which a service may crash, once no other service is starting. */
  readonly gracePeriod?: number | undefined;
  /** The engine milliseconds for which a task without a health check has to run. */
  readonly minUptime?: number;
  /** If true, a rollback isn't an outcome until it has completed. */
  readonly followsRollback?: boolean;
  /** If true, a paused update fails only when its tasks show whether it can continue. */
  readonly followsPause?: boolean;
  /** If true, a one-shot service counts only when it has completed. */
  readonly awaitsOneShots?: boolean;
  readonly judge?: typeof stateOf;
}

export interface Failure extends WatchedService {
  readonly finding: ServiceFinding;
  /** The milliseconds that the service had to recover, if it may have waited for a dependency. */
  readonly grace?: number | undefined;
}

export interface Verdict {
  readonly services: readonly WatchedService[];
  /** Undefined while the outcome is open. */
  readonly outcome?: 'well' | 'failed';
  /** The services that have failed for sure, each with the cause. */
  readonly failures: readonly Failure[];
}

/**
 * The milliseconds for which a service may be sick before it has failed. A program may crash until a dependency is
 * ready, and a pending task may get another task's room. Other causes only have to outlast a retry.
 */
const gracePeriods = { dependency: 2 * minute, room: 45_000, other: 10_000 };
const isCrash = ({ code }: ServiceFinding): boolean =>
  ['crash-loop', 'task-failed', 'exit-loop', 'unhealthy'].includes(code);

const isPaused = ({ UpdateStatus }: Service): boolean => Boolean(UpdateStatus?.State.endsWith('paused'));
const keyOf = (service: Service): string => `${service.ID} ${service.UpdateStatus?.StartedAt} ${isPaused(service)}`;

/** Decides from successive observations whether a change has succeeded. It sends no request itself. */
export class DeploymentWatch {
  readonly #sickSince = new Map<string, number>();
  #lastProgress = 0;
  #began: number | undefined;
  /** The keys of the rollbacks and pauses that aren't failures of this deployment. */
  #excused = new Set<string>();

  constructor(private readonly options: WaitOptions = {}) {}

  /** Resets the sickness timers, after a period in which the swarm couldn't be read. */
  interrupt(): void {
    this.#sickSince.clear();
  }

  evaluate(services: readonly Service[], tasks: readonly Task[], swarm: Observation): Verdict {
    const { now } = swarm;
    if (this.#began === undefined) this.#begin(services, now);
    const byService = groupBy(tasks, ({ ServiceID }) => ServiceID);
    const followed = services.map((service) => this.#follow(service, byService.get(service.ID) ?? [], swarm));
    for (const { service, state } of followed) {
      if (state.kind === 'well' || state.isYoung) {
        // A service that has recovered may be the dependency of another.
        if (this.#sickSince.delete(service.ID)) this.#lastProgress = now;
      } else if (this.#sickSince.has(service.ID)) continue;
      else if (state.kind === 'sick') this.#sickSince.set(service.ID, now);
      else this.#lastProgress = now;
    }
    const restarted = followed.filter(({ hasNewTask }) => hasNewTask).length;
    const failures = followed.flatMap((entry) => {
      // The status is 1 after a pause anyway, so only a dependency that has restarted is worth the wait.
      const hasOthers = entry.pause ? restarted > Number(entry.hasNewTask) : services.length > 1;
      const own = entry.state.kind === 'sick' ? (byService.get(entry.service.ID) ?? []) : [];
      return (
        this.#failureOf(entry, now, hasOthers || own.some((task) => joinsForeignNetwork(entry.service, task))) ?? []
      );
    });
    const outcome =
      failures.length > 0 ? 'failed' : followed.every(({ state }) => state.kind === 'well') ? 'well' : undefined;
    return { services: followed, failures, outcome };
  }

  #begin(services: readonly Service[], now: number): void {
    this.#began = now;
    // A rollback that the user has requested is the deployment.
    const requested = services.filter((service) => service.PreviousSpec && isRolledBack(service) && !isPaused(service));
    this.#excused = new Set([...updatedEarlier(services, now), ...requested].map(keyOf));
  }

  #counts(service: Service): boolean {
    return !this.#excused.has(keyOf(service));
  }

  #follow(service: Service, tasks: readonly Task[], swarm: Observation): WatchedService {
    const { judge = stateOf, minUptime, followsPause, awaitsOneShots } = this.options;
    let state = judge(service, tasks, swarm, minUptime);
    const paused = state.findings.find(({ code }) => code === 'update-paused');
    const pause = this.#counts(service) ? paused : undefined;
    if (paused && (followsPause || !pause)) {
      const own = judge({ ...service, UpdateStatus: undefined, PreviousSpec: undefined }, tasks, swarm, minUptime);
      state = pause ? own : { ...own, findings: [...own.findings, { ...paused, severity: 'warning' }] };
    }
    if (!followsPause && !awaitsOneShots) return { service, state, pause };
    // A task that started long before the wait belongs to no deployment.
    const task = tasks.find((task) => isLive(task) && Date.parse(task.CreatedAt) > this.#began! - 5 * minute);
    const lifetime = task && awaitsOneShots ? lifetimeOf(service, task, tasks) : undefined;
    if (lifetime?.runsOnce && state.running > 0 && (state.kind === 'well' || state.isYoung))
      state = { ...state, kind: 'changing', isYoung: false, reason: say("runs once, and hasn't completed") };
    return { service, state, pause, lifetime, hasNewTask: task !== undefined };
  }

  #failureOf(entry: WatchedService, now: number, mayDepend: boolean): Failure | undefined {
    const { service, state, pause } = entry;
    const { followsPause, followsRollback } = this.options;
    if (pause && (!followsPause || state.kind === 'well' || isRolledBack(service))) return { ...entry, finding: pause };
    const rollback = state.findings.find(({ code }) => code === 'rolled-back');
    if (rollback && !followsRollback && this.#counts(service)) return { ...entry, finding: rollback };
    const [cause] = state.findings;
    if (state.kind !== 'sick' || !cause) return undefined;
    const finding = pause ?? cause;
    if (state.isFinal) return { ...entry, finding };
    const shared = this.#sharedGrace(cause, mayDepend);
    const sickSince = this.#sickSince.get(service.ID)!;
    const deadline =
      shared === undefined ? sickSince + gracePeriods.other : Math.max(sickSince, this.#lastProgress) + shared;
    // A task that is starting or running may still last, unless another one has failed since the deadline.
    if ((state.retriesSince ?? now) < deadline) return undefined;
    return { ...entry, finding, grace: isCrash(cause) ? (shared ?? gracePeriods.other) : undefined };
  }

  /** Returns the time that a sick service gets once the others have started, or undefined if they can't help it. */
  #sharedGrace(cause: ServiceFinding, mayDepend: boolean): number | undefined {
    const { sickTimeout, gracePeriod } = this.options;
    if (sickTimeout !== undefined) return sickTimeout;
    if (isCrash(cause)) return gracePeriod ?? (mayDepend ? gracePeriods.dependency : undefined);
    return cause.needsRoom && mayDepend ? gracePeriods.room : undefined;
  }
}

/** Decides an open verdict when the time is up. A pause has failed, and tasks that lack only `minUptime` suffice. */
export function atTimeout(verdict: Verdict): Verdict {
  const { services } = verdict;
  const failures = services.flatMap((entry) => (entry.pause ? { ...entry, finding: entry.pause } : []));
  if (failures.length > 0) return { services, failures, outcome: 'failed' };
  return services.every(({ state }) => state.kind === 'well' || state.isYoung)
    ? { ...verdict, outcome: 'well' }
    : verdict;
}
