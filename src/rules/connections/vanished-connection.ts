import type { Cause } from '../cause';

export const vanishedConnection: Cause = {
  code: 'vanished-connection',
  isRemark: true,
  page: {
    title: 'A connection is no longer declared',
    what: 'The change removes a working route, a published port, or a host name in a service’s settings.',
    fix: 'Make sure that no client still needs the connection.',
  },
};
