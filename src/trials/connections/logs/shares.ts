// Finds the routes that fail for a part of their requests, and the tasks or nodes that those requests have in common.
import type { Task } from '../../../api';
import { groupBy } from '../../../formats/collections';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { minute } from '../../../observation/ends';
import { shortList } from '../../../observation/finding';
import { nodeNameOf } from '../../../observation/observation';
import { findLastSpell } from '../../../observation/spells';
import type { LoggedSwarm } from './logged-swarm';
import type { TimedRequest } from './route-requests';
import { isServerError } from './route-requests';

/** So many failed requests break a route. */
export const minFailures = 5;
/** So many good answers in a row end a spell of failures. */
const calm = 20;
/** In milliseconds: the requests that count, and the time after which a failure is over. */
const times = { window: 10 * minute, over: 2 * minute };
/** The shares that break a route. Odd requests alone can make a sound application answer with 500 now and then. */
const minShares = { unreached: 0.1, any: 0.4 };

/** True if the proxy says that it reached no server. */
export const isUnreached = ({ status }: TimedRequest): boolean => [502, 503, 504].includes(status);

export interface FailingShare {
  readonly requests: readonly TimedRequest[];
  readonly failures: readonly TimedRequest[];
  /** The one task that got these requests, if the route's other tasks answer. */
  readonly backend?: Task | undefined;
}

/** Returns the requests of a task that fails them all, or else those of the route, if too many of them keep failing. */
export function findFailingShare(
  all: readonly TimedRequest[],
  servers: readonly string[],
  logged: LoggedSwarm,
): FailingShare | undefined {
  const { now } = logged.swarm;
  const recent = all.filter(({ time }) => time > now - times.window);
  const goesOn = (failures: readonly TimedRequest[]) =>
    failures.length >= minFailures && (failures.at(-1)?.time ?? 0) > now - times.over;

  for (const [backend, own] of groupBy(recent, (request) => findBackend(request, servers, logged))) {
    const failures = listLastFailures(own);
    if (backend && goesOn(failures)) return { requests: failures, failures, backend };
  }

  for (const [isFailure, minShare] of [
    [isServerError, minShares.any],
    [isUnreached, minShares.unreached],
  ] as const) {
    const { results, failures, runs } = findLastSpell(recent, isFailure, calm);
    if (runs >= 2 && goesOn(failures) && failures.length >= minShare * results.length)
      return { requests: results, failures };
  }
  return undefined;
}

export const listLastFailures = (requests: readonly TimedRequest[]): TimedRequest[] =>
  requests.slice(requests.findLastIndex((request) => !isServerError(request)) + 1);

/** Only Traefik logs the address that it has asked. */
function findBackend({ traefik }: TimedRequest, servers: readonly string[], logged: LoggedSwarm): Task | undefined {
  return traefik?.server === undefined ? undefined : logged.taskAt(traefik.server, servers);
}

/** Advises a probe if all failures went to another node, and no request of the route has got across since they began. */
export function describeCrossing(
  failures: readonly TimedRequest[],
  all: readonly TimedRequest[],
  servers: readonly string[],
  logged: LoggedSwarm,
): Message | undefined {
  const crossingOf = (request: TimedRequest) => {
    const backend = findBackend(request, servers, logged);
    if (!backend || backend.NodeID === request.task.NodeID) return undefined;
    return `${nodeNameOf(logged.swarm, request.task)} → ${nodeNameOf(logged.swarm, backend)}`;
  };

  const crossings = new Set(failures.map((request) => (isUnreached(request) ? crossingOf(request) : undefined)));
  const hasCrossed = (request: TimedRequest) =>
    request.time >= (failures[0]?.time ?? 0) && !isUnreached(request) && crossings.has(crossingOf(request));
  if (crossings.has(undefined) || all.some(hasCrossed)) return undefined;

  return say(
    'All failing requests cross between nodes: {0}. Test that traffic with "swarmscope doctor --probe".',
    shortList([...crossings].map(String)),
  );
}
