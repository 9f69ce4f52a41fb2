// Judges each page of a route against its own past, because static files and a health page can hide a dead API.
import { minute } from '../../../observation/ends';
import { abandoned, isProxyAnswer } from './access-log';
import type { Rollout } from './rollout';
import type { TimedRequest } from './route-requests';
import { isServerError } from './route-requests';
import { isUnreached, minFailures, rolloutTime } from './shares';

export interface FailingPage {
  /** The paths that fail, or their folder. They have no IDs. */
  readonly paths: readonly string[];
  /** The requests since the last good answer, the oldest first. */
  readonly failures: readonly TimedRequest[];
  /** The time of the last good answer, if the log has one. */
  readonly lastGood: number | undefined;
  /** False if the failures since the route's last change are too few, or too close together, for a verdict. */
  readonly isSure: boolean;
}

/** In milliseconds since 1970. */
export interface Period {
  /** The route's last change. */
  readonly since: number;
  /** Before this time, a busy log has a gap, in which a page may have recovered. */
  readonly wholeFrom: number;
  readonly now: number;
  /** The last update of the route's servers. Its new tasks count from their first answer. */
  readonly rollout?: Rollout | undefined;
}

/** In milliseconds. */
const times = {
  /** Older failures are history. */
  window: 10 * minute,
  /** A visitor who reloads a page causes several failures, but not for so long. */
  lasting: 10_000,
  /** The first task of an update may start so long before the last one. */
  update: 2 * minute,
};
/** So many failures count even in a log that is too busy to show a longer time. */
const flood = 20;
/** So many earlier answers show how often a page usually fails. */
const usualAnswers = 20;
/** A series of failures is chance, unless the page's past makes it less likely than this. */
const maxChance = 1e-4;
/** Without a past, a page needs so many server errors over so many milliseconds. */
const withoutPast = { errors: 10, span: minute };
/** A page is in use if it has got so many good answers. */
const minUses = 3;
/** More pages than these go by the name of their folder. */
const maxNamed = 3;

const word = /^(?:[a-z]{1,16}(?:[A-Z][a-z]{2,15}){0,3}(?:[-_][a-z]{1,16}){0,2}|v\d{1,2}|[A-Z][a-z]{2,15}|)$/;
const script = /\.(?:php|aspx?|jsp|cgi|html?)$/;
const staticFile = /\*\.\w+$/;
const fileType = /\.[a-z]{2,5}\d?$/;

/** Replaces each part of a path that isn't plain words, such as an ID, a token or the name of a static file. */
export function maskPath(path: string): string {
  const maskPart = (part: string) =>
    word.test(part.replace(script, '')) ? part : `*${part.includes('@') ? '' : (fileType.exec(part)?.[0] ?? '')}`;
  return path.startsWith('/') ? path.split('/').slice(0, 12).map(maskPart).join('/') : '/*';
}

