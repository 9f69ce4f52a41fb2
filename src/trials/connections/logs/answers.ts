// Judges routes by the answers that their visitors got.

import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { joinSentences } from '../../../observation/fixes';
import { nodeNameOf } from '../../../observation/observation';
import { replicasOf } from '../../../observation/slots';
import { shortList } from '../../../observation/swarm-problem';
import { noTask } from '../../../rules/connections/no-task';
import { errorResponses, raiseLimit } from '../../../rules/routes/error-responses';
import { keepHostName, lostHost } from '../../../rules/routes/lost-host';
import { noRoute } from '../../../rules/routes/no-route';
import type { TriedConnection } from '../connection';
import { fails, notChecked, works } from '../outcomes';
import { abandoned, isProxyAnswer, normalizeRouter } from './access-log';
import type { LoggedSwarm, LogVerdict } from './logged-swarm';
import { startTime } from './logged-swarm';
import type { LostRequests } from './lost-requests';
import { findLostRequests, listRequestsOfDropped } from './lost-requests';
import type { FailingPage, Period, UnseenPage } from './pages';
import { findFailingPages, findUnseenPages, maskPath } from './pages';
import type { Rollout } from './rollout';
import { findRollout } from './rollout';
import type { RouteChange } from './route-changes';
import { findRouteChange } from './route-changes';
import type { TimedRequest } from './route-requests';
import { createRouteFinder, findProxy, readRequests } from './route-requests';
import {
  areEnough,
  clearTime,
  describeCrossing,
  findFailingShare,
  hasFailed,
  isUnreached,
  isWhollyDown,
  listLastFailures,
  listLastRefusals,
  listOutage,
  markLockout,
  markNewLimit,
  minFailures,
  onlyRedirects,
  rolloutTime,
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
  /** The requests since that change, and the earlier ones that new tasks have answered. */
  readonly requests: readonly TimedRequest[];
  readonly all: readonly TimedRequest[];
  /** All requests, with those that a rate limit has refused. */
  readonly counted: readonly TimedRequest[];
  readonly pages: readonly FailingPage[];
  readonly rollout: Rollout | undefined;
  readonly unseen: readonly UnseenPage[];
  /** The requests that the route no longer takes, although it works. */
  readonly lost?: LostRequests | undefined;
  /** False if the log's format leaves the server out, so that even the good answers lack one. */
  readonly logsServers: boolean;
  /** Says why the log doesn't show whether visitors get their pages. */
  readonly doubt: 'refuses' | 'redirects' | undefined;
}

export interface RouteVerdict extends LogVerdict {
  /** The requests since the route began to fail, also those from before its last change. */
  readonly failing?: readonly TimedRequest[];
  /** The pages that fail, if the route's other pages work. */
  readonly pages?: readonly FailingPage[] | undefined;
  /** True if the proxy gave the failing answers without asking a server. */
  readonly isProxyFault?: boolean;
}

