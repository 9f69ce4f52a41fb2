import type { Cause } from '../cause';

export const behindLogin: Cause = {
  code: 'behind-login',
  connectionResult: 'works',
  page: {
    title: 'A route has a login in front of it',
    what: 'The proxy checks a password, or asks an authentication server, before it passes a request on. Swarmscope tested the way of a request that the login lets pass.',
    details: [
      'The route fails if the proxy can’t reach an authentication server in the swarm. Swarmscope assumes that a server outside the swarm answers, and that one with an unknown image listens on the given port.',
    ],
    fix: 'Nothing needs to change.',
  },
};
