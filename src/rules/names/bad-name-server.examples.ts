import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { badNameServer } from './bad-name-server';
import { web } from './testing/stacks';

export const examples: readonly Example[] = [
  {
    bad: service('dns: dns.example.com'),
    marks: 'dns.example.com',
    fine: service('dns: [192.0.2.1, "2001:db8::1"]'),
  },
];

export const tables = [
  table(
    inFiles(badNameServer),
    ['a DNS server is given by its name', web({ image: 'shop', dns: ['ns.corp'] }), 'failure at - ns.corp'],
    ['it is an IP address', web({ dns: ['192.0.2.53'] })],
    ['an unset variable holds it', web({ dns: ['$DNS'] })],
  ),
];
