import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { shortList, theSwarm, verbatim } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { describeNoManager } from '../../rules/nodes/no-manager';
import { describeSwarmLocked } from '../../rules/nodes/swarm-locked';

/** Finds out why the queried engine isn't a working manager. */
export function noManager({ self }: Observation): Finding[] {
  if (!self || self.ControlAvailable) return [];
  const common = {
    ...describeNoManager(),
    severity: 'error',
    subject: theSwarm,
    evidence: [verbatim(self.Error || `Swarm: ${self.LocalNodeState}`)],
  } as const;
  switch (self.LocalNodeState) {
    case 'locked':
      return [{ ...common, ...describeSwarmLocked(), command: 'docker swarm unlock' }];
    case 'active': {
      const managers = shortList((self.RemoteManagers ?? []).map(({ Addr }) => Addr.replace(/:\d+$/, '')));
      return [
        {
          ...common,
          message: say("This node is a worker, and only managers can list the swarm's nodes and services."),
          fix: say('Connect to a manager instead: {0}', managers),
        },
      ];
    }
    case 'inactive':
      return [
        {
          ...common,
          message: say("This engine isn't part of a swarm."),
          fix: say('Connect to a manager node.'),
          command: 'docker context ls',
        },
      ];
    default:
      return [{ ...common, command: 'journalctl -u docker -n 100' }];
  }
}
