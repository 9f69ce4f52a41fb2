import { table } from '../testing/table';
import { noIpvs } from './no-ipvs';
import { inProbe, nodeNamed, onError } from './testing/finders';
import { manager, swarmWith } from './testing/swarm';

const onManager = { refusedAtVirtualIP: [nodeNamed('one', manager)] };

export const tables = [
  table(
    onError(noIpvs),
    [
      'a virtual IP refuses a connection',
      swarmWith({ error: { answer: 'refused', host: 'db' } }),
      'PROBE: {"balancers":["one"]}',
    ],
    ['the client calls the tasks', { error: { host: 'tasks.db' } }],
    ['the networks couldn’t be read', { unread: 'networks' }],
    ['the host is outside the swarm', { error: { host: 'db.example.com' } }],
  ),
  table(
    inProbe(noIpvs),
    [
      'a virtual IP refuses the probe on a worker',
      { refusedAtVirtualIP: [nodeNamed('two')], needsEveryManager: true },
      /^failure.*COMMAND: sudo modprobe/s,
    ],
    ['it refuses the probe nowhere', { refusedAtVirtualIP: [] }],
    ['the node is a manager that the quorum needs', onManager, /lose its quorum(?!.*COMMAND)/s],
    ['the node is a spare manager', { ...onManager, needsEveryManager: false }, 'COMMAND: sudo modprobe'],
  ),
];
