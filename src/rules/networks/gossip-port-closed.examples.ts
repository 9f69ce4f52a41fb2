import { table } from '../testing/table';
import { gossipPortClosed } from './gossip-port-closed';
import { inProbe, inSwarm, onError } from './testing/finders';
import { swarmWith } from './testing/swarm';

const peers = (...numbers: number[]) => numbers.map((number) => ({ Name: `peer${number}`, IP: `192.168.1.${number}` }));
const cutOff = swarmWith({ networks: { ingress: { Ingress: true, Peers: peers(1) } } });
const joined = { networks: { ingress: { Peers: peers(1, 2) } } };
const onPublicAddress = { Status: { Addr: '203.0.113.7' } };
const third = { three: { Status: { Addr: '192.168.1.3' } } };

export const tables = [
  table(
    inSwarm(gossipPortClosed),
    [
      'a ready node is no peer of the ingress network',
      cutOff,
      /^failure: The node two is cut off(?!.*advertised-address)/s,
    ],
    ['it is a peer', joined],
    ['it is down', { nodes: { two: { Status: { State: 'down' } } } }],
    ['its address is of another kind', { nodes: { two: onPublicAddress } }, 'Possible cause: advertised-address'],
    [
      'only a third node’s address is of its kind',
      {
        nodes: { two: onPublicAddress, three: { Status: { Addr: '203.0.113.8' } } },
        networks: { ingress: { Peers: [...peers(1), { Name: 'three', IP: '203.0.113.8' }] } },
      },
      /^failure(?!.*advertised-address)/s,
    ],
    [
      'that third node is down',
      { nodes: { two: onPublicAddress, three: { Status: { Addr: '203.0.113.8', State: 'down' } } } },
      'advertised-address',
    ],
  ),
  table(
    onError(gossipPortClosed),
    ['the server’s node is cut off', { ...cutOff, error: { host: 'db' } }, /^confirmed.*between one and two/],
    ['the host is outside the swarm', { error: { host: 'db.example.com' } }],
    ['the client’s node has a task of the server too', { tasks: { db2: { service: 'db', node: 'one', slot: 2 } } }],
    ['no node is cut off', joined],
    [
      'no node is cut off, but the name doesn’t resolve',
      { ...joined, error: { answer: 'unresolved' } },
      /^possible.*--probe/,
    ],
    ['only a third node is cut off', { ...joined, nodes: third }, /^possible.*--probe/],
  ),
  table(
    inProbe(gossipPortClosed),
    ['the probe’s names don’t resolve', { failure: 'name' }, /^failure.*nc -zv -w 5 192\.168\.1\.2 7946/s],
    ['they resolve, and packets get lost', { failure: 'small' }],
  ),
];
