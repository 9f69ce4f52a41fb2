import { table } from '../testing/table';
import { swarmLocked } from './swarm-locked';
import { inSwarm } from './testing/nodes';

export const tables = [
  table(
    inSwarm(swarmLocked),
    [
      'a manager is locked',
      { self: { LocalNodeState: 'locked', Error: 'Swarm is encrypted' } },
      /^failure: .*EVIDENCE: Swarm is encrypted.*RUN: docker swarm unlock/s,
    ],
    ['the engine gives no error', { self: { Error: '' } }, 'EVIDENCE: Swarm: locked'],
    ['the node is active', { self: { LocalNodeState: 'active' } }],
    ['the engine still answers as a manager', { self: { ControlAvailable: true } }],
  ),
];
