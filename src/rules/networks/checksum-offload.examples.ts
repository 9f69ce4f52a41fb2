import { table } from '../testing/table';
import { checksumOffload } from './checksum-offload';
import { inProbe, onError } from './testing/finders';
import { swarmWith } from './testing/swarm';

export const tables = [
  table(
    onError(checksumOffload),
    ['a connection to another node hangs', swarmWith({ error: { host: 'db' } }), /^possible.*--probe/],
    ['both tasks are on one node', { tasks: { db1: { node: 'one' } } }],
  ),
  table(
    inProbe(checksumOffload),
    ['only the probe’s pings get through', { failure: 'checksum' }, /^failure.*ethtool/s],
    ['they get lost too', { failure: 'small' }],
  ),
];
