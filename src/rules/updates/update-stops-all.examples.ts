import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { updateStopsAll } from './update-stops-all';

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

const deploying = (deploy: object) => ({ stack: { services: { web: { image: 'nginx', deploy } } } });
const globalMode = { mode: 'global', replicas: undefined };

export const tables = [
  table(
    inFiles(updateStopsAll),
    [
      'an update replaces all tasks at once',
      deploying({ replicas: 2, update_config: { parallelism: 0 } }),
      /^warning at 0: .*all 2 tasks.*FIXED:.*parallelism: 1/s,
    ],
    ['the new tasks start first', deploying({ update_config: { order: 'start-first' } })],
    ['the service has one replica', deploying({ replicas: 1 })],
    ['the service has no replicas', deploying({ replicas: 0 })],
    ['the parallelism equals the replicas', deploying({ update_config: { parallelism: 2 } }), 'warning at 2'],
    ['the parallelism is lower', deploying({ replicas: 3, update_config: { parallelism: 2 } })],
    ['the service is global', deploying(globalMode), 'on all nodes'],
    [
      'a global service is updated on two nodes at a time',
      deploying({ ...globalMode, update_config: { parallelism: 2 } }),
    ],
  ),
];
