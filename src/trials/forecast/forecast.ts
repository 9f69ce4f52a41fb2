import { verbatim } from '../../diagnosis/finding';
import type { Message } from '../../formats/message';
import type { Plan, PlannedRollout } from '../plan/plan';
import type { Outage } from '../plan/verdict';
import { brokenConnectionsOf, isPartial, outagesOf } from '../plan/verdict';
import type { ForecastOptions } from './forecast-requests';
import { forecastRequests } from './forecast-requests';
import type { Quorum } from './quorum';

/** The effects of a change, as observed on a copy of the swarm. */
export interface Forecast {
  /** The errors with which the copy refused requests. */
  readonly refusals: readonly string[];
  readonly outages: readonly Outage[];
  /** The reasons why services aren't well afterwards. */
  readonly failures: readonly Message[];
  /** The services whose running tasks change, with the numbers before, at the lowest point and at the end. */
  readonly tasks: readonly TaskCounts[];
  readonly dataLeft: readonly Message[];
  /** The managers' quorum before and after the change, if the change affects it. */
  readonly quorum?: { readonly before: Quorum; readonly after: Quorum };
  /** True if the node that the client is connected to stops being a manager, and so can no longer show the swarm. */
  readonly losesManager?: boolean;
  readonly brokenConnections: readonly Message[];
  readonly notChecked: readonly Message[];
  /** True if the copy can't show what happens to an affected service, so that `outages` may be incomplete. */
  readonly isPartial: boolean;
}

export interface TaskCounts {
  readonly service: string;
  readonly before: number;
  readonly lowest: number;
  readonly after: number;
  readonly started: number;
}

export const rolloutTaskCounts = (rollouts: readonly PlannedRollout[]): TaskCounts[] =>
  rollouts.map(({ service, before, lowest, capacity, tasks }) => ({
    service,
    before,
    lowest,
    after: capacity.at(-1)!.running,
    started: tasks.filter(({ states }) => states.length > 1 && states[0]!.state !== 'running').length,
  }));

export const forecast = async (options: ForecastOptions) => forecastOf(await forecastRequests(options));

export function forecastOf(plan: Plan): Forecast {
  const { refusal, failures = [], leftData = [], unusedData = [], rollouts, doubts, quorum, losesManager } = plan;
  return {
    refusals: refusal?.split('\n') ?? [],
    outages: outagesOf(plan),
    failures: failures.map(({ message }) => verbatim(message)),
    tasks: rolloutTaskCounts(rollouts.filter(({ isJob }) => !isJob)),
    dataLeft: [...leftData, ...unusedData].map(({ summary }) => verbatim(summary)),
    brokenConnections: brokenConnectionsOf(plan, true).map(({ message }) => verbatim(message)),
    notChecked: doubts.map(verbatim),
    isPartial: isPartial(plan),
    quorum,
    losesManager,
  };
}
