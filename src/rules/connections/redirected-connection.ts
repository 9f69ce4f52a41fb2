import type { Cause } from '../cause';

export const redirectedConnection: Cause = {
  code: 'redirected-connection',
  isRemark: true,
  page: {
    title: 'A connection leads to another service',
    what: 'The connection still works after the change, but it reaches a different service.',
    fix: 'Make sure that you intend this.',
  },
};
