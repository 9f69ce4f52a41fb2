// Finds the requests with which a route fails, wholly or in part, and the tasks or nodes that they have in common.
import type { Task } from '../../../api';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { minute } from '../../../observation/ends';
import { nodeNameOf } from '../../../observation/observation';
import { findLastSpell } from '../../../observation/spells';
import { shortList } from '../../../observation/swarm-problem';
import { abandoned, redirectStatuses } from './access-log';
import type { LoggedSwarm } from './logged-swarm';
import type { TimedRequest } from './route-requests';

/** So many failed requests break a route. */
export const minFailures = 5;
/** For so many milliseconds after a change, a proxy may still ask the old tasks, or new ones that don't listen yet. */
export const rolloutTime = 30_000;
/** A program that has started may answer with errors while it warms up, but not for so many milliseconds. */
export const clearTime = 15_000;
/** So many good answers in a row end an outage. */
const recovery = 3;
/** So many good answers in a row end a spell of failures. */
const calm = 20;
/** In milliseconds. */
const times = {
  /** The requests that count. */
  window: 10 * minute,
  /** After this time, a failure of some requests is over. */
  over: 2 * minute,
  /** One visitor who closes a page, or lacks a right, causes several such answers, but not for so long. */
  lasting: 10_000,
};
/** In an outage, so many requests fail for each one that works. */
const failuresPerSuccess = 9;
/** The shares that break a route. Odd requests alone can make a sound application answer with 500 now and then. */
const minShares = { unreached: 0.1, any: 0.4 };

/** True if the proxy says that it reached no server. */
export const isUnreached = ({ status, isLimited }: TimedRequest): boolean =>
  !isLimited && [502, 503, 504].includes(status);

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
    areEnough(failures) && (failures.at(-1)?.time ?? 0) > now - times.over;

  for (const [backend, own] of Map.groupBy(recent, (request) => findBackend(request, servers, logged))) {
    const failures = listLastFailures(own);
    if (backend && goesOn(failures)) return { requests: failures, failures, backend };
  }

  for (const [isFailure, minShare] of [
    [hasFailed, minShares.any],
    [isUnreached, minShares.unreached],
  ] as const) {
    const { results, failures, runs } = findLastSpell(recent, isFailure, calm);
    if (runs >= 2 && goesOn(failures) && failures.length >= minShare * results.length)
      return { requests: results, failures };
  }
  return undefined;
}

export const hasFailed = ({ isFailure }: TimedRequest): boolean => isFailure;

export const listLastFailures = (requests: readonly TimedRequest[]): TimedRequest[] =>
  requests.slice(requests.findLastIndex(({ isFailure }) => !isFailure) + 1);

/** True if these failures can't be the doing of one visitor. */
export function areEnough(failures: readonly TimedRequest[]): boolean {
  const span = (failures.at(-1)?.time ?? 0) - (failures[0]?.time ?? 0);
  const errors = failures.filter(({ status }) => status > abandoned);
  return errors.length >= minFailures || (failures.length >= minFailures && span >= times.lasting);
}

/** Returns the last requests, for as far back as nearly all of them have failed. */
export function listOutage(requests: readonly TimedRequest[]): TimedRequest[] {
  if (!requests.slice(-recovery).some(hasFailed)) return [];

  let start = requests.length;
  let best = 0;
  let balance = 0;
  for (let at = requests.length - 1; at >= 0; at--) {
    balance += requests[at]?.isFailure ? 1 : -failuresPerSuccess;
    if (balance <= best) continue;

    best = balance;
    start = at;
  }
  return requests.slice(start);
}

/** True if the outage at the end of a route's requests hits every visitor, and isn't history. */
export function isWhollyDown(all: readonly TimedRequest[], now: number): boolean {
  const outage = listOutage(all);
  const failures = outage.filter(hasFailed);
  const before = all.slice(0, all.length - outage.length);
  if (!areEnough(failures) || (failures.at(-1)?.time ?? 0) < now - times.window) return false;

  // A broken replica fails several requests in a row, again and again.
  const mayBeTurn = failures.length < 2 * minFailures && before.slice(-calm).filter(hasFailed).length >= minFailures;
  const paths = new Set(failures.map(({ path }) => path));
  const good = before.filter(({ isFailure }) => !isFailure);
  const isOnePage = paths.size === 1 && !paths.has('/') && good.length > 0 && !good.some(({ path }) => paths.has(path));
  return !mayBeTurn && !isOnePage;
}

const isRefusal = ({ status, isLimited }: TimedRequest): boolean => isLimited || [400, 403, 404].includes(status);

/** Returns the last requests, if the route has refused them all for a while. A redirect only leads to the next refusal. */
export function listLastRefusals(requests: readonly TimedRequest[]): TimedRequest[] {
  const start = requests.findLastIndex((one) => !isRefusal(one) && !redirectStatuses.includes(one.status)) + 1;
  const refusals = requests.slice(start).filter(isRefusal);
  return areEnough(refusals) ? refusals : [];
}

/** Counts the last refusals as failures if they hit a page that had only good answers before. A scanner's never do. */
export function markLockout(requests: readonly TimedRequest[]): readonly TimedRequest[] {
  const refusals = new Set(listLastRefusals(requests));
  if (refusals.size === 0) return requests;

  const before = Map.groupBy(
    requests.filter((request) => !refusals.has(request)),
    ({ path }) => path,
  );
  const wasOpen = ({ path }: TimedRequest) =>
    before.get(path)?.some(({ status }) => status < 300) && !before.get(path)?.some(isRefusal);
  const closed = [...refusals].filter(wasOpen);
  // One page may have been deleted on purpose.
  const isOnePage = closed.every(({ status, path }) => status === 404 && path !== '/' && path === closed[0]?.path);
  if (isOnePage) return requests;

  return requests.map((request) => (refusals.has(request) ? { ...request, isFailure: true } : request));
}

/** Counts the refusals of a rate limit as failures if they began with the route's last change. */
export function markNewLimit(requests: readonly TimedRequest[], since: number): readonly TimedRequest[] {
  const first = requests.findIndex(({ isLimited }) => isLimited);
  const isNew = first >= calm && Math.abs((requests[first]?.time ?? 0) - since) <= times.over;
  return isNew ? requests.map((request) => (request.isLimited ? { ...request, isFailure: true } : request)) : requests;
}

/** True if a route that had pages now only redirects. The log doesn't show whether the redirects ever end. */
export function onlyRedirects(requests: readonly TimedRequest[]): boolean {
  const start = requests.findLastIndex(({ status }) => status < 300 || status === 304) + 1;
  const later = requests.slice(start);
  return start > 0 && later.length >= calm && later.every(({ status }) => redirectStatuses.includes(status));
}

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

  // A refusal comes back at once, so it has crossed.
  const isLost = (request: TimedRequest) => isUnreached(request) && (request.duration ?? 0) >= 1_000;
  const crossings = new Set(failures.map((request) => (isLost(request) ? crossingOf(request) : undefined)));
  const hasCrossed = (request: TimedRequest) =>
    request.time >= (failures[0]?.time ?? 0) && !isUnreached(request) && crossings.has(crossingOf(request));
  if (crossings.has(undefined) || all.some(hasCrossed)) return undefined;

  return say(
    'All failing requests cross between nodes: {0}. Test that traffic with "swarmscope doctor --probe".',
    shortList([...crossings].map(String)),
  );
}
