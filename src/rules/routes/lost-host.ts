import type { Cause } from '../cause';

export const lostHost: Cause = {
  code: 'lost-host',
  level: 'doubt',
  clause: 'a host name is no longer served',
  page: {
    title: 'A host name is no longer served',
    what: 'A proxy sends the requests for a host name to a service. The service stays, but after the change those requests no longer reach it.',
    fix: 'Check the spelling of the host name. If the site moves, keep a route or a redirect for its old name.',
  },
};
