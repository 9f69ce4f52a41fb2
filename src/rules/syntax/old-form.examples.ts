import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [n]')}networks: {n: {external: {name: x}}}`,
    marks: 'external',
    fine: `${service('networks: [n]')}networks: {n: {external: true, name: x}}`,
  },
  {
    bad: `${service('networks: [n]')}networks:\n  n:\n    external:\n      name: x\n`,
    marks: 'external',
    fine: `version: "3.4"\n${service('networks: [n]')}networks:\n  n:\n    external:\n      name: x\n`,
  },
];
