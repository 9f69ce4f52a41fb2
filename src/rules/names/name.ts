import type { Cause } from '../cause';

export const neededName: Cause = {
  code: 'name',
  level: 'doubt',
  page: {
    title: 'A task needs a name that no service has',
    what: 'A task fails on the copy of the swarm because a host name doesn’t resolve. In your real swarm, a standalone container or a DNS server may provide that name.',
    fix: 'Look the name up from a real container on the same network.',
  },
};
