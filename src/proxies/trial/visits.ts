// The steps of a trial request that all proxies share.
import type { ProxyVisit } from '../../simulation/daemon/proxy-routes';

export function noteUnknown(visit: ProxyVisit, settings: Iterable<string>): void {
  for (const setting of settings) visit.unknown.add(setting);
}

export function noteEnd(visit: ProxyVisit | undefined, end: ProxyVisit['end']): void {
  if (visit) visit.end = end;
}

/**
 * Returns the servers that pass a proxy's health check. If none does, a trial request records the checks and goes on
 * with all servers, because only its sender can tell whether the real servers would fail too.
 */
export function healthyServers<Server>(
  visit: ProxyVisit | undefined,
  servers: readonly Server[],
  passes: (server: Server, checks: ProxyVisit | undefined) => boolean,
): readonly Server[] {
  const checks: ProxyVisit | undefined = visit && { ...visit, calls: [] };
  const healthy = servers.filter((server) => passes(server, checks));
  if (!visit || !checks) return healthy;

  if (healthy.length === 0 && checks.calls.length > 0) {
    visit.calls.push(...checks.calls);
    return servers;
  }

  // A real health check has no login, so a guard that let this one pass might stop it.
  for (const { visit: inner } of checks.calls) if (inner) noteUnknown(visit, [...inner.unknown, ...inner.guards]);
  return healthy;
}
