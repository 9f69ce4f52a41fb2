import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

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

export function describeSiteFailed(url: string, answer: string): Description {
  return {
    code: siteFailed.code,
    message: say('Requests to {0} still fail, with {1}.', url, answer),
    fix: say("Read the logs of the site and its proxy. After a 404, check the route's host name and path."),
  };
}
