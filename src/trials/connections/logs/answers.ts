// Judges routes by the answers that their visitors got.

import { groupBy } from '../../../formats/collections';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { joinSentences } from '../../../observation/fixes';
import { nodeNameOf } from '../../../observation/observation';
import { replicasOf } from '../../../observation/slots';
import { noTask } from '../../../rules/connections/no-task';
import { errorResponses } from '../../../rules/routes/error-responses';
import type { TriedConnection } from '../connection';
import { fails, notChecked, works } from '../outcomes';
import { abandoned, isProxyAnswer } from './access-log';
import type { LoggedSwarm, LogVerdict } from './logged-swarm';
import { startTime } from './logged-swarm';
import type { TimedRequest } from './route-requests';
import { createRouteFinder, findProxy, listLostRequests, listRequests } from './route-requests';
import {
  areEnough,
  describeCrossing,
  findFailingShare,
  hasFailed,
  isUnreached,
  listLastFailures,
  listLastRefusals,
  listOutage,
  markLockout,
  minFailures,
} from './shares';
import { countAnswers, describeVisits, nameSite } from './visits';

/** What the access log shows of a route. Each list has the oldest request first. */
export interface RouteAnswers {
  readonly proxy: string;
  readonly site: string;
  /** The route's servers, and the services that they call. A service comes after its client. */
  readonly behind: readonly string[];
  /** The time of the last change of the route, or of a service behind it. */
  readonly since: number;
  /** The requests since that change. */
  readonly requests: readonly TimedRequest[];
  readonly all: readonly TimedRequest[];
  /** True if it refuses everyone, and may always have done so. */
  readonly isClosed: boolean;
}

export interface RouteVerdict extends LogVerdict {
  /** The requests since the route began to fail, also those from before its last change. */
  readonly failing?: readonly TimedRequest[];
}

/** For so many milliseconds after a change, a proxy may still ask the old tasks, or new ones that don't listen yet. */
const rolloutTime = 30_000;

/** Reads the proxies' access logs. `unassigned` tells of failures that fit no single route. */
export function collectAnswers(tried: readonly TriedConnection[], logged: LoggedSwarm) {
  const byRoute = new Map<TriedConnection, RouteAnswers>();
  const unassigned: Message[] = [];
  const byClient = groupBy(tried, ({ service }) => service);

  for (const [proxy, routes] of groupBy(tried, (route) => findProxy(route, logged))) {
    if (!proxy) continue;

    const findRoutes = createRouteFinder(routes, logged);
    const logs = logged.logsOf(proxy).map((log) => ({ ...log, lines: [...logged.earlierLinesOf(log), ...log.lines] }));
    const ofProxy = listRequests(logs, logged.swarm.now);
    const taken = ofProxy.flatMap((request) => findRoutes(request).map((route) => ({ route, request })));

    for (const [route, own] of groupBy(taken, (entry) => entry.route)) {
      // A restart of the database explains a site's errors as well as its own restart does.
      const behind = new Set(route.leadsTo ?? (route.kind === 'route' ? [route.service] : []));
      for (const name of behind)
        for (const { kind, leadsTo = [] } of byClient.get(name) ?? [])
          if (kind !== 'route') for (const server of leadsTo) behind.add(server);

      // The route needs time only after a change, and a crash loop isn't one.
      const steady = [proxy, ...behind].filter((name) => !logged.keepsCrashing(name));
      const since = Math.max(logged.lastStartOf(steady), logged.lastUpdateOf(route.service));
      const served = own.map(({ request }) => request);
      const mayBeDropped = route.code === noTask.code || route.result === 'fails';
      const marked = markLockout(
        mayBeDropped ? [...served, ...listLostRequests(served, ofProxy, logged.swarm.now)] : served,
      );
      const all = marked.filter((request) => request.isFailure || !isProxyAnswer(request));
      byRoute.set(route, {
        proxy,
        site: nameSite(route, logged.service(route.service)),
        behind: [...behind],
        since,
        requests: all.filter(({ time }) => time > since),
        all,
        isClosed: listLastRefusals(marked).some(({ isFailure }) => !isFailure) && all.every(isNoSuccess),
      });
    }

    const lost = listLastFailures(ofProxy.filter((request) => !isProxyAnswer(request))).filter(
      (request) => !request.traefik && findRoutes(request).length === 0,
    );
    if (areEnough(lost))
      unassigned.push(
        say(
          "The last requests to {0} failed ({1}), but its access log doesn't show their route.",
          proxy,
          countAnswers(lost),
        ),
      );
  }

  return { byRoute, unassigned };
}

const isNoSuccess = ({ status }: TimedRequest): boolean => status >= 300;

/** A request that its visitor gave up shows nothing about the way to the server. */
const findLastAnswer = ({ requests }: RouteAnswers) => requests.findLast(({ status }) => status !== abandoned);

/** Returns the share of good answers since the route began to fail, or else since its last change, and that before. */
export function describeRoute(
  { site, requests, all, isClosed }: RouteAnswers,
  failing?: readonly TimedRequest[],
): Message[] {
  const outage = listOutage(all);
  const latest = failing ?? (areEnough(outage.filter(hasFailed)) && requests.length > 0 ? outage : requests);
  if (isClosed || latest.length === 0) return [];

  return [describeVisits(site, latest, all.slice(0, all.length - latest.length))];
}

/** True if a route's last request reached a server. */
export function reachesServer(answers: RouteAnswers): boolean {
  const last = findLastAnswer(answers);
  if (!last || isUnreached(last)) return false;

  return last.status < 300 || last.traefik?.server !== undefined;
}

