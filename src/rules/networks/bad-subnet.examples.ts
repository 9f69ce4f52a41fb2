import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { stackWith, web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { badSubnet } from './bad-subnet';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0}]}}}`,
    marks: '10.9.0.0',
    fine: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/24}]}}}`,
  },
];

const back = (network: object) => stackWith({}, { networks: { back: network } });
const subnet = (text?: string) => ({ ipam: { config: [{ subnet: text }] } });

export const tables = [
  table(
    inFiles(badSubnet),
    [
      'a subnet has no prefix length',
      web({ image: 'nginx', networks: ['back'] }, { networks: { back: subnet('10.9.0.0') } }),
      'failure at 10.9.0.0',
    ],
    ['it has one', back(subnet('10.9.0.0/24'))],
    ['the entry has no subnet', back(subnet())],
    ['an unset variable holds it', back(subnet('$SUBNET'))],
    ['no service joins the network', web({ networks: undefined })],
    ['the network has a local driver, which is another cause', back({ driver: 'bridge' })],
  ),
];
