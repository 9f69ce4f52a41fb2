import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { stackWith, web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { tooManyReplicas } from './too-many-replicas';

const nodes = `nodes:
  - {name: m, role: manager, cpus: 2, memory: 4G}
  - {name: w, labels: {zone: a}, cpus: 2, memory: 4G}
`;

export const examples: readonly Example[] = [
  {
    bad: service(
      'ports: [{target: 80, published: 80, mode: host}], deploy: {replicas: 2, placement: {constraints: [node.hostname == a]}}',
    ),
    marks: '2',
    fine: service('ports: ["80:80"], deploy: {replicas: 2, placement: {constraints: [node.hostname == a]}}'),
  },
  {
    bad: service('deploy: {replicas: 3, placement: {max_replicas_per_node: 1}}'),
    marks: '3',
    fine: service('deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}'),
    cluster: nodes,
  },
  {
    bad: service('deploy: {replicas: 5, resources: {reservations: {cpus: "1"}}}'),
    marks: '5',
    fine: service('deploy: {replicas: 4, resources: {reservations: {cpus: "1"}}}'),
    cluster: nodes,
  },
];

const deploy = (settings: object) => web({ deploy: settings });
const twoNodes = { nodes: { m: { role: 'manager', cpus: 2, memory: '4G' }, w: { cpus: 2, memory: '4G' } } };
const reserving = (reservations: object, more: object = {}) => ({
  image: 'nginx',
  deploy: { resources: { reservations }, ...more },
});
const api = (settings: object) => stackWith({ api: { deploy: settings } });

export const tables = [
  table(
    inFiles(tooManyReplicas),
    [
      'a pinned service has more replicas than a node may run',
      web({
        image: 'nginx',
        deploy: { replicas: 2, placement: { constraints: ['node.hostname == a'], max_replicas_per_node: 1 } },
      }),
      /^failure at 2.*the only node/,
    ],
    ['a node may run them all', deploy({ placement: { max_replicas_per_node: 2 } })],
    ['the constraint allows several nodes', deploy({ placement: { constraints: ['node.role == worker'] } })],
    ['it is a job, whose tasks run in turn', deploy({ mode: 'replicated-job' })],
  ),
  table(
    inFiles(tooManyReplicas),
    [
      'the nodes have room for only some replicas',
      { ...web(reserving({ cpus: '1' }, { replicas: 5 })), cluster: twoNodes },
      /^failure at 5.*room for 4/,
    ],
    ['they have room for all', deploy({ replicas: 4 })],
    ['they have room for none, which is another cause', deploy({ resources: { reservations: { cpus: '3' } } })],
    ['it is a job, whose tasks run in turn', deploy({ mode: 'replicated-job' })],
    [
      'an unset variable in a constraint hides the exact room',
      deploy({ replicas: 3, placement: { constraints: ['node.role == $ROLE'], max_replicas_per_node: 1 } }),
    ],
    [
      'the engine can’t read a constraint',
      deploy({ replicas: 3, placement: { constraints: ['manager'], max_replicas_per_node: 1 } }),
    ],
  ),
  table(
    inFiles(tooManyReplicas),
    [
      'each service fits, but the whole stack doesn’t',
      {
        ...stackWith({ web: reserving({ memory: '3G' }), api: reserving({ memory: '3G' }, { replicas: 2 }) }),
        cluster: twoNodes,
      },
      /^failure at services: The stack reserves 9.* of memory/,
    ],
    ['the whole stack fits', api({ replicas: 1 })],
    [
      'one of the nodes is down',
      { ...api({ replicas: 1 }), cluster: { nodes: { w: { status: 'down' } } } },
      'The stack reserves 6',
    ],
    ['a node’s memory is unknown', { cluster: { nodes: { w: { memory: undefined } } } }],
    ['one service is a job', api({ mode: 'replicated-job' })],
    ['one service is global', api({ replicas: undefined, mode: 'global' }), 'The stack reserves 9'],
    [
      'it is global only on the managers',
      api({ replicas: undefined, mode: 'global', placement: { constraints: ['node.role == manager'] } }),
    ],
    [
      'it is global, and too large for one node',
      {
        ...stackWith({ web: undefined, api: { deploy: { replicas: undefined, mode: 'global' } } }),
        cluster: { nodes: { w: { memory: '1G' } } },
      },
      'The stack reserves 6',
    ],
    [
      'it is global, with a constraint that the engine can’t read',
      api({ replicas: undefined, mode: 'global', placement: { constraints: ['manager'] } }),
    ],
    [
      'the CPUs are short',
      stackWith({ web: reserving({ memory: undefined, cpus: '1.5' }), api: reserving({ cpus: '1.5' }) }),
      'reserves 4.5 CPUs; the nodes have 4',
    ],
  ),
];
