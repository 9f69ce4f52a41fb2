import type { Cause } from '../cause';

export const staleAlias: Cause = {
  code: 'stale-alias',
  connectionResult: 'fails',
  page: {
    title: 'A node keeps a service’s former aliases',
    what: 'After an update of a service’s aliases, a node may still resolve the old ones instead of the new ones.',
    fix: 'Remove the service and create it again, or use another name.',
  },
};
