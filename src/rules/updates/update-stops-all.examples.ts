import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {replicas: 2, update_config: {parallelism: 2}}'),
    marks: '2',
    fine: service('deploy: {replicas: 3, update_config: {parallelism: 2}}'),
  },
  {
    bad: service('deploy: {replicas: 4, update_config: {parallelism: 0}}'),
    marks: '0',
    fine: service('deploy: {replicas: 4, update_config: {parallelism: 0, order: start-first}}'),
  },
];
