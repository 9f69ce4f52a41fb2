// Follows services after a change until the outcome is sure, for `doctor --wait` and the editor's progress.
import type { Service, Task } from '../api';
import { groupBy } from '../formats/collections';
import { say } from '../formats/message';
import { healthCheckTimes, minute, publishesPorts, restarts } from './ends';
import type { ServiceFinding } from './finding';
import type { Observation } from './observation';
import { isJob, since } from './observation';
import { isLive } from './slots';
import type { ServiceState } from './state';
import { stateOf } from './state';

export interface WatchedService {
  readonly service: Service;
  readonly state: ServiceState;
}

export interface WaitOptions {
  /** The engine milliseconds for which a service may be sick. By default, the limit depends on the cause. */
  readonly sickTimeout?: number;
  /** If true, a rollback isn't an outcome until it has completed. */
  readonly followsRollback?: boolean;
  /** If true, a one-shot service counts only when it has completed. */
  readonly awaitsOneShots?: boolean;
  readonly judge?: typeof stateOf;
}

export interface Verdict {
  readonly services: readonly WatchedService[];
  /** Undefined while the outcome is open. */
  readonly outcome?: 'well' | 'failed';
  /** The services that have failed for sure, each with the cause. */
  readonly failures: readonly (WatchedService & { readonly finding: ServiceFinding })[];
}

/**
 * The milliseconds for which a service may be sick before it has failed. A program may crash until a dependency is
 * ready, and a pending task may get another task's room. Other causes only have to outlast a retry.
 */
const gracePeriods = { dependent: 45_000, other: 10_000 };
const dependentCodes: readonly string[] = ['crash-loop', 'task-failed', 'exit-loop', 'unhealthy'];

/** Decides from successive observations whether a change has succeeded. It sends no request itself. */
export class DeploymentWatch {
  readonly #sickSince = new Map<string, number>();
  #lastProgress = 0;
  #began: number | undefined;

  constructor(private readonly options: WaitOptions = {}) {}

  /** Resets the sickness timers, after a period in which the swarm couldn't be read. */
  interrupt(): void {
    this.#sickSince.clear();
  }

  evaluate(services: readonly Service[], tasks: readonly Task[], swarm: Observation): Verdict {
    const { now } = swarm;
    this.#began ??= now;
    const byService = groupBy(tasks, ({ ServiceID }) => ServiceID);
    const followed = services.map((service) => ({
      service,
      state: this.#judge(service, byService.get(service.ID) ?? [], swarm),
    }));
    for (const { service, state } of followed) {
      if (state.kind === 'well') this.#sickSince.delete(service.ID);
      else if (this.#sickSince.has(service.ID)) continue;
      else if (state.kind === 'sick') this.#sickSince.set(service.ID, now);
      else this.#lastProgress = now;
    }
    const failures = followed.flatMap((entry) => {
      const finding = this.#sureFailure(entry, now, services.length > 1);
      return finding ? [{ ...entry, finding }] : [];
    });
    const outcome =
      failures.length > 0 ? 'failed' : followed.every(({ state }) => state.kind === 'well') ? 'well' : undefined;
    return { services: followed, failures, outcome };
  }

  #judge(service: Service, tasks: readonly Task[], swarm: Observation): ServiceState {
    const state = (this.options.judge ?? stateOf)(service, tasks, swarm);
    if (!this.options.awaitsOneShots || state.kind !== 'well' || state.running === 0) return state;
    // A task that started long before the wait belongs to no deployment.
    const isNew = (task: Task) => isLive(task) && since(swarm, task.CreatedAt) < swarm.now - this.#began! + 5 * minute;
    const runsOnce = tasks.some((task) => isNew(task) && isOneShot(service, task, tasks));
    return runsOnce ? { ...state, kind: 'changing', reason: say("runs once, and hasn't completed") } : state;
  }

  #sureFailure({ service, state }: WatchedService, now: number, hasOthers: boolean): ServiceFinding | undefined {
    const { findings, kind } = state;
    const paused = findings.find(({ code }) => code === 'update-paused');
    const rollback = this.options.followsRollback ? undefined : findings.find(({ code }) => code === 'rolled-back');
    if (paused ?? rollback) return paused ?? rollback;
    const [finding] = findings;
    if (kind !== 'sick' || !finding) return undefined;
    if (state.isFinal) return finding;
    const sickSince = this.#sickSince.get(service.ID)!;
    const calmSince = Math.max(sickSince, this.#lastProgress);
    // The task that is running now may still last.
    if (state.running >= state.wanted && dependentCodes.includes(finding.code)) return undefined;
    if (this.options.sickTimeout !== undefined)
      return now - calmSince >= this.options.sickTimeout ? finding : undefined;
    const isDependent = hasOthers && (dependentCodes.includes(finding.code) || finding.needsRoom);
    return (isDependent ? now - calmSince >= gracePeriods.dependent : now - sickSince >= gracePeriods.other)
      ? finding
      : undefined;
  }
}

/**
 * True if a service runs once. Servers often use the restart condition `on-failure` too, so that condition needs a
 * further sign.
 */
function isOneShot(service: Service, task: Task, tasks: readonly Task[]): boolean {
  if (isJob(service) || restarts(task) || publishesPorts(service) || healthCheckTimes(task)) return false;
  return (
    task.Spec.RestartPolicy?.Condition === 'none' ||
    tasks.some(({ Status }) => Status.State === 'complete') ||
    /(^|[_-])(migrat\w*|seed|init|setup)$/.test(service.Spec.Name)
  );
}
