import { table } from '../testing/table';
import { advertisedAddress } from './advertised-address';
import { inProbe, onError } from './testing/finders';
import { swarmWith } from './testing/swarm';

const at = (Addr: string) => ({ Status: { Addr } });

export const tables = [
  table(
    onError(advertisedAddress),
    [
      'a private and a public node don’t reach each other',
      swarmWith({ nodes: { two: at('203.0.113.7') }, error: { host: 'db' } }),
      /^likely.*public address 203\.0\.113\.7/,
    ],
    ['both are public, and may be behind routers', { nodes: { one: at('203.0.113.8') } }, /^possible.*--probe/],
    ['both are private', { nodes: { two: at('192.168.1.2') } }],
    ['both tasks are on one node', { tasks: { db1: { node: 'one' } } }],
    ['the client’s node has left the swarm', { tasks: { app1: { node: 'gone', state: 'shutdown' } } }, /^possible/],
    ['the nodes couldn’t be read', { unread: 'nodes' }],
  ),
  table(
    inProbe(advertisedAddress),
    ['the probe loses packets between such nodes', { failure: 'address' }, /^failure.*--advertise-addr/s],
    ['it loses them between other nodes', { failure: 'small' }],
  ),
];
