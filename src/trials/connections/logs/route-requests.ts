// Says which route each request of a proxy's access log took.

import type { Service, Task } from '../../../api';
import { groupBy } from '../../../formats/collections';
import type { LoggedLine } from '../../../observation/logs';
import { attachmentsOf } from '../../../observation/observation';
import { noTask } from '../../../rules/connections/no-task';
import type { TriedConnection } from '../connection';
import { readsRouteLabels } from '../roles';
import type { LoggedRequest } from './access-log';
import { abandoned, findLimitedPath, normalizeRouter, parseAccessLine } from './access-log';
import type { LoggedSwarm } from './logged-swarm';

export type TimedRequest = LoggedRequest & {
  readonly time: number;
  /** The proxy's task that has logged it. */
  readonly task: Task;
  /** True if the visitor got no good answer. */
  readonly isFailure: boolean;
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

const isUnrouted = ({ status, traefik }: TimedRequest): boolean =>
  status === 404 && ['', '-'].includes(traefik?.router ?? 'none');

/**
 * Returns the requests that Traefik has found no route for, since the last one of a route that it has dropped. Its log
 * names no host, and scanners cause such requests too, so they count only if they have become much more frequent.
 */
export function listLostRequests(
  own: readonly TimedRequest[],
  ofProxy: readonly TimedRequest[],
  now: number,
): TimedRequest[] {
  const end = own.at(-1)?.time ?? now;
  const unrouted = ofProxy.filter(isUnrouted);
  const lost = unrouted.filter(({ time }) => time > end);
  const usual = unrouted.filter(({ time }) => time <= end && time > end - (now - end));
  return lost.length >= 3 * usual.length ? lost : [];
}

/** Returns the requests in the logs of a proxy's tasks, the oldest first. */
export function listRequests(
  logs: readonly { readonly lines: readonly LoggedLine[]; readonly task: Task }[],
  now: number,
): TimedRequest[] {
  const requests = logs.flatMap(({ lines, task }) => {
    const limitedPaths = new Set(lines.flatMap(({ text }) => findLimitedPath(text) ?? []));
    const isLimited = ({ status, path }: LoggedRequest) => status === 503 && limitedPaths.has(path);

    const own = lines.flatMap(({ text, time = now }) => {
      const request = parseAccessLine(text);
      if (!request || isLimited(request)) return [];

      return { ...request, time, task, isFailure: isServerError(request) || request.status === abandoned };
    });
    return hidesSuccesses(own) ? [] : own;
  });

  const isImpatient = ({ status, duration = patience }: LoggedRequest) => status === abandoned && duration < patience;
  return requests.filter((request) => !isImpatient(request)).sort((a, b) => a.time - b.time);
}

/** True if Traefik has counted more requests than it has logged, and has logged no success: it has a filter. */
function hidesSuccesses(requests: readonly LoggedRequest[]): boolean {
  const counts = requests.flatMap(({ traefik }) => traefik?.count ?? []);
  const counted = Math.max(...counts) - Math.min(...counts) + 1;
  // A few requests may still be under way.
  return counted > 1.5 * counts.length && requests.every(({ status }) => status >= 300);
}

/** Returns a function that finds the connections of a request's route, or none if the log doesn't tell. */
export function createRouteFinder(routes: readonly TriedConnection[], logged: LoggedSwarm) {
  const byRouter = groupBy(routes, ({ router, routeID = '' }) => normalizeRouter(router ?? routeID));
  const addressed = routes.flatMap((route) =>
    route.url && URL.canParse(route.url) ? { route, url: new URL(route.url) } : [],
  );
  const byHost = groupBy(addressed, ({ url }) => url.hostname);

  function findByRouter(router: string, server = ''): readonly TriedConnection[] {
    const isServed = ({ host, leadsTo = [] }: TriedConnection) =>
      host === server || leadsTo.some((name) => logged.addressesOf(name).includes(server));

    // Traefik may put the entry point's name before the router's.
    return (
      byRouter.get(router) ??
      [...byRouter].flatMap(([name, own]) => (router.endsWith(`-${name}`) ? own.filter(isServed) : []))
    );
  }

  function findByPath(path: string, host = ''): readonly TriedConnection[] {
    const named = byHost.get(host);
    const candidates = (named ? [named] : [...byHost.values()]).map((site) => {
      const matching = site.filter(({ url }) => path.startsWith(url.pathname));
      const longest = Math.max(...matching.map(({ url }) => url.pathname.length));
      return matching.filter(({ url }) => url.pathname.length === longest).map(({ route }) => route);
    });

    // nginx logs no host, so all of its sites have to send the path to the same servers.
    const found = candidates.flat();
    const sites = groupBy(found, ({ routeID, router }) => routeID ?? router);
    const servers = new Set([...sites.values()].map((own) => own.map(({ host, port }) => `${host}:${port}`).join()));
    return servers.size === 1 ? found : [];
  }

  return ({ traefik, path, host }: LoggedRequest) =>
    traefik ? findByRouter(traefik.router, traefik.server) : findByPath(path, host);
}
