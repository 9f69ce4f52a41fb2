import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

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
