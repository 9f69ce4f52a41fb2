import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0}]}}}`,
    marks: '10.9.0.0',
    fine: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/24}]}}}`,
  },
];
