import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

export const examples: readonly Example[] = [
  {
    bad: services(labelled('traefik.http.routers.web.entrypoint=web')),
    marks: 'entrypoint',
    fine: services(labelled('traefik.http.routers.web.entryPoints=web')),
  },
  {
    bad: services(labelled('traefik.htp.routers.web.tls=true')),
    marks: 'htp',
    fine: services(labelled('traefik.constraint-label=public')),
  },
  {
    bad: services(traefik('v2.11', '--providers.swarm')),
    marks: 'swarm',
    fine: services(traefik('v3.6', '--providers.swarm')),
  },
];
