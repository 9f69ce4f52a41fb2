import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `version: "3.3"\n${service('init: true')}`,
    marks: 'init',
    fine: `version: "3.7"\n${service('init: true')}`,
  },
];
