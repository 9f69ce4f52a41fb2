// Says how long a service's clients get no answer during a change. Plans, forecasts and the update planner ask here.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { PlannedRollout, RolloutTask } from '../../observation/rollout';
import type { Plan } from './plan';

/** A period in which a service that runs now doesn't answer. */
export interface Outage {
  readonly service: string;
  /** The time without a ready task; absent if the service never recovers, as are the next two fields. */
  readonly milliseconds?: number;
  /** The range of the time in which requests fail, rounded to whole seconds. It includes a proxy's refresh. */
  readonly minMilliseconds?: number;
  readonly maxMilliseconds?: number;
  /** True if the application's start adds to that range, because no health check waits for it. */
  readonly addsStartTime?: true;
  /** True if an old task keeps serving its open connections during its grace period (DISC-110). */
  readonly keepsConnections?: true;
}

export function outagesOf({ rollouts, pending }: Pick<Plan, 'rollouts' | 'pending'>): Outage[] {
  return rollouts
    .filter((rollout) => rollout.before > 0 && !rollout.isJob && (hasGap(rollout) || rollout.delays?.proxy))
    .flatMap((rollout) => {
      const { service, capacity, tasks, lowest } = rollout;
      // A crash-looping task may happen to be running at the end, so it doesn't count as recovered.
      const failing = new Set(pending.flatMap((task) => (task.service === service ? task.slot : [])));
      const isBack = capacity.at(-1)!.running > 0 && tasks.some(({ slot }) => !failing.has(slot));
      if (isBack) return measureOutage(rollout);

      return lowest === 0 ? { service } : [];
    });
}

/** Without a health check, an update goes on while its new tasks are still starting. */
const hasGap = ({ lowest, tasks, delays }: PlannedRollout): boolean =>
  lowest === 0 || (delays?.startTime !== undefined && downtime(tasks, acceptsAfterStop, delays.startTime) > 0);

const second = 1_000;
/** Real engines replace a task about this much faster or slower than the copy. */
const margin = second;

function measureOutage(rollout: PlannedRollout): Outage {
  const { service, tasks, lowest, delays } = rollout;
  const startTime = delays?.startTime;
  const simulated = hasGap(rollout) ? downtime(tasks, acceptsAfterStop, startTime) : 0;
  const milliseconds = simulated + (lowest === 0 ? (delays?.firstHealthCheck ?? 0) : 0);
  const keepsConnections = simulated - downtime(tasks, Infinity, startTime) > promptStopTime;

  // The proxy may read the tasks just after the new one is ready, or just before.
  const rounded = Math.round(milliseconds / second) * second;
  const refresh = Math.ceil((delays?.proxy?.refresh ?? 0) / second) * second;

  return {
    service,
    milliseconds,
    minMilliseconds: Math.max(0, rounded - margin),
    maxMilliseconds: rounded + margin + refresh,
    ...(delays?.lacksHealthCheck && startTime === undefined && { addsStartTime: true }),
    ...(keepsConnections && { keepsConnections }),
  };
}

/** Words an outage that ends by itself. */
export function describeBriefOutage(outage: Outage): Message {
  const { service, minMilliseconds = 0, maxMilliseconds = 0, addsStartTime, keepsConnections } = outage;
  const range = say('{0} to {1} seconds', minMilliseconds / second, maxMilliseconds / second);
  const time = addsStartTime ? say('{0}, plus the time that the application needs to start', [range]) : range;

  return keepsConnections
    ? say(
        '{0} is down for about {1}. Connections that are already open keep working until the old task exits.',
        service,
        [time],
      )
    : say('{0} is down for about {1}.', service, [time]);
}

/** Milliseconds after a stop request until a task gets no new connections, however long it keeps running (ORCH-120). */
const acceptsAfterStop = 1_000;

/** A task that handles its stop signal exits within this many milliseconds. */
const promptStopTime = 3_000;

/**
 * Returns the downtime in milliseconds, assuming that each task keeps serving for `lasts` milliseconds after it is
 * asked to stop, and that a new one answers `startTime` milliseconds after it runs.
 */
function downtime(tasks: readonly RolloutTask[], lasts: number, startTime = 0): number {
  const spans = tasks.flatMap(({ states, stopAt = Infinity, lostAt = Infinity }) => {
    const at = states.findIndex(({ state }) => state === 'running');
    if (at < 0) return [];

    const from = states[at]!.at + (at > 0 ? startTime : 0);
    const to = Math.min(states[at + 1]?.at ?? Infinity, stopAt + lasts, lostAt);
    return from <= to ? { from, to } : [];
  });
  let [sum, served] = [0, 0];
  for (const { from, to } of spans.sort((a, b) => a.from - b.from)) {
    sum += Math.max(0, from - served);
    served = Math.max(served, to);
  }
  return Math.round(sum);
}
