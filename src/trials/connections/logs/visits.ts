// Says what the visitors of a route or of an asked address get.
import type { Service } from '../../../api';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import type { TriedConnection } from '../connection';
import { routeLabel } from '../map/connection-map';
import { labelsOf } from '../roles';
import { abandoned } from './access-log';

export interface Visit {
  /** An HTTP status, or the reason why there was none. */
  readonly status: number | string;
  readonly isFailure: boolean;
  /** True if a rate limit has refused it. */
  readonly isLimited?: boolean;
}

/** Counts the answers of each kind: "7 × 500, 1 × 502". */
export const countAnswers = (visits: readonly Pick<Visit, 'status'>[]): string =>
  [...Map.groupBy(visits, ({ status }) => status)]
    .map(([status, same]) => `${same.length} × ${status}${status === abandoned ? ' (no answer)' : ''}`)
    .join(', ');

const countGood = (visits: readonly Visit[]): number =>
  visits.filter(({ isFailure, isLimited }) => !isFailure && !isLimited).length;

/** Returns the share of good answers, now and before. */
export function describeVisits(site: string, now: readonly Visit[], before: readonly Visit[]): Message {
  const share = (visits: readonly Visit[]) =>
    say('{0} of {1} ({2})', countGood(visits), visits.length, countAnswers(visits));

  return before.length === 0
    ? say('Good answers from {0}: {1}.', site, [share(now)])
    : say('Good answers from {0}: {1} now, and {2} before.', site, [share(now)], [share(before)]);
}

/** True for a route that visitors ask for, and false for a server that a proxy only lists. */
export const isSite = ({ kind, url }: TriedConnection): boolean =>
  kind === 'route' || (kind === 'upstream' && url !== undefined);

export const hostRule = /\bHost\(\s*[`"]([\w.-]+)/;

/** Returns the name under which visitors know a route: its host and its path. */
export function nameSite(route: TriedConnection, owner: Service | undefined): string {
  const { url, service, proxy = service, router } = route;
  // A route without tasks has got no request.
  const rule = url === undefined && owner ? labelsOf(owner)[`traefik.http.routers.${router}.rule`] : undefined;
  const label = hostRule.exec(rule ?? '')?.[1] ?? routeLabel(route);
  return label.startsWith('/') ? proxy + label : label;
}
