import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {resources: {limits: {cpus: "0.5"}, reservations: {cpus: "1"}}}'),
    marks: '"1"',
    fine: service('deploy: {resources: {limits: {cpus: "1.5"}, reservations: {cpus: "1"}}}'),
  },
  {
    bad: service('deploy: {resources: {limits: {memory: 1G}, reservations: {memory: 2G}}}'),
    marks: '2G',
    fine: service('deploy: {resources: {limits: {memory: 1G}, reservations: {memory: 1024M}}}'),
  },
];
