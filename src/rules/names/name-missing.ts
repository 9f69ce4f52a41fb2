import type { Cause } from '../cause';
import { gossipPortClosed } from '../networks/gossip-port-closed';

export const nameMissing: Cause = {
  code: 'name-missing',
  isCaseOf: gossipPortClosed,
  page: {
    title: 'The names of some tasks are missing',
    what: 'The manager’s node knows the names of some tasks on another node, but not of all. Its containers can’t find the missing tasks.',
    fix: 'Check that 7946/tcp and 7946/udp are open between all nodes. If you have just opened them or restarted an engine, wait two minutes and run the diagnosis again. Engines before 29.9.0 can also lose names while all ports are open.',
    manual: 'network-troubles.md#between-nodes',
  },
};