/** Reads the proxies' access logs. `unread` tells of lines that can't be read, and of failures that fit no single route. */
export function collectAnswers(tried: readonly TriedConnection[], logged: LoggedSwarm) {
  const { now } = logged.swarm;
  const byRoute = new Map<TriedConnection, RouteAnswers>();
  const unread: Message[] = [];
  const byClient = Map.groupBy(tried, ({ service }) => service);
  const nameOf = (route: TriedConnection) => nameSite(route, logged.service(route.service));

  for (const [proxy, routes] of Map.groupBy(tried, (route) => findProxy(route, logged))) {
    if (!proxy) continue;

    const findRoutes = createRouteFinder(routes, logged);
    const logs = logged.logsOf(proxy).map((log) => ({ ...log, lines: [...logged.earlierLinesOf(log), ...log.lines] }));
    const { requests: ofProxy, unread: gaps } = readRequests(proxy, logs, now);
    const wholeFrom = Math.max(0, ...logged.logsOf(proxy).map(({ isCut, lines }) => (isCut && lines[0]?.time) || 0));
    const routed = ofProxy.map((request) => ({ request, takers: findRoutes(request) }));
    const taken = routed.flatMap((entry) => entry.takers.map((route) => ({ ...entry, route })));

    const byTaker = Map.groupBy(taken, (entry) => entry.route);

    for (const route of routes) {
      const change = route.kind === 'route' ? findRouteChange(logged.service(route.service)) : undefined;
      const own = byTaker.get(route) ?? [];
      // The first route of a service stands for the routers that it no longer has.
      const inherits = change?.gone.length && routes.find(({ service }) => service === route.service) === route;
      const former = inherits ? ofProxy.filter(({ traefik }) => change.gone.includes(traefik?.router ?? '')) : [];
      if (own.length + former.length === 0) continue;

      // A restart of the database explains a site's errors as well as its own restart does.
      const behind = new Set(route.leadsTo ?? (route.kind === 'route' ? [route.service] : []));
      for (const name of behind)
        for (const { kind, leadsTo = [] } of byClient.get(name) ?? [])
          if (kind !== 'route') for (const server of leadsTo) behind.add(server);

      // The route needs time only after a change, and a crash loop isn't one.
      const steady = [proxy, ...behind].filter((name) => !logged.keepsCrashing(name));
      const since = Math.max(logged.lastStartOf(steady), logged.lastUpdateOf(route.service));
      const served = [...former, ...own.map(({ request }) => request)].sort(byTime);
      const servers = route.leadsTo ?? [];
      const ready = logged.lastStartOf(steady.filter((name) => !servers.includes(name)));
      const rollout = findRollout(servers, served, { ready, since }, logged);

      const mayBeDropped = route.code === noTask.code || route.result === 'fails';
      const isNarrowed = former.length > 0 || change?.narrowed.includes(normalizeRouter(route.router ?? ''));
      const lost = mayBeDropped ? undefined : findLostRequests(served, ofProxy, isNarrowed ? change : undefined, now);
      const unrouted = mayBeDropped ? listRequestsOfDropped(served, ofProxy, now) : listSure(lost);
      const { site, visits } = nameVisits(nameOf(route), served, change, lost);
      const requests = [...visits, ...unrouted].sort(byTime);

      // If the log doesn't tell several sites apart, their answers go by the proxy's name.
      const rivals = new Set(own.flatMap(({ request, takers }) => (request.traefik ? [] : takers)));
      const isShared = [...rivals].some((other) => nameOf(other) !== nameOf(route));
      byRoute.set(route, {
        proxy,
        site: isShared ? site.replace(hostOfSite, () => proxy) : site,
        behind: [...behind],
        lost,
        ...sortRequests(requests, { since, wholeFrom, now, rollout }),
      });
    }

    // Traefik and HAProxy name the route, which may belong to a stack that isn't examined.
    const unassigned = routed.flatMap(({ request, takers }) =>
      takers.length === 0 && !request.routeID && ['', '-'].includes(request.traefik?.router ?? '') ? request : [],
    );
    unread.push(
      ...gaps,
      ...describeUnassigned(proxy, unassigned, { since: logged.lastStartOf([proxy]), wholeFrom, now }),
    );
  }

  return { byRoute, unread };
}

const hostOfSite = /^[^/]*/;

const byTime = (a: TimedRequest, b: TimedRequest): number => a.time - b.time;

/** Returns lost requests as failures, if they are enough to judge. */
const listSure = (lost: LostRequests | undefined): TimedRequest[] =>
  lost && areEnough(lost.requests) ? lost.requests.map((request) => ({ ...request, isFailure: true })) : [];

/** Chooses the name that a route's answers go by. A new host name gets no credit for those of an earlier one. */
function nameVisits(
  site: string,
  served: readonly TimedRequest[],
  change: RouteChange | undefined,
  lost: LostRequests | undefined,
) {
  const host = hostOfSite.exec(site)?.[0] ?? '';
  const isNew = change?.newHosts.includes(host) === true;
  const hasLost = listSure(lost).length > 0;
  const [earlier] = hasLost && lost?.hosts.length ? lost.hosts : isNew ? (change?.keptHosts ?? []) : [];
  if (earlier) return { site: site.replace(hostOfSite, () => earlier), visits: served };
  if (!change || !isNew || hasLost) return { site, visits: served };

  const isForHost = (request: TimedRequest) =>
    request.host === undefined ? request.time > change.time + rolloutTime : request.host === host;
  return { site, visits: served.filter((request) => request.isFailure || isForHost(request)) };
}

