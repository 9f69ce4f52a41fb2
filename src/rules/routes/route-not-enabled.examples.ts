import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

const router = (name: string, host: string) => `traefik.http.routers.${name}.rule=Host(\`${host}\`)`;

export const examples: readonly Example[] = [
  {
    bad: services(traefik('v3.6', '--providers.swarm.exposedByDefault=false'), labelled(router('web', 'a'))),
    marks: JSON.stringify(router('web', 'a')),
    fine: services(traefik('v3.6', '--providers.swarm'), labelled(router('web', 'a'))),
  },
];
