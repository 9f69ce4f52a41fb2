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
/** The part of a route's requests that has to be lost. */
const minShares = { pages: 0.1, onePage: 0.25 };
/** So many served requests show that a route is busy, and so many lost pages that no scanner asks for them. */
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
  const good = own.filter(({ status, time }) => status < 400 && time <= (change?.time ?? now));
  const paths = new Set(good.map(({ path }) => path));
  const hosts = new Set(good.map(({ host }) => host));
  const known = ofProxy.filter((request) => isUnrouted(request) && paths.has(request.path) && hosts.has(request.host));

  const lost = change ? listLostSince(change.time, own, known, now) : listHandedOver(own, known, now);
  const last = lost.at(-1);
  if (!last || last.time < now - times.window) return undefined;

  // A proxy may have no route for a moment, and then serve everybody again.
  if (own.filter(({ time }) => time > last.time).length >= least.served) return undefined;

  const isAsked = (name: string) => lost.some(({ host = name }) => host === name);
  return { requests: lost, hosts: change?.lostHosts.filter(isAsked) ?? [] };
}

const countPages = (requests: readonly TimedRequest[]): number => new Set(requests.map(({ path }) => path)).size;

/** Compares shares, because a busy log has a gap. A scanner asks for the front page too, so one page needs a larger share. */
function listLostSince(start: number, own: readonly TimedRequest[], known: readonly TimedRequest[], now: number) {
  const shareOf = (isCounted: (request: TimedRequest) => boolean) => {
    const { length } = known.filter(isCounted);
    return length && length / (length + own.filter(isCounted).length);
  };
  const lost = listRisen(known, start, now);
  const share = shareOf(({ time }) => time > start);
  const minShare = countPages(lost) > 1 ? minShares.pages : minShares.onePage;

  return share >= Math.max(minShare, rise * shareOf(({ time }) => time <= start)) ? lost : [];
}

/** A second deployment overwrites the previous spec. The log still shows a busy route whose visitors all lost it at once. */
function listHandedOver(own: readonly TimedRequest[], known: readonly TimedRequest[], now: number): TimedRequest[] {
  const end = own.at(-1)?.time ?? now;
  const lost = listRisen(known, end, now);
  const wasBusy = own.filter(({ time }) => time > end - times.window).length >= least.served;
  const isAbrupt = (lost[0]?.time ?? now) - end <= times.handover && end > now - times.window;

  return wasBusy && isAbrupt && countPages(lost) >= least.pages ? lost : [];
}
