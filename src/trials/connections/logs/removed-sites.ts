// Finds the sites in Traefik's access log whose routers no service has any more.
import type { Service } from '../../../api';
import { readTraefikLabels } from '../../../formats/proxies/traefik/labels';
import type { RemovedSite } from '../../../observation/logged-errors';
import { shortList } from '../../../observation/swarm-problem';
import type { TriedConnection } from '../connection';
import { labelsOf } from '../roles';
import type { LoggedSwarm } from './logged-swarm';
import { isUnrouted, listRequestsOfDropped } from './lost-requests';
import type { TimedRequest } from './route-requests';
import { createRouteFinder, readRequests } from './route-requests';
import { areEnough } from './shares';

export function findRemovedSites(
  proxy: Service,
  tried: readonly TriedConnection[],
  logged: LoggedSwarm,
): RemovedSite[] {
  const { now, services = [] } = logged.swarm;
  const { Name } = proxy.Spec;
  const logs = logged.logsOf(Name).map((log) => ({ ...log, lines: [...logged.earlierLinesOf(log), ...log.lines] }));
  const { requests } = readRequests(Name, logs, now);
  if (!requests.some(isUnrouted)) return [];

  // Traefik may put the entry point's name before the router's, and names a router without labels after its service.
  const labels = services.flatMap((service) => readTraefikLabels(labelsOf(service)).map(({ name }) => name));
  const names = [...labels, ...services.map(({ Spec }) => Spec.Name.replaceAll('_', '-'))].map((name) =>
    name.toLowerCase(),
  );
  const isDefined = (router: string) => names.some((name) => router === name || router.endsWith(`-${name}`));
  const findRoutes = createRouteFinder(tried, logged);
  const served = requests.filter(
    ({ status, traefik }) => status < 400 && ['swarm', 'docker'].includes(traefik?.provider ?? ''),
  );

  return [...Map.groupBy(served, ({ traefik }) => traefik?.router ?? '')].flatMap(([router, own]) => {
    if (isDefined(router) || own.slice(0, 1).flatMap(findRoutes).length > 0) return [];

    const lost = listLost(own, requests, now);
    const site = shortList(lost.flatMap(({ host }) => host ?? [])) || router;
    return areEnough(lost) ? { proxy, site, router, count: lost.length } : [];
  });
}

/** A host that another router has served since is no lost one. Without hosts, only the site's own pages count. */
function listLost(own: readonly TimedRequest[], all: readonly TimedRequest[], now: number): TimedRequest[] {
  const keyOf = ({ host, path }: TimedRequest) => host ?? path;
  const asked = new Set(own.map(keyOf));
  const lost = listRequestsOfDropped(own, all, now).filter((request) => asked.has(keyOf(request)));

  const start = lost[0]?.time ?? now;
  const servedAgain = new Set(all.flatMap(({ host, time, status }) => (time > start && status < 400 && host) || []));
  return lost.filter(({ host = '' }) => !servedAgain.has(host));
}
