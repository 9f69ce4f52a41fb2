import type { Cause } from '../cause';

export const noWayOut: Cause = {
  code: 'no-way-out',
  connectionResult: 'fails',
  page: {
    title: 'A service can’t reach a host outside the swarm',
    what: 'The service names an outside host, but all its networks are internal, so it has no gateway.',
    details: ['Swarmscope checks only that the service has a gateway, and never contacts the outside host.'],
    fix: 'Attach the service to a network that isn’t internal.',
  },
};
