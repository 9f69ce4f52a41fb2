import type { Cause } from '../cause';

export const proxyError: Cause = {
  code: 'proxy-error',
  connectionResult: 'fails',
  page: {
    title: 'A proxy ignores or refuses a route',
    what: 'The proxy doesn’t serve the route. The route is invalid or isn’t enabled, or the proxy doesn’t read the labels of its service.',
    fix: 'Correct the label or the setting that the report names.',
  },
};
