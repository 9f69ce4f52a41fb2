import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('x-swarmscope: {startTime: soon}'),
    marks: 'x-swarmscope',
    fine: service('x-swarmscope: {startTime: 8s}'),
  },
];
