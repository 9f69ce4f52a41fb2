// Says which route each request of a proxy's access log took.

import type { Service, Task } from '../../../api';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import type { LoggedLine } from '../../../observation/logs';
import { attachmentsOf, stateSince } from '../../../observation/observation';
import { noTask } from '../../../rules/connections/no-task';
import type { TriedConnection } from '../connection';
import { madeUpPart } from '../map/connection-map';
import { readsRouteLabels } from '../roles';
import type { LoggedRequest } from './access-log';
import { abandoned, findLimitedPath, httpMethod, normalizeRouter, parseAccessLine } from './access-log';
import type { LoggedSwarm } from './logged-swarm';
import { startTime } from './logged-swarm';

export type TimedRequest = LoggedRequest & {
  readonly time: number;
  /** The proxy's task that has logged it. */
  readonly task: Task;
  /** True if the visitor got no good answer. */
  readonly isFailure: boolean;
  /** True if a rate limit has refused it. That alone is no failure, because the limit may be meant for this visitor. */
  readonly isLimited: boolean;
};

/** A visitor who leaves within so many milliseconds hasn't waited for the site. */
const patience = 1_000;

export const isServerError = ({ status }: LoggedRequest): boolean => status >= 500;

/** Returns the proxy whose access log shows a connection's requests. A route without tasks may have had any Traefik. */
export function findProxy({ kind, code, service, proxy }: TriedConnection, logged: LoggedSwarm): string | undefined {
  if (kind === 'upstream') return service;
  if (proxy || kind !== 'route' || code !== noTask.code) return proxy;

  const owner = logged.service(service);
  const networks = new Set(owner && attachmentsOf(owner).map(({ Target }) => Target));
  const isNear = (other: Service) => attachmentsOf(other).some(({ Target }) => networks.has(Target));
  return logged.swarm.services?.find((other) => isNear(other) && readsRouteLabels(other))?.Spec.Name;
}

interface ProxyLog {
  readonly lines: readonly LoggedLine[];
  readonly task: Task;
}

/** Returns the requests in the logs of a proxy's tasks, the oldest first. `unread` says what the logs leave open. */
export function readRequests(proxy: string, logs: readonly ProxyLog[], now: number) {
  const read = logs.map((log) => readLog(log, now));
  const complete = read.filter(({ requests }) => !hidesSuccesses(requests));
  const unknownLines = read.reduce((sum, log) => sum + log.unknownLines, 0);

  const unread: Message[] = [];
  if (complete.length < read.length)
    unread.push(
      say("What the visitors of {0} get wasn't checked, because its access log leaves out good answers.", proxy),
    );
  if (unknownLines >= minUnknownLines)
    unread.push(
      say(
        "What the visitors of {0} get wasn't checked, because Swarmscope can't read {1} lines of its log. Use the proxy's default format for HTTP requests.",
        proxy,
        unknownLines,
      ),
    );

  const isImpatient = ({ status, duration = patience }: LoggedRequest) => status === abandoned && duration < patience;
  const requests = complete
    .flatMap((log) => log.requests)
    .filter((request) => request.status !== 0 && !isImpatient(request))
    .sort((a, b) => a.time - b.time);
  return { requests, unread };
}

const minUnknownLines = 3;
/** Matches a line in which a proxy speaks about itself, with a level. */
const ownMessage =
  /\[(?:emerg|alert|crit|error|warn|notice|info|debug|ALERT|WARNING|NOTICE)\]|^.{0,40}\b(?:TRC|DBG|INF|WRN|ERR|DEBUG|INFO|WARN|ERROR)\b|\blevel=|"level":.*"(?:msg|message)":"[^"]/;

