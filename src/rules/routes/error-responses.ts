import type { Cause } from '../cause';

export const errorResponses: Cause = {
  code: 'error-responses',
  connectionResult: 'fails',
  page: {
    title: 'A route answers its visitors with errors',
    what: 'The proxy’s access log shows that the last five or more requests to a route, or to one of its tasks, got a 5xx status, or that some of the requests keep getting one. Swarmscope reads only the requests since the route’s tasks and the servers behind them started.',
    details: [
      'Errors in the first 30 seconds after a change aren’t enough to fail a route. With 502, 503 or 504, `doctor --wait` gives the server a minute to start.',
      'If only some requests fail, Swarmscope reports the route when at least 10% get 502, 503 or 504, or at least 40% get any 5xx status. It stops after 20 successful requests in a row. It ignores the answers that the proxy gives itself, such as redirects and the 503 of a rate limit in nginx.',
      'nginx’s default log format has no host name, so Swarmscope uses a request only if its path leads to the same servers in all sites. It ignores a Traefik log that leaves out successful requests.',
    ],
    fix: 'Correct the error that the service logs, or roll it back.',
  },
};