/** Completes a partial result if Traefik has logged that the route's own server answered its last request. */
export function confirmRoute(
  route: TriedConnection,
  answers: RouteAnswers,
  logged: LoggedSwarm,
): LogVerdict | undefined {
  const { status = 0, traefik } = findLastAnswer(answers) ?? {};
  if (route.nextStep !== 'log-request' || traefik?.server === undefined || status >= 400) return undefined;

  const { leadsTo = [], hops = [] } = route;
  const meant = [hops.at(-1)?.host, ...leadsTo.flatMap((name) => logged.addressesOf(name))];
  const outcome = { ...works, code: undefined, cause: undefined, unknownSettings: undefined };
  return meant.includes(traefik.server) ? { outcome } : undefined;
}

export function judgeAnswers(
  route: TriedConnection,
  answers: RouteAnswers,
  logged: LoggedSwarm,
): RouteVerdict | undefined {
  // A server that lacks its tasks has its own problem.
  const owner = logged.service(route.service);
  const isScaledDown = route.kind === 'route' && owner !== undefined && replicasOf(owner) === 0;
  if (route.code === noTask.code && !isScaledDown) return undefined;

  const { proxy, since, requests, all } = answers;
  const servers = route.leadsTo ?? [route.service];
  const age = logged.swarm.now - since;
  const outage = listOutage(requests);
  const failures = outage.filter(hasFailed);
  const last = failures.at(-1);
  const isEarly = last && (isUnreached(last) ? last.time - since : age) < rolloutTime;

  if (!isEarly && areEnough(failures)) {
    const cause = describeShare(proxy, outage);
    return { ...describeFailure(cause, failures, route, answers, logged), failing: listOutage(all) };
  }

  const share = findFailingShare(
    requests.filter(({ time }) => time >= since + rolloutTime),
    servers,
    logged,
  );
  if (share) {
    const { backend, requests: judged, failures: failed } = share;
    const cause = backend
      ? say(
          'The access log of {0} shows that its last {1} requests to the task {2} on {3} failed: {4}.',
          proxy,
          failed.length,
          backend.ID.slice(0, 12),
          nodeNameOf(logged.swarm, backend),
          countAnswers(failed),
        )
      : describeShare(proxy, judged);
    return { ...describeFailure(cause, failed, route, answers, logged), failing: listSince(failed, answers) };
  }

  // While one of several tasks fails, the very last request may well have worked.
  const doubtful = last ? failures : requests.slice(-minFailures).filter(isUnreached);
  if (doubtful.length === 0 || (age >= startTime && !areEnough(failures))) return undefined;

  const reason = say(
    'The access log of {0} ends with errors from just after a change: {1}.',
    proxy,
    countAnswers(doubtful),
  );
  return { outcome: notChecked(reason), isSettling: age < startTime };
}

/** Returns the requests since the first of these failures. If that followed the rollout, they may have begun in it. */
function listSince([first]: readonly TimedRequest[], { all, requests, since }: RouteAnswers): TimedRequest[] {
  const start = first && first.time < since + 2 * rolloutTime ? requests.find(hasFailed) : first;
  return start ? all.slice(all.indexOf(start)) : [];
}

function describeShare(proxy: string, requests: readonly TimedRequest[]): Message {
  const failed = requests.filter(hasFailed).length;
  const answers = countAnswers(requests);

  return failed === requests.length
    ? say('The access log of {0} shows that its last {1} requests failed: {2}.', proxy, failed, answers)
    : say(
        'The access log of {0} shows that {1} of its last {2} requests failed: {3}.',
        proxy,
        failed,
        requests.length,
        answers,
      );
}

function describeFailure(
  cause: Message,
  failures: readonly TimedRequest[],
  route: TriedConnection,
  answers: RouteAnswers,
  logged: LoggedSwarm,
): LogVerdict {
  const servers = route.leadsTo ?? [route.service];
  const { since, requests } = answers;
  const last = failures.at(-1);
  const fix = joinSentences(adviseOn(last, route, answers), describeCrossing(failures, requests, servers, logged));

  return {
    outcome: fails(errorResponses.code, cause, fix),
    quote: cause,
    isSettling: last !== undefined && isUnreached(last) && logged.swarm.now - since < startTime,
  };
}

/** Returns the next step that the kind of failure suggests. An error in a log may show a better one. */
function adviseOn(last: TimedRequest | undefined, route: TriedConnection, answers: RouteAnswers): Message {
  if (route.code === noTask.code && route.fix) return route.fix;

  const names = (route.leadsTo ?? [route.service]).join(', ');
  const port = route.hops?.at(-1)?.port ?? route.port ?? 80;
  if (last && isUnreached(last))
    return say('Check that {0} answers on port {1}, and that it listens on 0.0.0.0.', names, port);

  if (last?.status === abandoned)
    return say(
      'The visitors leave before an answer comes. Find out what these services wait for, such as a lock in a database, a full pool or a slow host: {0}.',
      answers.behind.join(', '),
    );
  if (last?.status === 404)
    return say('These pages were there before. Check the paths that {0} serves, and those of its route.', names);
  if (last && last.status < abandoned)
    return say(
      'These pages were open before. Check the allowed hosts and addresses, and the rights of the files, in {0}.',
      isProxyAnswer(last) && last.traefik ? answers.proxy : names,
    );
  return say('Look for the error in the log of {0}.', names);
}