function readLog({ lines, task }: ProxyLog, now: number) {
  const limitedPaths = new Set(lines.flatMap(({ text }) => findLimitedPath(text) ?? []));
  const requests: TimedRequest[] = [];
  const others: LoggedLine[] = [];

  for (const { text, time = now } of lines) {
    const request = parseAccessLine(text);
    if (!request) {
      if (!ownMessage.test(text) || text.includes('http.log.access')) others.push({ text, time });
      continue;
    }

    const { status, path } = request;
    const isLimited = status === 429 || (status === 503 && limitedPaths.has(path));
    const isFailure = !isLimited && (isServerError(request) || status === abandoned);
    requests.push({ ...request, time, task, isLimited, isFailure });
  }

  // A format may leave out the method. Then any line that comes after the start may be a request.
  const started = Date.parse(stateSince(task)) + startTime;
  const mayBeRequest = ({ text, time = now }: LoggedLine) =>
    httpMethod.test(text) || (requests.length === 0 && time > started && /\d/.test(text));
  return { requests, unknownLines: others.filter(mayBeRequest).length };
}

/** True if Traefik has counted more requests than it has logged, and has logged no success: it has a filter. */
function hidesSuccesses(requests: readonly LoggedRequest[]): boolean {
  const counts = requests.flatMap(({ traefik }) => traefik?.count ?? []);
  const counted = Math.max(...counts) - Math.min(...counts) + 1;
  // A few requests may still be under way.
  return counted > 1.5 * counts.length && requests.every(({ status }) => status >= 300 || status === 0);
}

/** True if a route is one of a Traefik provider. Two providers may each have a router with the same name. */
function isOfProvider({ kind, service, proxy, routeID }: TriedConnection, provider: string | undefined): boolean {
  const own = routeID?.split('@')[1];
  if (provider === undefined || own !== undefined) return provider === undefined || provider === own;
  return kind !== 'route' || service === proxy || ['swarm', 'docker'].includes(provider);
}

/** True if a site has a host name through a wildcard, for which the trial has made a name up. */
function matchesWildcard(tried: string, host: string): boolean {
  const ending = tried.replace(madeUpPart, '');
  return ending !== tried && host.endsWith(ending);
}

/** Returns a function that finds the connections of a request's route, or none if the log doesn't tell. */
export function createRouteFinder(routes: readonly TriedConnection[], logged: LoggedSwarm) {
  const byRouter = Map.groupBy(routes, ({ router, routeID = '' }) => normalizeRouter(router ?? routeID));
  const byID = Map.groupBy(routes, ({ routeID }) => routeID);
  const addressed = routes.flatMap((route) => {
    const url = route.url && URL.canParse(route.url) ? new URL(route.url) : undefined;
    return url ? (route.hosts ?? [url.hostname]).map((host) => ({ route, host, prefix: url.pathname })) : [];
  });
  const byHost = Map.groupBy(addressed, ({ host }) => host);

  function findByRouter({ router, provider, server = '' }: NonNullable<LoggedRequest['traefik']>) {
    const isServed = ({ host, leadsTo = [] }: TriedConnection) =>
      host === server || leadsTo.some((name) => logged.addressesOf(name).includes(server));

    // Traefik may put the entry point's name before the router's.
    const named =
      byRouter.get(router) ??
      [...byRouter].flatMap(([name, own]) => (router.endsWith(`-${name}`) ? own.filter(isServed) : []));
    return named.filter((route) => isOfProvider(route, provider));
  }

  function listSites(host: string | undefined) {
    if (host === undefined) return [...byHost.values()];

    const named = byHost.get(host);
    return named ? [named] : [...byHost].flatMap(([tried, site]) => (matchesWildcard(tried, host) ? [site] : []));
  }

  function findByPath({ path, host }: LoggedRequest): readonly TriedConnection[] {
    const candidates = listSites(host).map((site) => {
      const matching = site.filter(({ prefix }) => path.startsWith(prefix));
      const longest = Math.max(...matching.map(({ prefix }) => prefix.length));
      return matching.filter(({ prefix }) => prefix.length === longest).map(({ route }) => route);
    });

    // nginx logs no host, so all of its sites have to send the path to the same servers.
    const found = [...new Set(candidates.flat())];
    const sites = Map.groupBy(found, ({ routeID, router }) => routeID ?? router);
    const servers = new Set([...sites.values()].map((own) => own.map(({ host, port }) => `${host}:${port}`).join()));
    return servers.size === 1 ? found : [];
  }

  return (request: LoggedRequest): readonly TriedConnection[] => {
    if (request.traefik) return findByRouter(request.traefik);
    return request.routeID === undefined ? findByPath(request) : (byID.get(request.routeID) ?? []);
  };
}
