import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [a, b]')}networks:
  a: {ipam: {config: [{subnet: 10.9.0.0/16}]}}
  b: {ipam: {config: [{subnet: 10.9.8.0/24}]}}`,
    marks: '10.9.8.0/24',
    fine: `${service('networks: [a, b]')}networks:
  a: {ipam: {config: [{subnet: 10.9.0.0/24}]}}
  b: {ipam: {config: [{subnet: 10.9.1.0/24}]}}`,
  },
  {
    bad: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.0.3.0/24}]}}}`,
    marks: '10.0.3.0/24',
    fine: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.0.4.0/24}]}}}`,
    cluster: 'networks: [{name: other, subnet: 10.0.3.0/24}]',
  },
];
