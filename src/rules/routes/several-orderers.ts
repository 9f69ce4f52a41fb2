import type { Cause } from '../cause';

export const severalOrderers: Cause = {
  code: 'several-orderers',
  whileRunning: 'harms-requests',
  page: {
    title: 'Several tasks of Traefik order certificates',
    what: 'Orders fail at random, and browsers see Traefik’s default certificate. Repeated orders reach the limits of Let’s Encrypt.',
    rule: 'Each task keeps its challenges in memory and orders its own certificates, even if the tasks share `acme.json`. The authority’s request may reach any task.',
    fix: 'Run one task of Traefik. If you need several, let another program order the certificates, and give them to Traefik as files.',
    example: 'deploy:\n  replicas: 1',
  },
};
