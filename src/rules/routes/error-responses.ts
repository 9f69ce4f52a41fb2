import type { Cause } from '../cause';

export const errorResponses: Cause = {
  code: 'error-responses',
  connectionResult: 'fails',
  page: {
    title: 'A route answers its visitors with errors',
    what: 'The proxy’s access log has a 5xx status for the last five or more requests of a route, all since its tasks and the servers behind them started.',
    details: [
      'The first 30 seconds after a change decide nothing. With 502, 503 or 504, `doctor --wait` gives the server a minute to start.',
      'The default format of nginx has no host name, so a request counts only if its path leads to the same servers in all sites. A log of Traefik that leaves out the successes is ignored.',
    ],
    fix: 'Correct the error that the service logs, or roll it back.',
  },
};
