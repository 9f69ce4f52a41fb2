import { table } from '../testing/table';
import { inProbe, nodeNamed, onError } from './testing/finders';
import { swarmWith } from './testing/swarm';
import { vipFailed } from './vip-failed';

export const tables = [
  table(
    onError(vipFailed),
    ['a connection to a virtual IP hangs', swarmWith({ error: { host: 'db' } }), 'PROBE: {"balancers":["one"]}'],
    ['the server has no virtual IP', { services: { db: { virtualIP: undefined } } }],
  ),
  table(
    inProbe(vipFailed),
    [
      'the probe’s requests to a virtual IP get lost',
      { lostAtVirtualIP: [nodeNamed('two')] },
      /^failure: Requests from two/,
    ],
    ['they are refused', { lostAtVirtualIP: [], refusedAtVirtualIP: [nodeNamed('two')] }],
  ),
];
