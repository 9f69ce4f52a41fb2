// Finds the requests of a route's visitors among those for which Traefik has found no route. Scanners cause such
// requests too, and the default format of the log names no host.
import { minute } from '../../../observation/ends';
import type { RouteChange } from './route-changes';
import type { TimedRequest } from './route-requests';

export interface LostRequests {
  readonly requests: readonly TimedRequest[];
  /** The host names that they were for, as far as the log or the previous spec tells. */
  readonly hosts: readonly string[];
}

/** Requests without a route are a site's own only if they have become so many times as frequent. */
const rise = 3;
/** In milliseconds: how far back requests count, and the longest pause between a route's last request and the first lost one. */
const times = { window: 10 * minute, handover: 10_000 };
/** Without a known change, a route has to have served so many requests, and to lose so many of its pages. */
const least = { served: 20, pages: 3 };

export const isUnrouted = ({ status, traefik }: TimedRequest): boolean =>
  status === 404 && ['', '-'].includes(traefik?.router ?? 'none');

/** Returns the requests since the last one of a route that Traefik has dropped. */
export function listRequestsOfDropped(
  own: readonly TimedRequest[],
  ofProxy: readonly TimedRequest[],
  now: number,
): TimedRequest[] {
  const ownPaths = new Set(own.map(({ path }) => path));
  const servedPaths = new Set(ofProxy.flatMap((request) => (isUnrouted(request) ? [] : request.path)));
  const unrouted = ofProxy.filter(isUnrouted).filter(({ path }) => ownPaths.has(path) || !servedPaths.has(path));
  return listRisen(unrouted, own.at(-1)?.time ?? now, now);
}

/** Returns the requests after a time, if they are many more than in as long a time before. */
function listRisen(requests: readonly TimedRequest[], start: number, now: number): TimedRequest[] {
  const later = requests.filter(({ time }) => time > start);
  const usual = requests.filter(({ time }) => time <= start && time > start - (now - start));
  return later.length >= rise * usual.length ? later : [];
}

/** Returns the requests that a working route took before, and no longer does. `change` is set if its labels have narrowed it. */
export function findLostRequests(
  own: readonly TimedRequest[],
  ofProxy: readonly TimedRequest[],
  change: RouteChange | undefined,
  now: number,
): LostRequests | undefined {
  const good = own.filter(({ status }) => status < 400);
  const paths = new Set(good.map(({ path }) => path));
  const hosts = new Set(good.map(({ host }) => host));
  const known = ofProxy.filter((request) => isUnrouted(request) && paths.has(request.path) && hosts.has(request.host));

  const lost = change ? listRisen(known, change.time, now) : listHandedOver(own, known, now);
  const last = lost.at(-1);
  if (!last || last.time < now - times.window) return undefined;

  // A proxy has no route for a moment while it replaces one, and then serves the same requests again.
  const isBack = !change?.keptHosts.length && good.some(({ time, host }) => time > last.time && host === last.host);
  if (isBack && lost.every(({ path }) => good.some((one) => one.time > last.time && one.path === path)))
    return undefined;

  const isLost = (host: string) => !good.some((one) => one.host === host && one.time > last.time);
  const logged = [...new Set(lost.flatMap(({ host }) => host ?? []))];
  const named = change?.lostHosts ?? [];
  return {
    requests: lost,
    hosts: logged.length > 0 ? logged.filter((host) => named.includes(host) && isLost(host)) : named,
  };
}

/** A second deployment overwrites the previous spec. The log still shows a busy route whose visitors all lost it at once. */
function listHandedOver(own: readonly TimedRequest[], known: readonly TimedRequest[], now: number): TimedRequest[] {
  const end = own.at(-1)?.time ?? now;
  const lost = listRisen(known, end, now);
  const wasBusy = own.filter(({ time }) => time > end - times.window).length >= least.served;
  const isAbrupt = (lost[0]?.time ?? now) - end <= times.handover && end > now - times.window;

  return wasBusy && isAbrupt && new Set(lost.map(({ path }) => path)).size >= least.pages ? lost : [];
}
