import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

const nodes = `nodes:
  - {name: m, role: manager, cpus: 2, memory: 4G}
  - {name: w, labels: {zone: a}, cpus: 2, memory: 4G}
`;

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {placement: {constraints: [node.labels.zone == b]}}'),
    marks: 'constraints',
    fine: service('deploy: {placement: {constraints: [node.labels.zone == a]}}'),
    cluster: nodes,
  },
  {
    bad: service('deploy: {resources: {reservations: {memory: 5G}}}'),
    marks: 'reservations',
    fine: service('deploy: {resources: {reservations: {memory: 4G}}}'),
    cluster: nodes,
  },
  {
    bad: service('deploy: {resources: {reservations: {memory: 5G}}}'),
    marks: 'reservations',
    // The node's CPU count is unknown, so any reservation fits.
    fine: service('deploy: {resources: {reservations: {cpus: "9"}}}'),
    cluster: 'nodes: [{name: a, memory: 4G}]',
  },
];
