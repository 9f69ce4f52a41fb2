// Decides how long `doctor --wait --url` asks its sites, and sums up their answers.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Observation } from '../../observation/observation';
import { findLastSpell } from '../../observation/spells';
import type { SwarmProblem, Unchecked } from '../../observation/swarm-problem';
import { shortList, standingLimit } from '../../observation/swarm-problem';
import { errorResponses } from '../../rules/routes/error-responses';
import type { Site } from '../../rules/routes/site-failed';
import {
  findFailingSites,
  isFailedVisit,
  isFailingSite,
  listVisits,
  provingAnswers,
} from '../../rules/routes/site-failed';
import { changedJustBefore, offerRollback } from '../../rules/updates/rollback-advice';
import type { TriedConnection } from '../connections/connection';
import { mayBeProxyStatus } from '../connections/logs/access-log';
import { startTime } from '../connections/logs/logged-swarm';
import { minFailures } from '../connections/logs/shares';
import { countAnswers, describeVisits, isSite, nameSite } from '../connections/logs/visits';

export interface SiteWatch {
  readonly sites: readonly Site[];
  /** Sends no further request, and waits for the open ones. */
  stop(): Promise<void>;
  resume(): void;
}

/** In milliseconds. */
const times = {
  /** For so long after a change, a proxy may still serve the old routes. Traefik reads the labels every 15 seconds. */
  refresh: 20_000,
  /** A site that fails is asked for at least so long after its tasks are steady. */
  retry: 12_000,
};

/** True if asking on wouldn't change the result. The times since the last change and since steady tasks are in milliseconds. */
export function areSitesSettled(sites: readonly Site[], sinceChange: number, sinceSteady: number): boolean {
  const works = (site: Site) =>
    site.answers.length >= provingAnswers && !listVisits(site).slice(-provingAnswers).some(isFailedVisit);
  // After a good answer, the failures may have ended.
  const failsNow = (site: Site) => isFailingSite(site) && listVisits(site).slice(-1).some(isFailedVisit);

  const age = Math.max(sinceChange, sinceSteady);
  if (sites.every(works)) return age >= times.refresh;
  return sites.some(failsNow) && age >= startTime && sinceSteady >= times.retry;
}

/** True if none of a site's last requests has got a good answer. */
export function hasStopped(site: Site): boolean {
  const last = listVisits(site).slice(-minFailures);
  return last.length === minFailures && last.every(isFailedVisit);
}

/** Traefik's own health page. */
const pingPath = /\/ping\/?$/;

/** Says that a site wasn't checked, if its proxy may have given all its answers without asking a server. */
export function describeProxyAnswers(site: Site): Message[] {
  const { name } = site;
  const good = listVisits(site).filter(({ isFailure }) => !isFailure);
  const mayBeOwn = good.every(({ status }) => mayBeProxyStatus(status) || status === 429);
  if (good.length === 0 || !(pingPath.test(name) || mayBeOwn)) return [];

  return [
    say(
      "The site behind {0} wasn't checked, because a proxy may give these answers itself: {1}. Pass the address of a page that the application serves without a login.",
      name,
      countAnswers(good),
    ),
  ];
}

/** Returns the share of good answers since a site began to fail or to work, and that before. */
export function describeSite(site: Site): Message[] {
  const visits = listVisits(site);
  if (visits.length === 0 || (describeProxyAnswers(site).length > 0 && !isFailingSite(site))) return [];

  const recovered = visits.findLastIndex(isFailedVisit) + 1;
  const failing = visits.length - findLastSpell(visits, isFailedVisit, provingAnswers).results.length;
  const start = isFailingSite(site) || recovered === visits.length ? failing : recovered;
  return [describeVisits(site.name, visits.slice(start), visits.slice(0, start))];
}

/** Says that certificates weren't checked, unless a request has tried that of each route. */
export function describeCertificates(routes: readonly TriedConnection[], asked: readonly Site[]): Unchecked[] {
  const tried = asked.filter(({ name }) => name.startsWith('https:')).map(({ name }) => new URL(name).hostname);
  const sites = routes.map((route) => nameSite(route, undefined).split('/')[0] ?? '');
  const names = shortList(sites.filter((site) => !tried.includes(site)));
  if (!names) return [];

  const line = say(
    "The certificates of these sites weren't checked, because an expired one leaves no line in an access log: {0}. A request over HTTPS tries them, as with --wait and --url.",
    names,
  );
  return [standingLimit(say('the sites’ certificates (--wait with --url)'), line)];
}

/** Returns the problem of each asked site that fails. One whose route has changed just before gets a rollback. */
export function explainFailingSites(
  sites: readonly Site[],
  routes: readonly TriedConnection[],
  swarm: Observation,
): (SwarmProblem & { readonly connections: readonly TriedConnection[] | undefined })[] {
  return sites.flatMap((site) => {
    const { hostname, port, protocol } = new URL(site.name);
    const isAsked = (route: TriedConnection) =>
      isSite(route)
        ? nameSite(route, undefined).split('/')[0] === hostname
        : route.kind === 'port' && route.port === (Number(port) || (protocol === 'https:' ? 443 : 80));
    const asked = routes.filter(isAsked);
    const servers = asked.flatMap(({ leadsTo = [] }) => leadsTo);

    // A site gets one request each second.
    const first = swarm.now - 1_000 * findLastSpell(listVisits(site), isFailedVisit, provingAnswers).results.length;
    const changed = (swarm.services ?? []).filter(
      (service) => servers.includes(service.Spec.Name) && changedJustBefore(service, { first }),
    );
    const names = changed.map(({ Spec }) => Spec.Name);
    const connections = findBrokenWays(site, asked);
    return findFailingSites([site]).map((problem) => ({ ...problem, ...offerRollback(problem, names), connections }));
  });
}

/** Returns a site's routes, or else its port, if the copy shows that they account for each of its answers. */
function findBrokenWays(site: Site, asked: readonly TriedConnection[]): readonly TriedConnection[] | undefined {
  const ways = asked.some(isSite) ? asked.filter(isSite) : asked;
  const isBroken = ({ result, code }: TriedConnection) => result === 'fails' && code !== errorResponses.code;
  return ways.length > 0 && ways.every(isBroken) && listVisits(site).every(isFailedVisit) ? ways : undefined;
}