function sortRequests(requests: readonly TimedRequest[], period: Period) {
  const { since, rollout } = period;
  const marked = markNewLimit(markLockout(requests), since);
  const counted = marked.filter((request) => request.isFailure || request.isLimited || !isProxyAnswer(request));
  const all = counted.filter(({ isFailure, isLimited }) => isFailure || !isLimited);

  let doubt: RouteAnswers['doubt'];
  if (listLastRefusals(marked).some(({ isFailure }) => !isFailure) && all.every(isNoSuccess)) doubt = 'refuses';
  else if (onlyRedirects(marked)) doubt = 'redirects';

  const pages = findFailingPages(marked, period);
  const good = requests.filter(({ status }) => status < 300);
  const logsServers = good.length === 0 || good.some(({ hasAskedServer }) => hasAskedServer);
  const recent = all.filter((request) => request.time > since || rollout?.authorOf(request) === 'new');
  const unseen = findUnseenPages(marked, period);
  return { since, requests: recent, all, counted, pages, rollout, unseen, logsServers, doubt };
}

function describeUnassigned(proxy: string, requests: readonly TimedRequest[], period: Period): Message[] {
  const lost = listLastFailures(requests.filter((request) => !isProxyAnswer(request)));
  if (areEnough(lost))
    return [
      say(
        "The last requests to {0} failed ({1}), but its access log doesn't show their route.",
        proxy,
        countAnswers(lost),
      ),
    ];

  const pages = findFailingPages(requests, period).filter(({ isSure }) => isSure);
  if (pages.length === 0) return [];

  return [
    say(
      "The last requests for {0} failed ({1}), but the access log of {2} doesn't show their route.",
      shortList(pages.flatMap(nameRequests)),
      countAnswers(listFailures(pages)),
      proxy,
    ),
  ];
}

/** Returns a page's paths, with their method unless that is GET. */
function nameRequests({ paths, failures: [first] }: FailingPage): string[] {
  return paths.map((path) => (!first || ['GET', 'HEAD'].includes(first.method) ? path : `${first.method} ${path}`));
}

/** Returns the addresses under which visitors know a site's pages. */
export const namePages = (site: string, pages: readonly FailingPage[]): string[] =>
  pages.flatMap(({ paths }) => paths.map((path) => (hostOfSite.exec(site)?.[0] ?? '') + path));

const listFailures = (pages: readonly FailingPage[]): TimedRequest[] =>
  pages.flatMap(({ failures }) => failures).sort((a, b) => a.time - b.time);

const isNoSuccess = ({ status }: TimedRequest): boolean => status >= 300;

/** A request that its visitor gave up shows nothing about the way to the server. */
const findLastAnswer = ({ requests }: RouteAnswers) => requests.findLast(({ status }) => status !== abandoned);

/**
 * Returns the share of good answers since the route began to fail, or else since its last change, and that before.
 * No request of a deployment counts as before, from `deployedAt` on.
 */