/** Matches the member of a collection, as in `/users/anna`. That is an ID, even if it looks like a word. */
const member = /(?<=\/[\w-]+s\/)[^/*]+(?=\/|$)/g;

const hasPlaceholder = (page: string): boolean => page.includes('*');

/** Returns the folders above a page, each with two stars at its end, and the page itself. */
const listPlaces = (page: string): string[] => [
  ...[...page.matchAll(/(?<=.)\//g)].map(({ index }) => `${page.slice(0, index + 1)}**`),
  page,
];

/** A proxy may redirect by itself, but the redirect that answers a form comes from the application. */
const isSuccess = (request: TimedRequest): boolean =>
  request.status < 400 &&
  (!isProxyAnswer(request) || (request.method === 'POST' && [302, 303].includes(request.status)));

const isRefused = ({ status }: TimedRequest): boolean => [400, 403, 404, 405].includes(status);
const isBroken = (request: TimedRequest): boolean =>
  !request.isLimited && (isServerError(request) || request.status === abandoned);

const isApplicationError = (request: TimedRequest): boolean =>
  request.status === 404 || (isServerError(request) && !isUnreached(request));

const spanOf = (requests: readonly TimedRequest[]): number => (requests.at(-1)?.time ?? 0) - (requests[0]?.time ?? 0);

interface PageRequest {
  readonly request: TimedRequest;
  readonly page: string;
}

const methodOf = ({ method }: TimedRequest): string => (method === 'HEAD' ? 'GET' : method);

/** During a rollout, a good answer may be an old task's, and any task may be out of reach for a moment. */
function listTelling(requests: readonly TimedRequest[], { rollout, since }: Period): readonly TimedRequest[] {
  if (!rollout) return requests;

  return requests.filter((request) => {
    const author = rollout.authorOf(request);
    if (request.time < rollout.from) return true;
    if (author === 'old' || (request.time <= since && isUnreached(request))) return false;
    return author === 'new' || !isSuccess(request);
  });
}

export interface UnseenPage {
  readonly name: string;
  /** The usual time between two of its requests, in milliseconds. */
  readonly gap: number;
}

/** Returns the pages that were in use before a rollout, and that no new task has answered. The busiest comes first. */
export function findUnseenPages(requests: readonly TimedRequest[], period: Period): UnseenPage[] {
  const { rollout } = period;
  if (!rollout) return [];

  const nameOf = (request: TimedRequest) => {
    const page = maskPath(request.path).replace(member, '*');
    return methodOf(request) === 'GET' ? page : `${request.method} ${page}`;
  };
  const recent = listTelling(requests, period).filter(({ time }) => time > rollout.from - times.window);
  const seen = new Set(recent.filter(({ time }) => time >= rollout.from).map(nameOf));
  const used = recent.filter((request) => isSuccess(request) && !staticFile.test(maskPath(request.path)));

  return [...Map.groupBy(used, nameOf)]
    .filter(([name, { length }]) => length >= minUses && !seen.has(name))
    .map(([name, own]) => ({ name, gap: (rollout.from - (own[0]?.time ?? 0)) / own.length }))
    .sort((a, b) => a.gap - b.gap);
}

/** Returns the pages and folders whose requests have all failed since their last good answer. */
export function findFailingPages(requests: readonly TimedRequest[], period: Period): FailingPage[] {
  const found: FailingPage[] = [];

  for (const own of Map.groupBy(listTelling(requests, period), methodOf).values()) {
    const visits = own.map((request) => ({ request, page: maskPath(request.path) }));
    const opened = new Set(visits.flatMap(({ request, page }) => (isSuccess(request) ? page : [])));
    // A scanner asks for pages that never worked, and a login prompt shows nothing about the page behind it.
    const telling = visits.filter(
      ({ request, page }) => isSuccess(request) || isBroken(request) || (isRefused(request) && opened.has(page)),
    );

    const entries = telling.flatMap((visit) => listPlaces(visit.page).map((place) => ({ ...visit, place })));
    const failing = [...Map.groupBy(entries, ({ place }) => place)].flatMap(
      ([place, same]) => judgePlace(place, same, period) ?? [],
    );

    // A sure verdict goes first, and a folder stands for its pages.
    const taken = new Set<TimedRequest>();
    failing.sort((a, b) => Number(b.isSure) - Number(a.isSure) || b.failures.length - a.failures.length);
    for (const page of failing) {
      if (page.failures.some((failure) => taken.has(failure))) continue;

      found.push(page);
      for (const failure of page.failures) taken.add(failure);
    }
  }
  return found;
}

function judgePlace(place: string, visits: readonly PageRequest[], period: Period): FailingPage | undefined {
  const requests = visits.map(({ request }) => request);
  const start = requests.findLastIndex(isSuccess) + 1;
  const past = requests.slice(0, start);
  const run = visits.slice(start);
  const counts = countsRefusals(past, requests.slice(start), period);

  const failed = run.filter(({ request, page }) => isBroken(request) || counts(request, page));
  const failures = failed.map(({ request }) => request);
  const { since, now, rollout } = period;
  const isNew = ({ time }: TimedRequest) => (rollout ? time >= rollout.from : time > since);
  const recent = failures.filter((request) => isNew(request) && request.time > now - times.window);
  // The first answer of a new task is a reason to look again.
  const failsSinceRollout = rollout !== undefined && !past.some(isNew) && recent.every(isApplicationError);
  // One deleted or damaged record says nothing about the others.
  const isOneRecord = hasPlaceholder(place) && new Set(failures.map(({ path }) => path)).size < 2;
  if (recent.length < (failsSinceRollout ? 1 : 2) || isOneRecord) return undefined;

  const isCurrent = recent.some(({ time }) => time >= period.wholeFrom);
  const pages = [...new Set(failed.map(({ page }) => page))];
  const names = pages.length > maxNamed ? [place.replace('**', '*')] : pages;
  const paths = [...new Set(names.map((name) => name.replace(member, '*')))];

  if (past.length === 0) {
    // Odd addresses can make a sound application fail, so the page needs a name.
    const errors = recent.filter(isServerError);
    const lasts = errors.length >= withoutPast.errors && spanOf(errors) >= withoutPast.span;
    return lasts && !place.startsWith('/*') ? { paths, failures, lastGood: undefined, isSure: isCurrent } : undefined;
  }

  const usual = past.slice(-usualAnswers);
  const failureRate = (usual.filter((request) => !isSuccess(request)).length + 1) / (usual.length + 2);
  if (failureRate ** Math.max(failures.length, minFailures) > maxChance) return undefined;

  const lasts = spanOf(recent) >= times.lasting;
  const areMany = recent.length >= flood || (recent.length >= minFailures && lasts);
  // Fewer are enough if the new tasks have never served the page, although they had the time to start.
  const outlastsStart = (recent.at(-1)?.time ?? 0) >= (rollout?.from ?? 0) + rolloutTime;
  const isNoChance = failsSinceRollout && lasts && outlastsStart && failureRate ** recent.length <= maxChance;
  return { paths, failures, lastGood: past.at(-1)?.time, isSure: (areMany || isNoChance) && isCurrent };
}

/**
 * Returns a function that says whether a refusal is the page's failure. A deleted record and a visitor without a right
 * cause refusals too, so only the 404 of a fixed page counts without a change.
 */
function countsRefusals(past: readonly TimedRequest[], run: readonly TimedRequest[], { since, rollout }: Period) {
  const lastGood = past.at(-1)?.time ?? 0;
  const beganWithChange =
    lastGood <= since + rolloutTime && (run[0]?.time ?? 0) >= (rollout?.from ?? since) - times.update;
  // One good answer may have come from another version, or another site.
  const hasWorked = past.filter(isSuccess).length >= 2;

  return ({ status }: TimedRequest, page: string): boolean =>
    hasWorked && (beganWithChange || (status === 404 && !hasPlaceholder(page)));
}
