import { inSwarm } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { nameMissing } from './name-missing';

const lacking = swarmWith({
  networks: { back: { Peers: [{ Name: 'one', IP: '192.168.1.1' }], records: { app1: '10.0.1.5', db2: '10.0.1.7' } } },
  tasks: { db2: { service: 'db', node: 'two', slot: 2, address: '10.0.1.7' } },
});

export const tables = [
  table(
    inSwarm(nameMissing),
    ['the manager lacks the record of one task of a node', lacking, /^warning.*some tasks on two/],
    ['it has all records', { networks: { back: { records: { db1: '10.0.1.6' } } } }],
    [
      'the node is cut off altogether',
      { networks: { ingress: { Ingress: true, Peers: [{ Name: 'a', IP: '192.168.1.1' }] } } },
    ],
  ),
];
