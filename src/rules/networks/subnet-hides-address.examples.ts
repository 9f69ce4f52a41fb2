import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { stackWith, variables, web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { subnetHidesAddress } from './subnet-hides-address';
import { inSwarm, onError } from './testing/finders';
import { swarmWith } from './testing/swarm';

const withDatabase = (host: string, more = '') =>
  services(`a: {image: x, environment: {DB_HOST: ${host}}}`, `db: {image: mysql${more}}`);

const onSubnet = (subnet: string) =>
  `${withDatabase('192.168.1.20')}networks: {default: {ipam: {config: [{subnet: ${subnet}}]}}}\n`;

export const examples: readonly Example[] = [
  { bad: onSubnet('192.168.0.0/16'), marks: '192.168.1.20', fine: onSubnet('192.168.2.0/24') },
  { bad: withDatabase('10.0.1.20'), marks: '10.0.1.20', fine: withDatabase('10.0.1.0/24') },
  {
    cluster:
      '[{ID: a, Spec: {Role: manager, Availability: active}, Description: {Hostname: a}, Status: {State: ready, Addr: 192.168.9.1}}]',
    bad: onSubnet('192.168.9.0/24'),
    marks: '192.168.9.0/24',
    fine: onSubnet('192.168.2.0/24'),
  },
];

const calling = (DB_HOST: string, more: object = {}) => web({ environment: { DB_HOST }, ...more });
const back = (network: object) => stackWith({}, { networks: { back: network } });
const subnet = (text: string) => back({ ipam: { config: [{ subnet: text }] } });
const running = (name: string, range: string) => ({ cluster: { networks: [{ name, subnet: range }] } });
const meshPort = { ports: ['80:80'] };
const nodeAt = (Addr: string) => ({
  cluster: {
    nodes: [
      {
        ID: 'a',
        Spec: { Role: 'manager', Availability: 'active' },
        Description: { Hostname: 'a' },
        Status: { State: 'ready', Addr },
      },
    ],
  },
});

export const tables = [
  table(
    inFiles(subnetHidesAddress),
    [
      'a service calls an address in the first range of the pool',
      web({ image: 'shop', networks: ['back'], environment: { DB_HOST: '10.0.1.5' } }, { networks: { back: {} } }),
      'warning at 10.0.1.5',
    ],
    ['the address is in the second range', calling('10.0.2.5')],
    ['the text is no valid address', calling('10.0.1.500')],
    ['the variable only trusts the address', variables({ DB_HOST: undefined, TRUSTED_PROXY: '10.0.1.5' })],
    ['a running network has the first range', running('other', '10.0.1.0/24')],
    [
      'the network then gets the second range',
      { ...calling('10.0.2.5'), ...running('other', '10.0.1.0/24') },
      'warning at 10.0.2.5',
    ],
    ['the swarm has another pool', running('ingress', '10.20.0.0/24')],
    ['the network has its own subnet', subnet('10.9.0.0/24')],
    ['it is external', back({ external: true })],
    ['a variable names it', web({ networks: ['$NETWORK'] })],
    ['it runs already with another subnet', running('shop_back', '10.0.7.0/24')],
    [
      'that subnet has the address',
      { ...calling('10.0.7.5'), ...running('shop_back', '10.0.7.0/24') },
      'warning at 10.0.7.5',
    ],
    [
      'it runs already, and leaves the first range to the next network',
      { ...web({ networks: ['back', 'default'] }), ...running('shop_back', '10.0.7.0/24') },
      'network "default"',
    ],
    ['the ingress network has the address', calling('10.0.0.5', meshPort), 'network "ingress"'],
    [
      'the running ingress network has it',
      { ...calling('10.20.0.5', meshPort), ...running('ingress', '10.20.0.0/24') },
      'network "ingress"',
    ],
    [
      'the service isn’t on the routing mesh',
      calling('10.0.0.5', { ports: [{ target: 80, published: 80, mode: 'host' }] }),
    ],
    ['its own subnet has a node’s address', { ...subnet('192.168.9.0/24'), ...nodeAt('192.168.9.1') }, 'of the node a'],
  ),
  table(
    inSwarm(subnetHidesAddress),
    [
      'an overlay’s subnet has the nodes’ addresses',
      swarmWith({ networks: { back: { subnet: '192.168.1.0/24' } } }),
      /^warning.*one 192\.168\.1\.1/s,
    ],
    ['it lies beside them', { networks: { back: { subnet: '192.168.2.0/24' } } }],
    ['the network is a macvlan', { networks: { back: { Driver: 'macvlan' } } }],
  ),
  table(
    onError(subnetHidesAddress),
    [
      'a client calls a vacant address of its network',
      swarmWith({ error: { address: '10.0.1.20' } }),
      /^possible.*your LAN/,
    ],
    ['a task has the address', { error: { address: '10.0.1.6' } }],
    [
      'an ended task had it',
      { tasks: { db0: { service: 'db', node: 'two', state: 'shutdown', address: '10.0.1.20' } } },
    ],
    ['a setting has the address', { services: { app: { container: { Env: ['NAS=10.0.1.20'] } } } }, /^likely/],
    ['a name of the LAN resolves to it', { error: { host: 'nas.corp' } }, /^likely/],
  ),
];
