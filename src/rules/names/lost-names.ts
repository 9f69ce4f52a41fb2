import type { Cause } from '../cause';

export const namesLost: Cause = {
  code: 'lost-names',
  level: 'doubt',
  page: {
    title: 'Names no longer resolve',
    what: 'After the change, a service can’t resolve some names that it resolves now. Its application may use them, even if its settings don’t mention them.',
    fix: 'If the application needs one of the names, keep the shared network or the alias that provides it.',
  },
};
