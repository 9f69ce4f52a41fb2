import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { disable, traefik, withLabels, withProxy, withServices } from './testing/traefik';
import { wrongNetworkLabel } from './wrong-network-label';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [web], deploy: {labels: [traefik.docker.network=web]}')}networks: {web: {}}`,
    marks: 'web',
    fine: `${service('networks: [web], deploy: {labels: [traefik.docker.network=web]}')}networks: {web: {external: true}}`,
  },
  {
    bad: service('deploy: {labels: [traefik.enable=true, traefik.docker.network=web]}'),
    marks: 'web',
    fine: service('deploy: {labels: [traefik.enable=false, traefik.docker.network=web]}'),
  },
];

const naming = (network: string) => withLabels(`traefik.swarm.network=${network}`);
const unnamed = (network: string) => ({ ...naming(network), isUnnamed: true });

export const tables = [
  table(
    inProject(wrongNetworkLabel),
    [
      'the label lacks the stack’s prefix, and Traefik is on one of two networks',
      withServices(
        {
          web: { image: 'nginx', networks: ['edge', 'back'], deploy: { labels: ['traefik.swarm.network=edge'] } },
          proxy: traefik('v3.6', { networks: ['edge'] }),
        },
        { networks: { edge: {}, back: {} } },
      ),
      /^harm at edge: .* Use "shop_edge".*network=shop_edge/s,
    ],
    ['it has the full name', naming('shop_edge')],
    ['the network has a fixed name', { stack: { networks: { edge: { name: 'edge' } } } }],
    ['a variable has the network’s name', { stack: { networks: { edge: { name: '$EDGE' } } } }],
    ['the label is empty', naming('')],
    ['the label is a variable', naming('$EDGE')],
    ['the route is off', withLabels('traefik.swarm.network=edge', disable)],
    ['it names another network', naming('public'), /^harm at public: .* isn’t on that network.*NO FIX/s],
    ['the stack’s name is unknown', unnamed('edge'), /Use "STACK_edge".*NO FIX/s],
    ['the label may have the unknown name as its prefix', unnamed('any_edge')],
    ['Traefik is on both networks', withProxy({ networks: ['edge', 'back'] }), 'warning at edge'],
    ['no Traefik is known', withProxy(undefined), 'warning at edge'],
  ),
];
