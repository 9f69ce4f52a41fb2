import type { Cause } from '../cause';

export const tooManyConnections: Cause = {
  code: 'too-many',
  connectionResult: 'not checked',
  page: {
    title: 'There are too many connections to test',
    what: 'Swarmscope reached its limit on the number of connections before it got to this one.',
    fix: 'Examine one stack at a time.',
  },
};
