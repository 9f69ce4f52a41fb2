import { table } from '../testing/table';
import { dataPortClosed } from './data-port-closed';
import { inProbe, onError } from './testing/finders';
import { swarmWith } from './testing/swarm';

export const tables = [
  table(
    onError(dataPortClosed),
    ['a connection to another node hangs', swarmWith({ error: { host: 'db' } }), 'PROBE: {"paths":[["one","two"]]}'],
    ['both tasks are on one node', { tasks: { db1: { node: 'one' } } }],
    ['the host is outside the swarm', { error: { host: 'db.example.com' } }],
  ),
  table(
    inProbe(dataPortClosed),
    ['the probe’s small packets get lost', { failure: 'small' }, /^failure.*ufw allow 4789\/udp(?!.*checksums)/s],
    ['only large ones get lost', { failure: 'large' }],
    ['the network is encrypted', { options: { encrypted: '' } }, 'protocol 50'],
    ['no ping could be sent', { isPinged: false }, 'wrong checksums'],
  ),
];
