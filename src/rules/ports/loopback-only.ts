import type { Cause } from '../cause';

export const loopbackOnly: Cause = {
  code: 'loopback-only',
  connectionResult: 'fails',
  page: {
    title: 'A server listens only on its loopback address',
    what: 'Other containers and published ports can’t reach a server that listens on 127.0.0.1.',
    fix: 'Let the server listen on 0.0.0.0.',
  },
};
