// Counts what a release has cost the visitors, from its first write on.
import type { EngineClient } from '../client/engine-client';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { minute } from '../observation/ends';
import { shortList } from '../observation/swarm-problem';
import type { RequestCount } from '../stack/releases/facts';
import { describeRequests } from '../stack/releases/words';
import type { Traffic } from '../trials/doctor/traffic';
import { listVisitsSince, readAccessLogs } from '../trials/doctor/traffic';

export interface Bill {
  /** Undefined if no access log shows a request. */
  readonly requests: RequestCount | undefined;
  /** The proxies that have started a task meanwhile. */
  readonly restarted: readonly string[];
  /** The engine's time of the last request that it counts, in milliseconds since 1970. */
  readonly until: number;
}

const maxLines = 20_000;
/** The requests of so many milliseconds show which pages worked before. */
const lookBack = 2 * minute;

export async function countRequests(client: EngineClient, traffic: Traffic, start: number): Promise<Bill> {
  const logs = await readAccessLogs(client, traffic, { since: start - lookBack, lines: maxLines });
  const visits = listVisitsSince(logs, traffic, start);
  const times = visits.flatMap(({ isFailure, time }) => (isFailure ? time : []));
  const restarted = logs.flatMap(({ task, proxy }) => (Date.parse(task.CreatedAt) >= start ? proxy.name : []));
  const isCut = logs.some((log) => log.isUnfinished || (log.isCut && (log.lines[0]?.time ?? 0) > start));

  const requests = {
    total: visits.length,
    failed: times.length,
    seconds: times.length > 0 ? Math.max(1, Math.round(((times.at(-1) ?? 0) - (times[0] ?? 0)) / 1_000)) : 0,
    isComplete: !isCut && restarted.length === 0,
  };
  return {
    requests: visits.length > 0 ? requests : undefined,
    restarted: [...new Set(restarted)],
    until: visits.at(-1)?.time ?? start,
  };
}

export function describeBill({ requests, restarted }: Bill): Message[] {
  const gap = say(
    'The proxy {0} has restarted, so its log can’t show the requests that failed meanwhile.',
    shortList(restarted),
  );
  return requests ? [describeRequests(requests), ...(restarted.length > 0 ? [gap] : [])] : [];
}
