import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: `name: shop\n${service('')}`, marks: 'name', fine: `x-name: shop\n${service('')}` },
  { bad: service('pull_policy: always'), marks: 'pull_policy', fine: service('x-pull: always') },
];
