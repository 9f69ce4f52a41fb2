// Watches services after a change until they have succeeded or failed, for `doctor --wait` and the editor's progress
// display.
import type { Service, Task } from '../api';
import { say } from '../formats/message';
import { isDatabase } from '../observation/data/servers';
import type { Observation } from '../observation/observation';
import { isRolledBack } from '../observation/observation';
import { peersUsedBy } from '../observation/peers';
import { isLive } from '../observation/slots';
import type { ServiceProblem } from '../observation/swarm-problem';
import { causeOf } from '../rules/codes';
import { rolledBack } from '../rules/updates/rolled-back';
import { updatePaused } from '../rules/updates/update-paused';
import type { Lifetime } from '../stack/releases/lifetime';
import { lifetimeOf, recentTime } from '../stack/releases/lifetime';
import type { ServiceState } from './state';
import { stateOf } from './state';
import { findReadyTime, readyTimeOf, startGrace, updatedEarlier } from './wait-scope';

/** The milliseconds for which the wait for a stack wants a task without a health check to run. */
export const defaultMinUptime = 30_000;

export interface WatchedService {
  readonly service: Service;
  readonly state: ServiceState;
  /** The expected lifetime of the new tasks: one-shot or permanent. Set only with `awaitsOneShots`. */
  readonly lifetime?: Lifetime | undefined;
  /**
   * The problem about an update of this deployment that has paused. With `followsPause`, `state` then reflects only the
   * tasks.
   */
  readonly pause?: ServiceProblem | undefined;
}

export interface WaitOptions {
  /**
   * The milliseconds, on the engine's clock, for which a service may be sick. By default, the limit depends on the
   * cause.
   */
  readonly sickTimeout?: number;
  /**
   * The milliseconds, on the engine's clock, for which a service may keep crashing once no other service is starting.
   */
  readonly gracePeriod?: number | undefined;
  /** The milliseconds, on the engine's clock, for which a task without a health check has to run. */
  readonly minUptime?: number;
  /** The services whose specs have run for that long in a trial. */
  readonly tried?: readonly string[] | undefined;
  /** If true, the wait continues until a rollback has completed. */
  readonly followsRollback?: boolean;
  /** If true, a paused update doesn't fail at once, but only after its tasks have shown whether it could be resumed. */
  readonly followsPause?: boolean;
  /** Says whether visitors get no answer. A paused update then fails at once, so that the user can roll back. */
  readonly isSiteDown?: (entry: WatchedService) => boolean;
  /** If true, a one-shot service counts as successful only when it has completed. */
  readonly awaitsOneShots?: boolean;
  /** The start of the deployment on the engine's clock, if the caller knows it. */
  readonly startedAt?: number | undefined;
  /** The IDs of the services that were well right before it. */
  readonly wereWell?: ReadonlySet<string> | undefined;
  readonly judge?: typeof stateOf;
}

export interface Failure extends WatchedService {
  readonly problem: ServiceProblem;
  /** The grace period that the service was given, in milliseconds. Set if it may have been waiting for a dependency. */
  readonly grace?: number | undefined;
}

export interface Verdict {
  readonly services: readonly WatchedService[];
  /** The deployment's outcome, or undefined while it is still open. */
  readonly outcome?: 'well' | 'failed';
  /** The services that have failed for sure, each with the cause. */
  readonly failures: readonly Failure[];
}

/**
 * The milliseconds for which a service may be sick before it has failed. A program may crash until a dependency is
 * ready, and a pending task may get another task's room. Other causes only have to outlast a retry.
 */
const gracePeriods = { dependency: startGrace, room: 45_000, other: 10_000 };
export const isCrash = (problem: ServiceProblem): boolean => causeOf(problem)?.isCrash ?? false;

const isPaused = ({ UpdateStatus }: Service): boolean => Boolean(UpdateStatus?.State.endsWith('paused'));
const keyOf = (service: Service): string => `${service.ID} ${service.UpdateStatus?.StartedAt} ${isPaused(service)}`;

