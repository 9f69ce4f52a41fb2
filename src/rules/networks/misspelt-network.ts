import type { Cause } from '../cause';

export const misspeltNetwork: Cause = {
  code: 'misspelt-network',
  isAboutFile: true,
  page: {
    title: 'An external network has almost the same name as the proxy’s',
    what: 'Docker refuses the stack, because the network doesn’t exist. If it does exist, Traefik can’t reach the service.',
    rule: 'Traefik reaches a service only over a network that both have joined. The names have to match exactly.',
    fix: 'Give the network the name that Traefik’s stack uses.',
  },
};
