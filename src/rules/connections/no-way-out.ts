import type { Cause } from '../cause';

export const noWayOut: Cause = {
  code: 'no-way-out',
  connectionResult: 'fails',
  page: {
    title: 'A service can’t reach a host outside the swarm',
    what: 'The service names an outside host, but all its networks are internal, so it has no gateway.',
    details: ['For a host outside the swarm, Swarmscope tests nothing else.'],
    fix: 'Attach the service to a network that isn’t internal.',
  },
};
