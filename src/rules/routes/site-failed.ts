import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { findLastSpell } from '../../observation/spells';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { theSwarm } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import { raiseLimit } from './error-responses';

export const siteFailed: Cause = {
  code: 'site-failed',
  provenBy: 'swarm',
  page: {
    title: 'A site doesn’t answer after a deployment',
    what: 'At the end of `doctor --wait`, a site that you passed with `--url` still doesn’t answer, or answers with a 4xx or 5xx status. Redirects without end count too. 401 and 407 don’t, 403 counts only if the address has worked earlier in the wait, and 429 only if more than four in five requests get it.',
    details: [
      'A site fails if at least two of the last four requests failed, including one of the last two. It also fails if requests have failed again and again since the tasks became steady, for example because one replica is broken. After twelve successful requests in a row, the earlier failures no longer count.',
      '`doctor` follows up to 20 redirects to the same host, with their cookies. A redirect to another host, a login prompt or an answer to `/ping` may come from the proxy instead of your application, so the report lists such a site under "Not checked". A request fails if Node.js doesn’t trust the site’s certificate. If you have your own certificate authority, set `NODE_EXTRA_CA_CERTS` to its certificate file.',
    ],
    sample: 'Requests to https://shop.example.com/ still fail, with 502.',
    fix: 'Read the logs of the site and its proxy. If the application needs more than a minute to start, give it a health check, or raise `--min-uptime`.',
    manual: 'doctor.md#ask-the-site',
  },
};

/** An HTTP status, or the reason why there was none. */
export type SiteAnswer = number | string;

export interface Site {
  /** The URL without its login and its query. */
  readonly name: string;
  /** One answer for each second so far, in the order of the requests. */
  readonly answers: readonly SiteAnswer[];
  /** The number of answers from before the tasks became steady. */
  readonly steadyFrom?: number;
}

/** So many good answers in a row show that a site works. A broken replica lets fewer through. */
export const provingAnswers = 12;

/** The answer of a site whose redirects don't end. */
export const endlessRedirects = 'redirect loop';

/** A demand for a login and a rate limit may come from the proxy, and show nothing about the site. */
const openStatuses = [401, 403, 407, 429];
/** The wait's own requests may exceed a sound rate limit, but not one that refuses more than this share. */
const maxLimitedShare = 0.8;

interface SiteVisit {
  readonly status: SiteAnswer;
  readonly isFailure: boolean;
  readonly isLimited: boolean;
}

/** Returns a site's answers, and whether each is a failure. A 403 is one only after the address has worked. */
export function listVisits({ answers }: Site): SiteVisit[] {
  const opened = answers.findIndex((status) => typeof status === 'number' && status < 300);
  const wasOpen = opened >= 0 && !answers.slice(0, opened).includes(403);
  const isChoked = answers.filter((status) => status === 429).length > maxLimitedShare * answers.length;

  return answers.map((status) => {
    const isLimited = status === 429;
    const isLockout = isLimited ? isChoked : status === 403 && wasOpen;
    return {
      status,
      isLimited,
      isFailure: typeof status === 'string' || isLockout || (status >= 400 && !openStatuses.includes(status)),
    };
  });
}

export const isFailedVisit = ({ isFailure }: { readonly isFailure: boolean }): boolean => isFailure;

/** One lost request is no outage, and two answers in a row end one. */
export function isDown(site: Site): boolean {
  const last = listVisits(site).slice(-4);
  return last.slice(-2).some(isFailedVisit) && last.filter(isFailedVisit).length >= Math.min(2, last.length);
}

function keepsFailing(site: Site): boolean {
  const { failures, runs } = findLastSpell(listVisits(site).slice(site.steadyFrom), isFailedVisit, provingAnswers);
  return failures.length >= 3 && runs >= 2;
}

export const isFailingSite = (site: Site): boolean => isDown(site) || keepsFailing(site);

export const findFailingSites = (sites: readonly Site[]): SwarmProblem[] =>
  sites.filter(isFailingSite).map((site) => {
    const steady = listVisits(site).slice(site.steadyFrom);
    const failed = steady.filter(isFailedVisit).length;
    const isPartial = keepsFailing(site);
    const last = listVisits(site).findLast(isFailedVisit)?.status;

    return {
      code: siteFailed.code,
      level: 'failure',
      subject: { ...theSwarm, name: site.name },
      message:
        last === endlessRedirects
          ? say('Requests to {0} are redirected in a loop.', site.name)
          : say('Requests to {0} still fail, with {1}.', site.name, String(last)),
      sites: [{ name: site.name, isDown: !isPartial }],
      evidence: isPartial
        ? [say('{0} of {1} requests have failed since the tasks became steady.', failed, steady.length)]
        : [],
      fix: adviseOn(last, isPartial),
    };
  });

function adviseOn(answer: SiteAnswer | undefined, isPartial: boolean): Message {
  if (answer === endlessRedirects)
    return say('Find the redirect that matches its own target, in the proxy or in the application.');
  if (answer === 429) return raiseLimit;
  if (isPartial)
    return say(
      "Some requests work, so one replica or the way to its node may be broken. Read each task's log, and test the traffic between the nodes with --probe.",
    );
  return say(
    "Read the logs of the site and its proxy. After a 404, check the route's host name and path. After a 400 or 403, check the allowed hosts and addresses.",
  );
}
