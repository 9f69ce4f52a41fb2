// Judges routes by the answers that their visitors got.

import { groupBy } from '../../../formats/collections';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { findErrorLine } from '../../../observation/failures';
import type { TriedConnection } from '../connection';
import { fails, notChecked } from '../outcomes';
import { parseAccessLine } from './access-log';
import type { LoggedSwarm, LogVerdict } from './logged-swarm';
import { startTime } from './logged-swarm';
import type { TimedRequest } from './route-requests';
import { createRouteFinder, findProxy, isServerError, listRequests } from './route-requests';
import { isError, stripNumbers } from './signs';

/** The requests that a route got after its last change, the oldest first. */
export interface RouteAnswers {
  readonly proxy: string;
  readonly since: number;
  readonly requests: readonly TimedRequest[];
}

/** So many failed requests in a row break a route. */
const minFailures = 5;
/** For so many milliseconds after a change, a proxy may still ask the old tasks, or new ones that don't listen yet. */
const rolloutTime = 30_000;
/** The statuses with which a proxy says that it reached no server. */
const gatewayErrors = [502, 503, 504];

const listLastFailures = (requests: readonly TimedRequest[]) =>
  requests.slice(requests.findLastIndex((request) => !isServerError(request)) + 1);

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
    const all = listRequests(proxy, logged);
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
  if (!last || gatewayErrors.includes(last.status)) return false;

  return last.status < 300 || last.traefik?.server !== undefined;
}

export function judgeAnswers(
  { service, leadsTo = [service], code }: TriedConnection,
  { proxy, since, requests }: RouteAnswers,
  logged: LoggedSwarm,
): LogVerdict | undefined {
  const failures = listLastFailures(requests);
  const last = failures.at(-1);
  // A server without tasks has its own finding.
  if (!last || code === 'no-task') return undefined;

  const age = logged.swarm.now - since;
  const isUnreached = gatewayErrors.includes(last.status);
  const counts = countAnswers(failures.map(({ status }) => status));

  const isEarly = (isUnreached ? last.time - since : age) < rolloutTime;
  if (isEarly || failures.length < minFailures) {
    if (age >= startTime && failures.length < minFailures) return undefined;

    const reason = say('The access log of {0} ends with errors from just after a change: {1}.', proxy, counts);
    return { outcome: notChecked(reason), isSettling: age < startTime };
  }

  const cause = say(
    'The access log of {0} shows that its last {1} requests failed: {2}.',
    proxy,
    failures.length,
    counts,
  );
  const servers = leadsTo.join(', ');
  const fix = isUnreached
    ? say("Check that {0} answers on the route's port, and that it listens on 0.0.0.0.", servers)
    : say('Correct the error that the log of {0} shows, or roll the service back.', servers);
  return {
    outcome: fails('error-responses', cause, fix),
    quote: cause,
    detail: leadsTo.map((server) => quoteError(server, since, last.time, logged)).find(Boolean),
    isSettling: isUnreached && age < startTime,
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
