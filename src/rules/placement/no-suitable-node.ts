import type { Cause } from '../cause';
import { findPendingTasks } from './no-suitable-node.in-swarm';

export const noSuitableNode: Cause = {
  code: 'no-suitable-node',
  stopsTasks: {},
  differsByValue: true,
  whileRunning: 'settled',
  page: {
    title: 'No node of this swarm can run the service',
    what: 'The engine creates the service, but its tasks stay pending until a suitable node is available. Swarmscope’s message in the stack file says why each node is unsuitable.',
    rule: 'A node must be active and ready, satisfy all constraints, and have enough free CPUs and memory.',
    details: [
      'In a running swarm, `doctor` names the requirement that no available node meets, such as a constraint, a reservation or a host port.',
      '`doctor` suggests removing a constraint, or allowing more replicas on a node, only if that neither separates a task from its data nor lets two tasks write the same files.',
    ],
    sample: 'A task of shop_web is pending: no node has enough memory.',
    fix: 'Label a node (`docker node update --label-add zone=a NODE`), or lower the service’s reservations.',
    manual: 'doctor.md#findings',
  },
  layer: 'scheduling',
  inTasks: findPendingTasks,
};
