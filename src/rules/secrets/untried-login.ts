import type { Cause } from '../cause';

export const untriedLogin: Cause = {
  code: 'untried-login',
  connectionResult: 'partly checked',
  page: {
    title: 'The login wasn’t tried',
    what: 'The client reaches the server’s port, but Swarmscope can’t compare its password with the server’s. One of them is in a secret, or the server’s variables don’t create that user.',
    fix: 'Give both services the same secret. Otherwise, the client’s log shows whether the server accepts it.',
  },
};
