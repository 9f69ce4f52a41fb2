import type { Cause } from '../cause';

export const standbyRoute: Cause = {
  code: 'standby',
  connectionResult: 'works',
  page: {
    title: 'A route is a fallback for another one',
    what: 'Another route takes the same requests, and this one has a lower priority on purpose. Swarmscope tested that the proxy accepts the route and reaches its server.',
    fix: 'Nothing needs to change. If this route should get the requests now, give it the higher priority.',
  },
};
