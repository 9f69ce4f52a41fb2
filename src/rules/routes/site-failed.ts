import { say } from '../../formats/message';
import type { SwarmProblem } from '../../observation/finding';
import { theSwarm } from '../../observation/finding';
import type { Cause } from '../cause';

export const siteFailed: Cause = {
  code: 'site-failed',
  page: {
    title: 'A site doesn’t answer after a deployment',
    what: 'At the end of `doctor --wait`, an address of `--url` still gives no answer, a 5xx status or 404.',
    details: [
      'A site fails if two of its last four requests failed, and one of the last two. Any other status counts as an answer, also a redirect or 401. A certificate that Node doesn’t trust is no answer: name your own authority in `NODE_EXTRA_CA_CERTS`.',
    ],
    sample: 'Requests to https://shop.example.com/ still fail, with 502.',
    fix: 'Read the logs of the site and its proxy. If the application needs more than a minute to start, give it a health check, or raise `--min-uptime`.',
    manual: 'doctor.md#findings',
  },
};

/** An HTTP status, or the reason why there was none. */
export type SiteAnswer = number | string;

export interface Site {
  /** The URL without its login and its query. */
  readonly name: string;
  /** One answer for each second so far, in the order of the requests. */
  readonly answers: readonly SiteAnswer[];
}

/** So many answers decide. */
export const decidingAnswers = 4;

export const isFailedAnswer = (answer: SiteAnswer): boolean =>
  typeof answer === 'string' || answer === 404 || answer >= 500;

/** One lost request is no outage, and two answers in a row end one. */
function stillFails({ answers }: Site): boolean {
  const last = answers.slice(-decidingAnswers);
  return last.slice(-2).some(isFailedAnswer) && last.filter(isFailedAnswer).length >= Math.min(2, last.length);
}

export const findFailingSites = (sites: readonly Site[]): SwarmProblem[] =>
  sites.filter(stillFails).map(({ name, answers }) => ({
    code: siteFailed.code,
    message: say('Requests to {0} still fail, with {1}.', name, String(answers.findLast(isFailedAnswer))),
    fix: say("Read the logs of the site and its proxy. After a 404, check the route's host name and path."),
    severity: 'error',
    subject: { ...theSwarm, name },
    evidence: [],
  }));
