import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { ignoredAddress } from './ignored-address';

export const examples: readonly Example[] = [
  { bad: service('ports: ["127.0.0.1:80:80"]'), marks: '127.0.0.1', fine: service('ports: ["0.0.0.0:80:80"]') },
  {
    bad: `${service('networks: {n: {ipv4_address: 10.5.0.5}}')}networks: {n: {}}`,
    marks: 'ipv4_address',
    fine: `${service('networks: {n: {aliases: [x]}}')}networks: {n: {}}`,
  },
];

const attached = (back: object) => web({ ports: undefined, networks: { back } }, { networks: { back: {} } });

export const tables = [
  table(
    inFiles(ignoredAddress),
    ['a published port has an address', web({ image: 'nginx', ports: ['127.0.0.1:8080:80'] }), 'warning at 127.0.0.1'],
    ['it has none', web({ ports: ['8080:80'] })],
    ['a network gives the service an address', attached({ ipv4_address: '10.9.0.5' }), 'warning at ipv4_address'],
    ['a network gives it only an alias', attached({ aliases: ['shop'] })],
  ),
];
