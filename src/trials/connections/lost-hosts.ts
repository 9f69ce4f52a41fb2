// Finds the host names for which a route took requests before a change, and no longer does.
import type { RouteRequest } from '../../simulation/daemon/proxy-routes';
import { anyWord } from '../../simulation/daemon/proxy-routes';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { TriedConnection } from './connection';
import type { CopyView } from './copy-view';
import { sendRequest } from './entrance';

export interface LostHosts {
  /** The route before the change. */
  readonly route: TriedConnection;
  readonly hosts: readonly string[];
  /** True if the route had no other name. */
  readonly areAll: boolean;
}

/** Returns nothing if a service on the way is gone or down, because that is a finding of its own. */
export function findLostHosts(earlier: TriedConnection, old: CopyView, now: CopyView): LostHosts | undefined {
  const { proxy = '', service, router, routeID, leadsTo = [] } = earlier;
  const [task] = now.tasksOf(proxy);
  if (!task || [service, ...leadsTo].some((name) => now.tasksOf(name).length === 0)) return undefined;

  const routes = old.routesOf(proxy).map(({ route }) => route);
  const route = routes.find(({ id, name }) => (routeID ? id === routeID : name === router));
  if (!route) return undefined;

  const isStillTaken = (request: RouteRequest) => {
    const taker = sendRequest(task, request).visit?.route;
    return taker !== undefined && taker.owner === route.owner;
  };
  const named = listNamedHosts(now);
  const unnamed = route.requests.filter(({ host }) => !named.has(host) && !host.includes(anyWord));

  // A pattern or a default server may take a name that no route spells out.
  const hosts = [...Map.groupBy(unnamed, ({ host }) => host)].flatMap(([host, requests]) =>
    requests.some(isStillTaken) ? [] : host,
  );
  if (hosts.length === 0) return undefined;

  return { route: earlier, hosts, areAll: route.requests.every(({ host }) => hosts.includes(host)) };
}

const listNamedHosts = memoizeByObject((copy: CopyView): ReadonlySet<string> => {
  const routes = [...copy.services.keys()].flatMap((service) => copy.routesOf(service));
  return new Set(routes.flatMap(({ route }) => route.requests.map(({ host }) => host)));
});
