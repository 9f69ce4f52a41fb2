// Reads from a service's previous spec which requests its routers may no longer take.
import type { Labels, Service } from '../../../api';
import { normalizeRouter } from './access-log';

export interface RouteChange {
  /** In milliseconds since 1970. */
  readonly time: number;
  /** The routers of the previous spec that may now take fewer requests. */
  readonly narrowed: readonly string[];
  /** Those of them that are gone. */
  readonly gone: readonly string[];
  /** The host names that only the previous spec has, that both have, and that only the present one has. */
  readonly lostHosts: readonly string[];
  readonly keptHosts: readonly string[];
  readonly newHosts: readonly string[];
}

/** Captures the router and the option of a label that decides which requests the router takes. */
const matchingLabel = /^traefik\.http\.routers\.([^.]+)\.(rule|entrypoints|tls)$/i;
const hostMatcher = /\bHost\(([^)]*)\)/g;
const hostName = /[\w*][\w.-]*/g;

/** Returns the options of each router, by its name. */
function readRouters(labels: Labels = {}): Map<string, Record<string, string>> {
  const routers = new Map<string, Record<string, string>>();
  for (const [label, value] of Object.entries(labels)) {
    const [, name, option] = matchingLabel.exec(label) ?? [];
    if (!name || !option) continue;

    const router = normalizeRouter(name);
    routers.set(router, { ...routers.get(router), [option.toLowerCase()]: value });
  }
  return routers;
}

function listHosts(routers: ReturnType<typeof readRouters>): string[] {
  const matchers = [...routers.values()].flatMap(({ rule = '' }) => [...rule.matchAll(hostMatcher)]);
  return [...new Set(matchers.flatMap(([, names = '']) => names.toLowerCase().match(hostName) ?? []))];
}

const keepsAll = (before = '', after = '', separator: string): boolean => {
  const kept = after.split(separator).map((part) => part.trim());
  return before.split(separator).every((part) => kept.includes(part.trim()));
};

/** Returns nothing if the last update has left the routers as they were. */
export function findRouteChange(service: Service | undefined): RouteChange | undefined {
  if (!service?.PreviousSpec) return undefined;

  const before = readRouters(service.PreviousSpec.Labels);
  const after = readRouters(service.Spec.Labels);
  const narrowed = [...before].flatMap(([name, old]) => {
    const own = after.get(name);
    const takesAll = own && keepsAll(old.rule, own.rule, '||') && keepsAll(old.entrypoints, own.entrypoints, ',');
    return takesAll && old.tls === own.tls ? [] : name;
  });

  const oldHosts = listHosts(before);
  const hosts = listHosts(after);
  const newHosts = hosts.filter((host) => !oldHosts.includes(host));
  if (narrowed.length + newHosts.length === 0) return undefined;

  return {
    time: Date.parse(service.UpdateStatus?.StartedAt ?? service.UpdatedAt),
    narrowed,
    gone: narrowed.filter((name) => !after.has(name)),
    lostHosts: oldHosts.filter((host) => !hosts.includes(host)),
    keptHosts: oldHosts.filter((host) => hosts.includes(host)),
    newHosts,
  };
}
