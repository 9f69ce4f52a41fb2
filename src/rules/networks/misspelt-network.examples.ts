import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const behindProxy = (
  network: string,
) => `networks: {${network}: {external: true}, front: {external: true, name: edge-net}}
${services(
  'proxy: {image: "traefik:v3.6", networks: [front]}',
  `web: {image: nginx, networks: [${network}], deploy: {labels: [traefik.http.services.web.loadbalancer.server.port=80]}}`,
)}`;

export const examples: readonly Example[] = [
  { bad: behindProxy('edge_net'), marks: 'edge_net', fine: behindProxy('edge-net') },
];