export function describeRoute(
  { site, since, requests, all, counted, rollout, doubt }: RouteAnswers,
  { failing, pages = [] }: Pick<RouteVerdict, 'failing' | 'pages'> = {},
  deployedAt = Number.POSITIVE_INFINITY,
): Message[] {
  const beforeDeployment = (some: readonly TimedRequest[]) => some.filter(({ time }) => time < deployedAt);
  const outage = listOutage(all);
  const [first] = failing ?? (areEnough(outage.filter(hasFailed)) && requests.length > 0 ? outage : []);
  const refused = new Set(listFailures(pages));
  const visits = counted.map((request) => (refused.has(request) ? { ...request, isFailure: true } : request));
  if (!first && !doubt && rollout) {
    // A request that has reached no task is lost through the update, whichever task it was meant for.
    const isLost = (request: TimedRequest) => isUnreached(request) || request.status === abandoned;
    const earlier = visits.filter(({ time }) => time < rollout.start);
    const own = visits.slice(earlier.length).filter((one) => isLost(one) || rollout.authorOf(one) === 'new');
    return own.length > 0 ? [describeVisits(site, own, beforeDeployment(earlier))] : [];
  }

  const start = counted.findIndex((request) => (first ? request.time >= first.time : request.time > since));
  if ((doubt && !failing) || start < 0) return [];

  const at = first && counted.includes(first) ? counted.indexOf(first) : start;
  return [describeVisits(site, visits.slice(at), beforeDeployment(visits.slice(0, at)))];
}

/** In milliseconds: a wait goes on for a page that is usually asked for at least so often. */
const awaitedGap = 10_000;

/** Says which pages in use the new tasks haven't answered yet. `isSettling` is true if a request should come soon. */
export function describeUnseen({ site, unseen, rollout }: RouteAnswers, now: number) {
  const [busiest] = unseen;
  if (!rollout || !busiest) return undefined;

  const line = say(
    'These pages of {0} are in use, but the log shows no answer of the new tasks for them: {1}.',
    site,
    shortList(
      unseen.map(({ name }) => name),
      3,
    ),
  );
  return { line, isSettling: busiest.gap <= awaitedGap && now - rollout.from < rolloutTime };
}

