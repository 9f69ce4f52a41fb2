import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const acme = '--certificatesresolvers.le.acme.tlschallenge';

export const examples: readonly Example[] = [
  {
    bad: services(traefik('v3.6', acme, 'deploy: {replicas: 3}')),
    marks: '3',
    fine: services(traefik('v3.6', '', 'deploy: {replicas: 3}')),
  },
];
