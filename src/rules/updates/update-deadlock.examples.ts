import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { updateDeadlock } from './update-deadlock';

const nodes = `nodes:
  - {name: m, role: manager, cpus: 2, memory: 4G}
  - {name: w, labels: {zone: a}, cpus: 2, memory: 4G}
`;

export const examples: readonly Example[] = [
  {
    bad: service(
      'ports: [{target: 80, published: 80, mode: host}], deploy: {mode: global, update_config: {order: start-first}}',
    ),
    marks: 'start-first',
    fine: service('ports: ["80:80"], deploy: {mode: global, update_config: {order: start-first}}'),
  },
  {
    bad: service('deploy: {replicas: 2, placement: {max_replicas_per_node: 1}, update_config: {order: start-first}}'),
    marks: 'start-first',
    fine: service('deploy: {replicas: 1, placement: {max_replicas_per_node: 1}, update_config: {order: start-first}}'),
    cluster: nodes,
  },
];

const web = (more: object) => ({ stack: { services: { web: more } } });
const deploying = (deploy: object) => web({ deploy });
const startFirst = { update_config: { order: 'start-first' } };
const withHostPort = web({ image: 'nginx', ports: [{ target: 80, published: 80, mode: 'host' }], deploy: startFirst });
const constraints = ['node.hostname == a'];
const twoNodes = { cluster: { nodes: [{ name: 'a', role: 'manager' }, { name: 'b' }] } };

export const tables = [
  table(
    inFiles(updateDeadlock),
    [
      'a service with a port in host mode starts its new task first',
      withHostPort,
      /^warning at start-first: .*port 80 is free.*FIXED:.*stop-first/s,
    ],
    ['it stops the old task first', deploying({ update_config: { order: 'stop-first' } })],
    ['the port is on the routing mesh', web({ ports: ['80:80'] })],
    ['the node chooses the port', web({ ports: [{ target: 80, mode: 'host' }] })],
    ['it has no replicas', deploying({ replicas: 0 })],
    ['its constraint can’t be read', deploying({ placement: { constraints: ['manager'] } })],
    ['it is pinned to a node', deploying({ placement: { constraints } }), 'failure'],
    ['it is global', deploying({ mode: 'global' }), /^failure.*waits for port 80/],
    [
      'it is global, and the node chooses the port',
      web({ deploy: { mode: 'global' }, ports: [{ target: 80, mode: 'host' }] }),
    ],
    ['the swarm has a spare node', twoNodes],
    ['its replicas fill the swarm', { ...twoNodes, ...deploying({ replicas: 2 }) }, /^failure.*fill the swarm/],
    ['its replicas don’t even fit, which is another cause', { ...twoNodes, ...deploying({ replicas: 3 }) }],
  ),
  table(
    inFiles(updateDeadlock),
    [
      'a limit per node fills the only node of a service',
      web({ image: 'nginx', deploy: { ...startFirst, placement: { constraints, max_replicas_per_node: 1 } } }),
      'failure',
    ],
    ['the limit leaves room', deploying({ placement: { max_replicas_per_node: 2 } }), 'warning'],
    [
      'the service may use any node',
      deploying({ placement: { constraints: undefined } }),
      /^warning.*limit of 1 per node/,
    ],
  ),
];
