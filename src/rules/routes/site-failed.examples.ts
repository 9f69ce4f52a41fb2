import { english } from '../../formats/message';
import { describeProblem } from '../testing/finders';
import { table } from '../testing/table';
import type { Site, SiteAnswer } from './site-failed';
import { endlessRedirects, findFailingSites } from './site-failed';

const findProblems = (site: Site): string[] =>
  findFailingSites([site]).map((problem) => [describeProblem(problem), ...problem.evidence.map(english)].join('\n'));

const answering = (...answers: SiteAnswer[]) => ({ answers });
const isDown = 'FIX: Read the logs';
const flapping = [502, 200, 200, 502, 200, 200, 502, 200, 200];

export const tables = [
  table(
    findProblems,
    [
      'a site keeps answering with 502',
      { name: 'shop', answers: [200, 200, 502, 502] },
      /^failure: .* with 502\.\nFIX: Read the logs[^\n]*$/,
    ],
    ['it answers with 404', answering(200, 200, 404, 404), isDown],
    ['it doesn’t answer', answering(200, 200, 'timeout', 'timeout'), isDown],
    ['its redirects don’t end', answering(endlessRedirects), /in a loop.*Find the redirect/s],
    ['only one request is lost', answering(200, 200, 200, 502)],
    ['it has recovered', answering(502, 502, 200, 200)],
    ['it has recovered from a longer outage', answering(502, 502, 502, 200, 200)],
    ['it asks for a login', answering(200, 401, 401)],
    ['it has always answered with 403', answering(403, 403)],
    ['it has redirected before the 403', answering(302, 403, 403)],
    ['it has worked before the 403', answering(200, 403, 403), isDown],
    ['it has answered with 403 before it worked, too', answering(403, 200, 403, 403)],
    ['a rate limit refuses nearly everyone', answering(200, 429, 429, 429, 429, 429), 'FIX: Raise the rate limit'],
    ['a rate limit only slows the wait’s requests', answering(200, 200, 200, 429, 429, 429)],
    ['it fails again and again', answering(...flapping), /Some requests work.*3 of 9 requests/s],
    ['it did so only before the tasks became steady', { answers: flapping, steadyFrom: 4 }],
  ),
];
