import { say } from '../../formats/message';
import type { Cause } from '../cause';

export const errorResponses: Cause = {
  code: 'error-responses',
  connectionResult: 'fails',
  page: {
    title: 'A route answers its visitors with errors',
    what: 'The proxy’s access log shows that the last five or more requests to a route, to one of its pages or to one of its tasks got no good answer, or that some of the requests keep failing. Swarmscope judges only the requests since the route’s tasks and the servers behind them started.',
    details: [
      'A request fails with a 5xx status, or if its visitor leaves after a second or more without an answer (499). It also fails with 400, 403 or 404 if all requests get that, and one of their pages had only good answers before. For 404, that has to be `/` or two pages. Traefik’s own 404s count for a route that it has dropped, if they have become much more frequent since. These statuses count once they have lasted ten seconds.',
      'The site is down, and the problem is an error, if nine in ten of its latest requests have failed, up to the last ten minutes. One page that never worked doesn’t make it so.',
      'A page fails if it used to work, and its last five or more requests have failed over ten seconds. Paths that differ only in an ID are one page, and a folder is judged like a page. A 404 counts for a page without an ID. Any other 400, 403, 404 or 405 counts only if it began with a change. A page without a good answer in the log fails after ten 5xx answers over a minute.',
      'During an update, a page is judged by the answers of the new tasks, from their first one. Only Traefik logs which task has answered, so with another proxy good answers count once the last new task runs. If new tasks have never served a page that worked, three failures can be enough.',
      'Errors in the first 30 seconds after a change aren’t enough to fail a route. With 502, 503 or 504, `doctor --wait` gives the server a minute to start.',
      'If only some requests fail, Swarmscope reports the route when at least 10% get 502, 503 or 504, or at least 40% fail in any way. It stops after 20 successful requests in a row. It ignores the redirects and login prompts that the proxy gives itself, and WebSockets.',
      'A rate limit’s refusal (429, or 503 in nginx) is never a good answer. It is a failure if all requests get it, or if the refusals began with a change.',
      'nginx’s default log format has no host name, so Swarmscope uses a request only if its path leads to the same servers in all sites, and then names the proxy in place of the sites. A log in another format, or one that leaves out successful requests, is listed under "Not checked".',
    ],
    fix: 'Correct the first error that the report quotes. If a service has just changed, roll it back.',
  },
};

export const raiseLimit = say(
  'Raise the rate limit, or make it tell the visitors apart. Behind the routing mesh, they share one address.',
);
