import type { Cause } from '../cause';

export const proxyHealthCheck: Cause = {
  code: 'proxy-health-check',
  connectionResult: 'fails',
  page: {
    title: 'No server passes a proxy’s health check',
    what: 'The proxy sends requests only to servers that pass its own health check. The route is "partly checked" if Swarmscope can’t tell whether the check passes.',
    fix: 'Give the proxy’s health check a path and a port on which the server responds without an error.',
  },
};
