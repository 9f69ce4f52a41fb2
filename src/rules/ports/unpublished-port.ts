import type { Cause } from '../cause';

export const unpublishedPort: Cause = {
  code: 'unpublished-port',
  connectionResult: 'fails',
  page: {
    title: 'Requests from outside don’t reach a proxy',
    what: 'The route uses a port that the proxy’s service doesn’t publish. The route is "partly checked" if the proxy publishes no port at all, or if a tunnel or another service may use that port.',
    fix: 'Publish that port, or move the route to a published port.',
  },
};
