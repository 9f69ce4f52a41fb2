import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('mem_limit: 5m'), marks: 'mem_limit', fine: service('deploy: {resources: {limits: {memory: 5M}}}') },
];
