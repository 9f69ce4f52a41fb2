import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const gossipPortClosed: Cause = {
  code: 'gossip-port-closed',
  codeIn: { doctor: 'gossip-blocked' },
  page: {
    title: 'A node doesn’t learn the names of other nodes’ tasks',
    what: 'Nodes tell each other the names and addresses of their tasks on port 7946, which is called gossip. A node that is cut off from the gossip stays ready, but its tasks can’t resolve the tasks on other nodes.',
    sample:
      'Port 7946 (gossip) is closed between node-1 and node-2, so node-1 doesn’t learn the names and addresses of tasks on node-2.',
    fix: 'Open 7946/tcp and 7946/udp between all nodes, for example with `ufw allow 7946`. The names can take more than a minute to return.',
    manual: 'network-troubles.md#between-nodes',
  },
  onTrace: {
    explain: ({ from, to }: TroubleOf<'gossip-port-closed'>) =>
      say(
        'Port 7946 (gossip) is closed between {0} and {1}, so {0} doesn’t learn the names and addresses of tasks on {1}.',
        from,
        to,
      ),
    fix: fixGossipPortClosed,
  },
};

export function fixGossipPortClosed(): Message {
  return say('Open 7946/tcp and 7946/udp between all nodes, for example: ufw allow 7946');
}
