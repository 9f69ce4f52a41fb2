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

/** A router is silent if it goes without a request for so many of its usual pauses. */
const silentPauses = 4;

/** Returns a function that says whether a router took no requests around some time. The log ends at `end`. */
function findSilences(routed: readonly TimedRequest[], end: number) {
  const byRouter = Map.groupBy(routed, ({ traefik }) => traefik?.router);

  return (router: string | undefined, time: number): boolean => {
    const own = byRouter.get(router) ?? [];
    const at = own.findLastIndex((one) => one.time < time);
    const [first = time, last = time] = [own[0]?.time, own.at(-1)?.time];
    const [before = first, after = end] = [own[at]?.time, own[at + 1]?.time];

    const gap = at < 0 ? first - time : after - before;
    const busyTime = last - first - (at >= 0 && own[at + 1] ? gap : 0);
    return gap > (silentPauses * busyTime) / own.length;
  };
}

/**
 * Returns the requests of the stack's visitors since `start`, the oldest first. While a route has no task, Traefik
 * answers 404 itself, which is a failure too. A page that has only ever failed, also before, doesn't count.
 */
export function listVisitsSince(logs: readonly AccessLog[], { routers }: Traffic, start: number): TimedRequest[] {
  const visits = [...Map.groupBy(logs, ({ proxy }) => proxy)].flatMap(([{ name, isOwn }, own]) => {
    const { requests } = readRequests(name, own, start);
    const isOfStack = (request: TimedRequest) =>
      !isUnrouted(request) && (isOwn || routers.some((router) => `-${request.traefik?.router}`.endsWith(`-${router}`)));

    const routed = requests.filter(isOfStack);
    const working = new Map(
      routed.flatMap(({ path, status, traefik }) => (status < 400 ? [[path, traefik?.router]] : [])),
    );
    const broken = new Set(routed.flatMap(({ path, time, isFailure }) => (isFailure && time < start ? path : [])));

    // A log may lack the host, and another site may have the same path. Then the page's own route still answers.
    const isSilent = findSilences(routed, requests.at(-1)?.time ?? start);
    const isLost = ({ path, time }: TimedRequest) => working.has(path) && isSilent(working.get(path), time);
    const scans = requests.filter((request) => request.time < start && isUnrouted(request) && !isLost(request));
    const scanned = new Set(scans.map(({ path }) => path));

    return requests.flatMap((request) => {
      const { path, time } = request;
      if (time < start) return [];
      if (isUnrouted(request)) return isLost(request) && !scanned.has(path) ? { ...request, isFailure: true } : [];
      return isOfStack(request) && (working.has(path) || !broken.has(path)) ? request : [];
    });
  });
  return visits.sort((a, b) => a.time - b.time);
}
