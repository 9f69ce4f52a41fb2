import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { NodeCapacity } from '../../stack/checks/cluster/capacity';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { findPendingTasks } from './no-suitable-node.in-swarm';
import { findShortages } from './room';

export const noSuitableNode: Cause = {
  code: 'no-suitable-node',
  errorTexts: [/no suitable node/i],
  stopsTasks: {},
  differsByValue: true,
  whileRunning: 'settled',
  inFiles: checkNodes,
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

function checkNodes(facts: FileFacts, report: Report): void {
  const { view } = facts;
  for (const { name, demand, rooms } of findShortages(facts).filter(({ room }) => room === 0)) {
    const deploy = ['services', name, 'deploy'];
    const placement = [...deploy, 'placement'];
    const asksConstraint = demand.constraints.length > 0 && view.has([...placement, 'constraints']);
    const resources = [...deploy, 'resources', 'reservations'];
    const path = asksConstraint ? [...placement, 'constraints'] : view.has(resources) ? resources : ['services', name];
    const message = say('No node can run "{0}": {1}.', name, reasonsByNode(rooms));
    report.add(view, path, 'error', message, { key: true, isAboutCluster: true });
  }
}

/** Returns the reason why each node can't run the service, cutting a long list after six nodes. */
function reasonsByNode(rooms: readonly NodeCapacity[]): Message[] {
  const reasons = rooms.map(({ hostname, why }) => why ?? say('{0} has too few resources', hostname));
  const rest = reasons.length - 6;
  return rest > 1 ? [...reasons.slice(0, 6), say('and {0} more', rest)] : reasons;
}
