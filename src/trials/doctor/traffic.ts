// Reads what the visitors of one stack get, from the access logs of the proxies in front of it. It needs no copy.
import type { Service, ServiceSpec, Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { publishesPorts } from '../../observation/ends';
import type { TaskLog } from '../../observation/logs';
import { LogReader, logRequestOf } from '../../observation/logs';
import { attachmentsOf, isRunning, stackOf, stateSince } from '../../observation/observation';
import { forEachConcurrently } from '../../observation/requests';
import { hasTraefikRoute } from '../../stack/change/specs';
import { normalizeRouter } from '../connections/logs/access-log';
import type { TimedRequest } from '../connections/logs/route-requests';
import { readRequests } from '../connections/logs/route-requests';
import { mayBeProxy, mayBeTraefik } from '../connections/roles';

/** The way by which visitors reach a stack. It is plain data, because it crosses threads. */
export interface Traffic {
  /** A proxy of the stack itself answers for all its routes. */
  readonly proxies: readonly { readonly id: string; readonly name: string; readonly isOwn: boolean }[];
  /** The names of the stack's routers in Traefik. */
  readonly routers: readonly string[];
}

export const listRouters = (specs: readonly ServiceSpec[]): string[] => [
  ...new Set(
    specs
      .flatMap(({ Labels }) => readTraefikLabels(Labels))
      .flatMap(({ kind, name }) => (kind === 'routers' ? normalizeRouter(name) : [])),
  ),
];

/** Takes only the first proxy on the way, because a second one would log each request again. */
export function findTraffic(services: readonly Service[], stack: string, wanted: readonly ServiceSpec[]): Traffic {
  const own = services.filter((service) => stackOf(service) === stack);
  const routed = own.filter(({ Spec }) => hasTraefikRoute(Spec));
  const networks = new Set(routed.flatMap(attachmentsOf).map(({ Target }) => Target));
  const isNear = (service: Service) =>
    own.includes(service) || attachmentsOf(service).some(({ Target }) => networks.has(Target));

  const traefiks = services.filter((service) => isNear(service) && mayBeTraefik(service));
  const proxies = traefiks.length > 0 ? traefiks : own.filter((one) => publishesPorts(one) && mayBeProxy(one));
  return {
    proxies: proxies.map((proxy) => ({ id: proxy.ID, name: proxy.Spec.Name, isOwn: own.includes(proxy) })),
    routers: listRouters([...routed.map(({ Spec }) => Spec), ...wanted]),
  };
}

export interface AccessLog extends TaskLog {
  readonly task: Task;
  readonly proxy: Traffic['proxies'][number];
}

/** Returns the logs that can be read, also those of the tasks that have ended since that time. It never throws. */
export async function readAccessLogs(
  client: EngineClient,
  { proxies }: Traffic,
  { since, lines }: { readonly since?: number; readonly lines?: number } = {},
): Promise<AccessLog[]> {
  const reader = new LogReader(client);
  const logs: AccessLog[] = [];

  await forEachConcurrently(proxies, async (proxy) => {
    const tasks = await client.tasks.list({ service: [proxy.id] }).catch(() => []);
    const hasServed = (task: Task) => isRunning(task) || (since !== undefined && Date.parse(stateSince(task)) >= since);

    await forEachConcurrently(tasks.filter(hasServed), async (task) => {
      const request = logRequestOf(task, { since, isProxy: true, ...(lines && { lines }) });
      const log = await reader.read(request).catch(() => undefined);
      if (log) logs.push({ ...log, task, proxy });
    });
  });
  return logs;
}

const isUnrouted = ({ traefik, status }: TimedRequest): boolean =>
  status === 404 && ['', '-'].includes(traefik?.router ?? '?');

/**
 * Returns the requests of the stack's visitors since `start`, the oldest first. While a route has no task, Traefik
 * answers 404 itself, which is a failure for a page that worked before. A page that failed before doesn't count.
 */
export function listVisitsSince(logs: readonly AccessLog[], { routers }: Traffic, start: number): TimedRequest[] {
  const visits = [...Map.groupBy(logs, ({ proxy }) => proxy)].flatMap(([{ name, isOwn }, own]) => {
    const { requests } = readRequests(name, own, start);
    const isOfStack = (request: TimedRequest) =>
      !isUnrouted(request) && (isOwn || routers.some((router) => `-${request.traefik?.router}`.endsWith(`-${router}`)));

    const earlier = requests.filter(({ time }) => time < start);
    const lastAnswers = new Map(earlier.filter(isOfStack).map((request) => [request.path, request]));
    const scanned = new Set(earlier.filter(isUnrouted).map(({ path }) => path));
    const hasWorked = ({ path }: TimedRequest) => (lastAnswers.get(path)?.status ?? 500) < 400 && !scanned.has(path);

    return requests.slice(earlier.length).flatMap((request) => {
      if (isUnrouted(request)) return hasWorked(request) ? { ...request, isFailure: true } : [];
      return isOfStack(request) && !(request.isFailure && lastAnswers.get(request.path)?.isFailure) ? request : [];
    });
  });
  return visits.sort((a, b) => a.time - b.time);
}
