import type { Cause } from '../cause';

export const errorResponses: Cause = {
  code: 'error-responses',
  connectionResult: 'fails',
  page: {
    title: 'A route answers its visitors with errors',
    what: 'The proxy’s access log shows that the last five or more requests to a route, or to one of its tasks, got no good answer, or that some of the requests keep failing. Swarmscope reads only the requests since the route’s tasks and the servers behind them started.',
    details: [
      'A request fails with a 5xx status, or if its visitor leaves after a second or more without an answer (499). It also fails with 400, 403 or 404 if all requests get that, and one of their pages had only good answers before. For 404, that has to be `/` or two pages. Traefik’s own 404s count for a route that it has dropped, if they have become much more frequent since. These statuses count once they have lasted ten seconds.',
      'The site is down, and the problem is an error, if nine in ten of its latest requests have failed, up to the last ten minutes. One page that never worked doesn’t make it so.',
      'Errors in the first 30 seconds after a change aren’t enough to fail a route. With 502, 503 or 504, `doctor --wait` gives the server a minute to start.',
      'If only some requests fail, Swarmscope reports the route when at least 10% get 502, 503 or 504, or at least 40% fail in any way. It stops after 20 successful requests in a row. It ignores the answers that the proxy gives itself, such as redirects and the 503 of a rate limit in nginx.',
      'nginx’s default log format has no host name, so Swarmscope uses a request only if its path leads to the same servers in all sites. It ignores a Traefik log that leaves out successful requests.',
    ],
    fix: 'Correct the first error that the report quotes. If a service has just changed, roll it back.',
  },
};