/** True if a route's last request reached a server. */
export function reachesServer(answers: RouteAnswers): boolean {
  const last = findLastAnswer(answers);
  if (!last || isUnreached(last)) return false;

  return last.status < 300 || last.hasAskedServer === true;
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
  if (answers.lost && areEnough(answers.lost.requests)) return describeLoss(route, answers, answers.lost);

  const outage = listOutage(requests);
  const failures = outage.filter(hasFailed);
  const last = failures.at(-1);
  const isEarly = (run: readonly TimedRequest[], end = run.at(-1)) =>
    end !== undefined && (isUnreached(end) ? end.time - since : age) < rolloutTime && !isClear(run, answers);
  const pages = answers.pages.filter((page) => page.isSure && !isEarly(page.failures));
  const ofPages = new Set(listFailures(pages));

  // The last requests may all be for pages that have long failed beside good ones.
  const failedBesideOthers = ofPages.size >= 2 * failures.length;
  const isOnlyPages =
    failures.every((one) => ofPages.has(one)) && (failedBesideOthers || !isWhollyDown(all, logged.swarm.now));
  if (!isEarly(failures) && areEnough(failures) && !isOnlyPages) {
    const cause = describeShare(proxy, outage);
    return { ...describeFailure(cause, failures, route, answers, logged), failing: listOutage(all) };
  }

  const share = findFailingShare(
    requests.filter((request) => request.time >= since + rolloutTime && !ofPages.has(request)),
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

  if (pages.length > 0) {
    const failing = [...ofPages];
    const cause = say(
      'The access log of {0} shows that its last {1} requests for {2} failed: {3}.',
      proxy,
      failing.length,
      shortList(pages.flatMap(nameRequests)),
      countAnswers(failing),
    );
    return { ...describeFailure(cause, failing, route, answers, logged), failing, pages };
  }

  // While one of several tasks fails, the very last request may well have worked.
  const doubtful = last ? failures : requests.slice(-minFailures).filter(isUnreached);
  if (doubtful.length === 0 || (age >= startTime && !areEnough(failures)))
    return doubtPages(answers, age) ?? doubtLoss(answers, age);

  const reason = say(
    'The access log of {0} ends with errors from just after a change: {1}.',
    proxy,
    countAnswers(doubtful),
  );
  return { outcome: notChecked(reason), isSettling: age < startTime };
}

/** True if new tasks have answered with errors for long, on a route that worked, and nothing else on it has just started. */
function isClear(failures: readonly TimedRequest[], { rollout, all }: RouteAnswers): boolean {
  if (!rollout || !all.some(({ time, status }) => time < rollout.start && status < 400)) return false;

  const own = failures.filter(
    (one) => one.time > rollout.ready + rolloutTime && !isUnreached(one) && rollout.authorOf(one) === 'new',
  );
  return own.length >= minFailures && (own.at(-1)?.time ?? 0) - (own[0]?.time ?? 0) >= clearTime;
}

function describeLoss(
  route: TriedConnection,
  { proxy, all }: RouteAnswers,
  { requests, hosts }: LostRequests,
): RouteVerdict {
  const pages = shortList(
    requests.map(({ path }) => maskPath(path)),
    3,
  );
  const loss = say(
    'The access log of {0} shows that {1} requests have found no route, for pages that worked before: {2}.',
    proxy,
    requests.length,
    pages,
  );
  const failing = all.filter(({ time }) => time >= (requests[0]?.time ?? 0));
  if (hosts.length === 0) {
    const fix = say("Compare the route's host name, path, entry points and TLS setting with those that worked.");
    return { outcome: fails(noRoute.code, loss, fix), quote: loss, failing, isProxyFault: true };
  }

  const cause = joinSentences(say('Requests for {0} no longer reach {1}.', shortList(hosts), route.service), loss);
  return { outcome: fails(lostHost.code, cause, keepHostName), quote: cause, failing, isProxyFault: true };
}

function doubtLoss({ proxy, site, lost }: RouteAnswers, age: number): RouteVerdict | undefined {
  if (!lost) return undefined;

  const reason = say(
    'The access log of {0} shows requests that found no route, for pages of {1} that worked before ({2}), but they are too few or too recent to judge.',
    proxy,
    shortList(lost.hosts) || site,
    countAnswers(lost.requests),
  );
  return { outcome: notChecked(reason), isSettling: age < startTime };
}

function doubtPages({ proxy, pages }: RouteAnswers, age: number): RouteVerdict | undefined {
  if (pages.length === 0) return undefined;

  const reason = say(
    'The access log of {0} shows that its last requests for {1} failed ({2}), but they are too few or too recent to judge.',
    proxy,
    shortList(pages.flatMap(nameRequests)),
    countAnswers(listFailures(pages)),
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
): RouteVerdict {
  const servers = route.leadsTo ?? [route.service];
  const { proxy, since, requests } = answers;
  const last = failures.at(-1);
  const isProxyFault = last?.hasAskedServer === false && route.code !== noTask.code && answers.logsServers;

  const ofProxy = say('{0} gave these answers itself, without asking {1}.', proxy, servers.join(', '));
  const advice = adviseOn(last, route, answers, isProxyFault);
  const fix = joinSentences(advice, describeCrossing(failures, requests, servers, logged));

  return {
    outcome: fails(errorResponses.code, joinSentences(cause, isProxyFault ? ofProxy : undefined), fix),
    quote: cause,
    isProxyFault,
    isSettling: last !== undefined && isUnreached(last) && logged.swarm.now - since < startTime,
  };
}

/** Returns the next step that the kind of failure suggests. An error in a log may show a better one. */
function adviseOn(
  last: TimedRequest | undefined,
  route: TriedConnection,
  answers: RouteAnswers,
  isProxyFault: boolean,
): Message {
  if (route.code === noTask.code && route.fix) return route.fix;

  const names = isProxyFault ? answers.proxy : (route.leadsTo ?? [route.service]).join(', ');
  if (last?.isLimited) return raiseLimit;
  if (isProxyFault && last && last.status >= abandoned)
    return say("Look for the error in the log of {0}, and check the route's middlewares and health checks.", names);

  // `doctor/tested-causes.ts` replaces this if the proxy has logged what it couldn't reach.
  if (last && isUnreached(last)) return say('Look for the error in the log of {0}.', answers.proxy);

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
      names,
    );
  return say('Look for the error in the log of {0}.', names);
}
