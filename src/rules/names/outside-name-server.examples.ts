import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { outsideNameServer } from './outside-name-server';

export const tables = [
  table(
    onError(outsideNameServer),
    [
      'a public name doesn’t resolve',
      swarmWith({ error: { answer: 'unresolved', host: 'api.example.com' } }),
      /^likely.*nslookup/,
    ],
    ['the name is a service’s', { error: { host: 'db' } }],
    ['the error names no host, and the client is alone', { services: { db: undefined }, error: { host: undefined } }],
  ),
];
