import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { stackWith, traefik, web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { misspeltNetwork } from './misspelt-network';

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

const routed = {
  image: 'nginx',
  networks: ['edge_net'],
  deploy: { labels: ['traefik.http.services.web.loadbalancer.server.port=80'] },
};

export const tables = [
  table(
    inFiles(misspeltNetwork),
    [
      'a routed service’s external network is almost the proxy’s',
      stackWith(
        { proxy: { ...traefik, networks: ['front'] }, web: routed },
        { networks: { edge_net: { external: true }, front: { external: true, name: 'edge-net' } } },
      ),
      /^warning at edge_net.*FIXED/s,
    ],
    ['it is the proxy’s', stackWith({}, { networks: { edge_net: { name: 'edge-net' } } })],
    ['it has quite another name', stackWith({}, { networks: { edge_net: { name: 'storage' } } })],
    ['the stack creates it', stackWith({}, { networks: { edge_net: { external: undefined } } })],
    ['the service has no route', web({ deploy: undefined })],
    [
      'an unset variable holds a part of each name',
      stackWith({}, { networks: { edge_net: { name: 'edge_net-$STAGE' }, front: { name: 'edge-net-$STAGE' } } }),
    ],
    ['the swarm shows which networks exist', { cluster: { networks: ['edge_net'] } }],
  ),
];
