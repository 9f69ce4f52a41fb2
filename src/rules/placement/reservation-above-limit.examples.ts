import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { reservationAboveLimit } from './reservation-above-limit';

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

const resources = (limits: object, reservations: object = {}) =>
  web({ image: 'nginx', deploy: { resources: { limits, reservations } } });

export const tables = [
  table(
    inFiles(reservationAboveLimit),
    ['a service reserves more memory than its limit', resources({ memory: '1G' }, { memory: '2G' }), 'warning at 2G'],
    ['the two are equal', resources({ memory: '2048M' })],
    ['it has no limit', resources({ memory: undefined })],
  ),
  table(
    inFiles(reservationAboveLimit),
    ['a service reserves more CPUs than its limit', resources({ cpus: '0.5' }, { cpus: '1' }), 'reserves 1 CPUs'],
    ['the two are equal', resources({ cpus: '1.0' })],
    ['it has no limit', resources({ cpus: undefined })],
    ['the limit is 0, which is none', resources({ cpus: '0' })],
  ),
];
