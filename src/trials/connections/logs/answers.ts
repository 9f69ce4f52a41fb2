// Judges routes by the answers that their visitors got.

import { groupBy } from '../../../formats/collections';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { findErrorLine } from '../../../observation/failures';
import { joinSentences } from '../../../observation/fixes';
import { nodeNameOf } from '../../../observation/observation';
import { noTask } from '../../../rules/connections/no-task';
import { errorResponses } from '../../../rules/routes/error-responses';
import type { TriedConnection } from '../connection';
import { fails, notChecked, works } from '../outcomes';
import { isProxyAnswer, parseAccessLine } from './access-log';
import type { LoggedSwarm, LogVerdict } from './logged-swarm';
import { startTime } from './logged-swarm';
import type { TimedRequest } from './route-requests';
import { createRouteFinder, findProxy, listRequests } from './route-requests';
import { describeCrossing, findFailingShare, isUnreached, listLastFailures, minFailures } from './shares';
import { isError, stripNumbers } from './signs';

/** The requests that a route got after its last change, the oldest first. */
export interface RouteAnswers {
  readonly proxy: string;
  readonly since: number;
  readonly requests: readonly TimedRequest[];
}

/** For so many milliseconds after a change, a proxy may still ask the old tasks, or new ones that don't listen yet. */
const rolloutTime = 30_000;

/** Counts the answers of each kind: "7 × 500, 1 × 502". */
export const countAnswers = (answers: readonly (number | string)[]): string =>
  [...groupBy(answers, (answer) => answer)].map(([answer, same]) => `${same.length} × ${answer}`).join(', ');

/** Reads the proxies' access logs. `unassigned` tells of failures that fit no single route. */
export function collectAnswers(tried: readonly TriedConnection[], logged: LoggedSwarm) {
  const byRoute = new Map<TriedConnection, RouteAnswers>();
  const unassigned: Message[] = [];
  const byClient = groupBy(tried, ({ service }) => service);

  for (const [proxy, routes] of groupBy(tried, findProxy)) {
    if (!proxy) continue;

    const findRoutes = createRouteFinder(routes, logged);
    const all = listRequests(proxy, logged).filter((request) => !isProxyAnswer(request));
    const taken = all.flatMap((request) => findRoutes(request).map((route) => ({ route, request })));

    for (const [route, own] of groupBy(taken, (entry) => entry.route)) {
      // A restart of the database explains a site's errors as well as its own restart does.
      const behind = new Set(route.leadsTo);
      for (const name of behind)
        for (const server of byClient.get(name)?.flatMap(({ leadsTo = [] }) => leadsTo) ?? []) behind.add(server);

      const since = Math.max(logged.lastStartOf([proxy, ...behind]), logged.lastUpdateOf(route.service));
      const requests = own.map(({ request }) => request).filter(({ time }) => time > since);
      byRoute.set(route, { proxy, since, requests });
    }

    const lost = listLastFailures(all).filter((request) => !request.traefik && findRoutes(request).length === 0);
    if (lost.length >= minFailures)
      unassigned.push(
        say(
          "The last requests to {0} failed ({1}), but its access log doesn't show their route.",
          proxy,
          countAnswers(lost.map(({ status }) => status)),
        ),
      );
  }

  return { byRoute, unassigned };
}

/** True if a route's last request reached a server. */
export function reachesServer({ requests }: RouteAnswers): boolean {
  const last = requests.at(-1);
  if (!last || isUnreached(last)) return false;

  return last.status < 300 || last.traefik?.server !== undefined;
}

/** Completes a partial result if Traefik has logged that the route's own server answered its last request. */
export function confirmRoute(
  route: TriedConnection,
  { requests }: RouteAnswers,
  logged: LoggedSwarm,
): LogVerdict | undefined {
  const { status = 0, traefik } = requests.at(-1) ?? {};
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
): LogVerdict | undefined {
  // A server without tasks has its own finding.
  if (route.code === noTask.code) return undefined;

  const { proxy, since, requests } = answers;
  const servers = route.leadsTo ?? [route.service];
  const age = logged.swarm.now - since;
  const failures = listLastFailures(requests);
  const last = failures.at(-1);
  const isEarly = last && (isUnreached(last) ? last.time - since : age) < rolloutTime;
  const count = (some: readonly TimedRequest[]) => countAnswers(some.map(({ status }) => status));

  if (!isEarly && failures.length >= minFailures) {
    const cause = say(
      'The access log of {0} shows that its last {1} requests failed: {2}.',
      proxy,
      failures.length,
      count(failures),
    );
    return describeFailure(cause, failures, servers, answers, logged);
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
          count(failed),
        )
      : say(
          'The access log of {0} shows that {1} of its last {2} requests failed: {3}.',
          proxy,
          failed.length,
          judged.length,
          count(judged),
        );
    return describeFailure(cause, failed, servers, answers, logged);
  }

  // While one of several tasks fails, the very last request may well have worked.
  const doubtful = last ? failures : requests.slice(-minFailures).filter(isUnreached);
  if (doubtful.length === 0 || (age >= startTime && failures.length < minFailures)) return undefined;

  const reason = say('The access log of {0} ends with errors from just after a change: {1}.', proxy, count(doubtful));
  return { outcome: notChecked(reason), isSettling: age < startTime };
}

function describeFailure(
  cause: Message,
  failures: readonly TimedRequest[],
  servers: readonly string[],
  { since, requests }: RouteAnswers,
  logged: LoggedSwarm,
): LogVerdict {
  const reachedNone = failures.slice(-1).some(isUnreached);
  const lastTime = failures.at(-1)?.time ?? since;
  const fix = reachedNone
    ? say("Check that {0} answers on the route's port, and that it listens on 0.0.0.0.", servers.join(', '))
    : say('Correct the error that the log of {0} shows, or roll the service back.', servers.join(', '));

  return {
    outcome: fails(
      errorResponses.code,
      cause,
      joinSentences(fix, describeCrossing(failures, requests, servers, logged)),
    ),
    quote: cause,
    detail: servers.map((server) => quoteError(server, since, lastTime, logged)).find(Boolean),
    isSettling: reachedNone && logged.swarm.now - since < startTime,
  };
}

/** Quotes the error that a service keeps logging, or else the one that it logged with the last failed request. */
function quoteError(service: string, since: number, lastFailure: number, logged: LoggedSwarm): Message | undefined {
  for (const { task, lines } of logged.logsOf(service)) {
    const recent = lines.filter(({ text, time = lastFailure }) => time > since && !parseAccessLine(text));
    const alike = groupBy(recent, ({ text }) => stripNumbers(text));
    const repeated = recent.filter(({ text }) => alike.get(stripNumbers(text))?.length !== 1);
    const simultaneous = recent.filter(({ time = 0 }) => Math.abs(time - lastFailure) < 1_000);

    for (const candidates of [repeated, simultaneous]) {
      // An indented line belongs to a stack trace.
      const errors = candidates.map(({ text }) => text).filter((text) => text === text.trimStart() && isError(text));
      const line = findErrorLine(errors);
      if (line) return say('Log of {0}: {1}', service, logged.quote(line, task));
    }
  }

  return undefined;
}
