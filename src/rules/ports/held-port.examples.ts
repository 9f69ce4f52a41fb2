import { table } from '../testing/table';
import { heldPort } from './held-port';
import { onPortChange } from './testing/change';

export const tables = [
  table(
    onPortChange(heldPort),
    [
      'a container on the manager has a published port',
      {
        wanted: { PublishedPort: 80 },
        manager: { nodeID: 'one', ports: [{ container: 'legacy', port: 80, protocol: 'tcp' }] },
      },
      'the container legacy',
    ],
    ['the service publishes another port', { wanted: { PublishedPort: 81 } }],
    ['it publishes the port for UDP', { wanted: { Protocol: 'udp' } }],
  ),
];
