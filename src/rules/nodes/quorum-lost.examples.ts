import { say } from '../../formats/message';
import { table } from '../testing/table';
import { quorumLost } from './quorum-lost';
import { inSwarm, manager, unreachable } from './testing/nodes';

const self = {
  NodeID: 'a',
  NodeAddr: '192.0.2.1',
  RemoteManagers: [
    { NodeID: 'a', Addr: '192.0.2.1:2377' },
    { NodeID: 'b', Addr: '192.0.2.2:2377' },
  ],
};
const failing = (why: string, isTimeout = false) => ({
  unread: [{ command: 'docker node ls', why: say('{0}', why), isTimeout }],
});

export const tables = [
  table(
    inSwarm(quorumLost),
    [
      'one of two managers is unreachable',
      { self, nodes: { a: manager, b: unreachable } },
      /^failure: .*Unreachable managers: b Other managers: 192\.0\.2\.2:2377\n.*--force-new-cluster --advertise-addr 192\.0\.2\.1/s,
    ],
    ['two of three are reachable', { nodes: { c: manager } }],
    ['the third node is a worker', { nodes: { c: {} } }, 'have lost their quorum'],
    ['the engine’s own state couldn’t be read', { self: undefined }, /managers: b\n.*--advertise-addr ADDRESS/s],
  ),
  table(
    inSwarm(quorumLost),
    [
      'a manager times out',
      { self, ...failing('context deadline exceeded') },
      /^failure: .*probably lost.*EVIDENCE: context deadline exceeded.*RUN: none/s,
    ],
    ['Swarmscope has given up waiting', failing('no answer within 10s', true), 'probably lost'],
    [
      'it says that there is no leader',
      failing('The swarm does not have a leader.'),
      /have lost their quorum.*--force-new-cluster/s,
    ],
    ['it fails in another way', failing('permission denied')],
    ['it has listed the nodes', { nodes: { a: manager } }],
    ['it has listed the services', { services: [] }],
  ),
];
