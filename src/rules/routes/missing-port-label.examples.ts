import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

export const examples: readonly Example[] = [
  {
    bad: behindTraefik('"traefik.http.routers.w.rule=Path(`/`)"'),
    marks: '"traefik.http.routers.w.rule=Path(`/`)"',
    fine: behindTraefik('"traefik.http.routers.w.rule=Path(`/`)", traefik.http.services.w.loadbalancer.server.port=80'),
  },
];
