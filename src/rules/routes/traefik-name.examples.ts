import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

const acme = '--certificatesresolvers.le.acme.tlschallenge';

export const examples: readonly Example[] = [
  {
    bad: services(traefik('v3.6', acme), labelled('traefik.http.routers.web.tls.certresolver=notary')),
    marks: 'notary',
    fine: services(traefik('v3.6', acme), labelled('traefik.http.routers.web.tls.certresolver=le')),
  },
];
