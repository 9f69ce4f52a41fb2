import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [a]')}networks: {a: {driver: bridge}}`,
    marks: 'bridge',
    fine: `${service('networks: [a]')}networks: {a: {driver: overlay}}`,
  },
  {
    bad: `${service('')}networks: {default: {driver: macvlan}}`,
    marks: 'macvlan',
    // No service joins the network, so it is never created.
    fine: `${service('')}networks: {a: {driver: bridge}}`,
  },
];
