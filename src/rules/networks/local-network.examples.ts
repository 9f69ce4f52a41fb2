import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { stackWith, web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { localNetwork } from './local-network';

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

const back = (network: object) => stackWith({}, { networks: { back: network } });

export const tables = [
  table(
    inFiles(localNetwork),
    [
      'a service joins a bridge',
      web({ image: 'nginx', networks: ['back'] }, { networks: { back: { driver: 'bridge' } } }),
      /^failure at bridge.*driver: overlay/s,
    ],
    ['the network is an overlay', back({ driver: 'overlay' })],
    ['it is external', back({ external: true })],
    ['no service joins it', web({ networks: undefined })],
  ),
];
