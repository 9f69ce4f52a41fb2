import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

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
