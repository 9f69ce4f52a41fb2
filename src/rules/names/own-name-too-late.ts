import type { Cause } from '../cause';

export const ownNameTooLate: Cause = {
  code: 'own-name-too-late',
  whileRunning: 'harms-requests',
  page: {
    title: 'A server needs its own name before it is healthy',
    what: 'The server logs that it can’t resolve its own name, never becomes healthy, and is replaced again and again.',
    rule: 'A service’s name resolves only to healthy tasks. A container’s own hostname is in its `/etc/hosts` from the start.',
    fix: 'Give the service that name as its `hostname`, or use `localhost` in the setting.',
    example: 'hostname: kafka',
  },
};
