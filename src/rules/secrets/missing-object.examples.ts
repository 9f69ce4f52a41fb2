import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [proxy]')}networks: {proxy: {external: true}}`,
    marks: 'proxy',
    fine: `${service('networks: [edge]')}networks: {edge: {external: true}}`,
    cluster: 'networks: [edge]',
  },
  {
    bad: `${service('secrets: [key]')}secrets: {key: {external: true}}`,
    marks: 'key',
    fine: `${service('secrets: [key]')}secrets: {key: {external: true, name: key-2}}`,
    cluster: 'secrets: [key-2]',
  },
];
