import type { DnsForwardAttempt } from '../../../api';
import type { Micros } from '../../runtime';
import { millisecond, second } from '../../runtime';
import { maxOutstanding } from './pending-queries';
import type { Outcome, Query, QueryHandler, ResolverContext } from './query';
import { failedOutcome, noRouteReason } from './query';
import type { ExternalServer } from './resolv-conf';
import type { UpstreamAnswer } from './upstream';

/** The maximum number of servers tried for one query (DISC-25). */
const maxServers = 3;
/** The timeout for one server's answer, and for a free forwarding slot (DISC-25, DISC-26). */
const exchangeTimeout: Micros = 4 * second;

/** Forwards a query to the external servers in order (DISC-20, DISC-25 … DISC-30). */
export const forwardQuery: QueryHandler = (query) => {
  const { context } = query;
  const begun = context.now();
  const room = nextFreeSlot(query, begun);
  if (room === undefined) {
    query.trace?.note(() => ({
      hop: 'forward',
      servers: [],
      outcome: 'REFUSED',
      why: `${maxOutstanding} questions are under way, and none of them got through in 4 s`,
    }));
    return failedOutcome('REFUSED', exchangeTimeout);
  }
  const course = askServers(query, room);
  const took = course.at - begun;
  if (took > 0) context.outstanding.add(course.at);
  const outcome: Outcome = course.last
    ? { ...course.last, forwarded: true, took }
    : failedOutcome(unanswered(context.embedded, context.profile.noUpstreamAnswer), took);
  query.trace?.note(() => ({
    hop: 'forward',
    servers: course.attempts.filter((attempt) => attempt.outcome !== 'skipped').map((attempt) => attempt.server),
    outcome: course.last ? course.last.rcode : 'silence',
    ...(!course.last && {
      why: context.internalOnly ? noRouteReason(context) : 'no server answered',
    }),
    attempts: course.attempts,
    tookMilliseconds: took / millisecond,
  }));
  return outcome;
};

/** Returns the servers that a query may be forwarded to, in order (DISC-25, DISC-29). */
export function forwarders({ conf, internalOnly, profile }: ResolverContext): readonly ExternalServer[] {
  if (internalOnly && !profile.internalOnlyForwards) return [];
  return conf.servers.slice(0, maxServers).filter((server) => !internalOnly || !server.hostLoopback);
}

/**
 * Returns the time at which a query may be forwarded. Newer engines wait for a free slot; undefined means a timeout
 * (DISC-26).
 */
function nextFreeSlot({ context }: Query, now: Micros): Micros | undefined {
  if (context.profile.overflow === 'next server') return now;
  const room = context.outstanding.roomAt(now);
  return room - now <= exchangeTimeout ? room : undefined;
}

interface ForwardResult {
  /** The time at which forwarding ended. */
  readonly at: Micros;
  readonly last: UpstreamAnswer | undefined;
  readonly attempts: readonly DnsForwardAttempt[];
}

function askServers(query: Query, from: Micros): ForwardResult {
  const { context } = query;
  const attempts: DnsForwardAttempt[] = [];
  const recordAttempt = (server: ExternalServer, outcome: DnsForwardAttempt['outcome'], took: Micros, why?: string) => {
    const asked = server.hostLoopback ? 'host' : 'container';
    const attempt = { server: server.address, from: asked, outcome, tookMilliseconds: took / millisecond } as const;
    if (query.trace) attempts.push(why === undefined ? attempt : { ...attempt, why });
  };
  let at = from;
  let last: UpstreamAnswer | undefined;
  for (const server of context.conf.servers.slice(0, maxServers)) {
    // Servers on the host's loopback are out of reach for a sandbox with internal networks only (DISC-29).
    if (context.internalOnly && server.hostLoopback) {
      recordAttempt(server, 'skipped', 0, noRouteReason(context));
      continue;
    }
    if (context.outstanding.count(at) >= maxOutstanding && context.profile.overflow === 'next server') {
      recordAttempt(server, 'skipped', 0, `${maxOutstanding} questions are under way`);
      continue;
    }
    // Internal networks have no gateway, so the kernel reports "no route" at once.
    if (context.internalOnly) {
      recordAttempt(server, 'unreachable', 0, 'no route');
      continue;
    }
    const { answer, took } = context.upstream.ask(context.node, server.address, query.question, query.type);
    const waited = Math.min(took, exchangeTimeout);
    at += waited;
    if (!answer || took > exchangeTimeout) {
      recordAttempt(server, waited === 0 ? 'unreachable' : 'silent', waited);
      // As on real engines, the last server queried decides the outcome, even if it doesn't answer.
      if (query.transport === 'udp') last = undefined;
      continue;
    }
    recordAttempt(server, answer.rcode, waited);
    last = answer;
    if (isFinal(answer, context.profile.nextServerOnNxdomain)) break;
  }
  // 20.10 relays the last server's failure. Later engines treat it as no answer (DISC-20, DISC-27).
  if (last && !context.profile.nextServerOnNxdomain && !isFinal(last, false)) last = undefined;
  return { at, last, attempts };
}

/** True if an upstream server's response is final, so that the resolver tries no further server (DISC-27). */
function isFinal({ rcode, authoritative }: UpstreamAnswer, nextOnNxdomain: boolean): boolean {
  if (nextOnNxdomain) return rcode === 'NOERROR' || (rcode === 'NXDOMAIN' && authoritative);
  return rcode !== 'SERVFAIL' && rcode !== 'REFUSED';
}

/**
 * Returns the result of a query that no upstream answered. Only the embedded resolver can send SERVFAIL; without it the
 * client gets no reply.
 */
function unanswered(embedded: boolean, code: 'silence' | 'SERVFAIL'): 'silence' | 'SERVFAIL' {
  return embedded ? code : 'silence';
}