/** Decides from successive observations whether a change has succeeded. It sends no request itself. */
export class DeploymentWatch {
  readonly #sickSince = new Map<string, number>();
  #lastProgress = 0;
  #began: number | undefined;
  /** The keys of the rollbacks and paused updates that don't count as failures of this deployment. */
  #excused = new Set<string>();

  constructor(private readonly options: WaitOptions = {}) {}

  /** Resets the sickness timers, after a period in which the swarm couldn't be read. */
  interrupt(): void {
    this.#sickSince.clear();
  }

  /** `neighbours` are the live tasks of the other stacks. Without them, any of those may still be starting. */
  evaluate(
    services: readonly Service[],
    tasks: readonly Task[],
    swarm: Observation,
    neighbours?: readonly Task[],
  ): Verdict {
    const { now } = swarm;
    if (this.#began === undefined) this.#begin(services, now);
    const byService = Map.groupBy(tasks, ({ ServiceID }) => ServiceID);
    const followed = services.map((service) => this.#follow(service, byService.get(service.ID) ?? [], swarm));
    for (const { service, state } of followed) {
      if (state.kind === 'well' || state.isYoung) {
        // Restart the grace periods, because other services may depend on the one that has just recovered.
        if (this.#sickSince.delete(service.ID)) this.#lastProgress = now;
      } else if (this.#sickSince.has(service.ID)) continue;
      else if (state.kind === 'sick') this.#sickSince.set(service.ID, now);
      else this.#lastProgress = now;
    }
    const failures = followed.flatMap((entry) => {
      // With a paused update the wait fails anyway, so nothing is worth waiting for.
      const mayWait = entry.state.kind === 'sick' && !entry.pause;
      const readyAt = mayWait ? findReadyTime(entry.service, services, byService, neighbours) : undefined;
      return this.#failureOf(entry, now, readyAt) ?? this.#repeatedCrash(entry, services, byService, swarm) ?? [];
    });
    const outcome =
      failures.length > 0 ? 'failed' : followed.every(({ state }) => state.kind === 'well') ? 'well' : undefined;
    return { services: followed, failures, outcome };
  }

  #begin(services: readonly Service[], now: number): void {
    this.#began = now;
    // A rollback that the user requested is the awaited deployment, not a failure.
    const requested = services.filter((service) => service.PreviousSpec && isRolledBack(service) && !isPaused(service));
    this.#excused = new Set([...updatedEarlier(services, now, this.options.startedAt), ...requested].map(keyOf));
  }

  #counts(service: Service): boolean {
    return !this.#excused.has(keyOf(service));
  }

  #follow(service: Service, tasks: readonly Task[], swarm: Observation): WatchedService {
    const { judge = stateOf, tried, followsPause, awaitsOneShots } = this.options;
    const minUptime = tried?.includes(service.Spec.Name) ? 0 : this.options.minUptime;
    let state = judge(service, tasks, swarm, minUptime);
    const paused = state.problems.find(({ code }) => code === updatePaused.code);
    const pause = this.#counts(service) ? paused : undefined;
    if (paused && (followsPause || !pause)) {
      const own = judge({ ...service, UpdateStatus: undefined, PreviousSpec: undefined }, tasks, swarm, minUptime);
      state = pause ? own : { ...own, problems: [...own.problems, paused] };
    }
    if (!awaitsOneShots) return { service, state, pause };
    // A task that started long before the wait doesn't belong to the awaited deployment.
    const recent = tasks.filter((task) => Date.parse(task.CreatedAt) > this.#began! - recentTime);
    const live = recent.find(isLive);
    const task = live ?? recent[0];
    const lifetime = task ? lifetimeOf(service, task, tasks, swarm) : undefined;
    if (live && lifetime?.runsOnce && state.running > 0 && (state.kind === 'well' || state.isYoung))
      state = { ...state, kind: 'changing', isYoung: false, reason: say("the one-shot task hasn't completed yet") };
    return { service, state, pause, lifetime };
  }

  /** `readyAt` is the time by which the service's possible dependencies are ready. It is undefined if it has none. */
  #failureOf(entry: WatchedService, now: number, readyAt: number | undefined): Failure | undefined {
    const { service, state, pause } = entry;
    const { followsPause, followsRollback, isSiteDown } = this.options;
    if (pause && (!followsPause || state.kind === 'well' || isRolledBack(service) || isSiteDown?.(entry)))
      return { ...entry, problem: pause };
    const rollback = state.problems.find(({ code }) => code === rolledBack.code);
    if (rollback && !followsRollback && this.#counts(service)) return { ...entry, problem: rollback };
    const [cause] = state.problems;
    if (state.kind !== 'sick' || !cause) return undefined;
    const problem = pause ?? cause;
    if (state.isFinal) return { ...entry, problem };
    const sickSince = this.#sickSince.get(service.ID)!;
    const start = Math.max(sickSince, this.#lastProgress);
    const shared = this.#sharedGrace(cause, readyAt === undefined ? undefined : readyAt - start);
    const deadline = shared === undefined ? sickSince + gracePeriods.other : start + shared;
    // A starting or running task may still succeed, unless another task has failed since the deadline.
    if ((state.retriesSince ?? now) < deadline) return undefined;
    return { ...entry, problem, grace: isCrash(cause) ? (shared ?? gracePeriods.other) : undefined };
  }

  /** The second crash decides if the service was well before, unless the deployment has restarted what it may need. */
  #repeatedCrash(
    entry: WatchedService,
    services: readonly Service[],
    tasks: ReadonlyMap<string | undefined, readonly Task[]>,
    swarm: Observation,
  ): Failure | undefined {
    const { service, state } = entry;
    const { wereWell, gracePeriod, startedAt = 0 } = this.options;
    const [problem] = state.problems;
    if (!problem || !isCrash(problem) || gracePeriod !== undefined || !wereWell?.has(service.ID)) return undefined;

    const listSince = ({ ID }: Service, time: number) =>
      (tasks.get(ID) ?? []).filter(({ CreatedAt }) => Date.parse(CreatedAt) >= time);
    const named = peersUsedBy(service, undefined, swarm);
    const needed = services.filter(
      (other) =>
        other !== service && (named.includes(other) || isDatabase(other.Spec.TaskTemplate.ContainerSpec ?? {})),
    );
    const readyAt = Math.max(startedAt, ...needed.flatMap((other) => listSince(other, startedAt)).map(readyTimeOf));

    const crashed = listSince(service, readyAt).filter(({ Status }) => Status.State === 'failed');
    const isAgain = Map.groupBy(crashed, ({ Slot, NodeID }) => Slot ?? NodeID).size < crashed.length;
    return isAgain ? { ...entry, problem: entry.pause ?? problem } : undefined;
  }

  /**
   * Returns the grace period that a sick service gets after the other services have started, or undefined if waiting
   * for them can't help. `untilReady` is the time that they may still need.
   */
  #sharedGrace(cause: ServiceProblem, untilReady: number | undefined): number | undefined {
    const { sickTimeout, gracePeriod } = this.options;
    if (sickTimeout !== undefined) return sickTimeout;
    if (isCrash(cause) && gracePeriod !== undefined) return gracePeriod;
    if (untilReady === undefined) return undefined;
    if (isCrash(cause)) return Math.min(gracePeriods.dependency, Math.max(0, untilReady) + gracePeriods.other);
    return cause.needsRoom ? gracePeriods.room : undefined;
  }
}

/**
 * Decides an open verdict at the timeout: a paused update fails, and tasks that only haven't reached `minUptime` pass.
 */
export function atTimeout(verdict: Verdict): Verdict {
  const { services } = verdict;
  const failures = services.flatMap((entry) => (entry.pause ? { ...entry, problem: entry.pause } : []));
  if (failures.length > 0) return { services, failures, outcome: 'failed' };
  return services.every(({ state }) => state.kind === 'well' || state.isYoung)
    ? { ...verdict, outcome: 'well' }
    : verdict;
}
