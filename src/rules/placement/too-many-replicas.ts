import type { Cause } from '../cause';
import { noSuitableNode } from './no-suitable-node';

export const tooManyReplicas: Cause = {
  code: 'too-many-replicas',
  isCaseOf: noSuitableNode,
  stopsTasks: {},
  whileRunning: 'settled',
  page: {
    title: 'The swarm has no room for all tasks',
    what: 'Some tasks stay pending.',
    rule: 'Reserved CPUs and memory aren’t available to other tasks, even while they are unused. `max_replicas_per_node` and ports in host mode limit the number of tasks on a node.',
    fix: 'Run fewer tasks, lower their reservations, or add nodes.',
  },
};
