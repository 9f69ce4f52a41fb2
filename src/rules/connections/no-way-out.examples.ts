import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { noWayOut } from './no-way-out';

export const tables = [
  table(
    onError(noWayOut),
    [
      'a service on an internal network calls a public host',
      swarmWith({ networks: { back: { Internal: true } }, error: { host: 'api.example.com' } }),
      /^confirmed/,
    ],
    [
      'it is on an open network too',
      { networks: { front: {} }, services: { app: { networks: { back: [], front: [] } } } },
    ],
    ['it is on no network', { services: { app: { networks: {} } } }],
    ['it calls a service', { error: { host: 'db' } }],
    ['the error names no host, and the client is alone', { services: { db: undefined }, error: { host: undefined } }],
  ),
];
