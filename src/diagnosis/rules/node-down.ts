import type { Node } from '../../api';
import { say } from '../../formats/message';
import type { Finding } from '../finding';
import { aboutNode, hostnameOf, someOf, verbatim } from '../finding';
import { labelCommand, lostLabels, successorOf } from '../nodes';
import type { Observation } from '../observation';
import { addressesOf, byID, isDown, tasksByNode } from '../observation';

/** A node is down, or the other managers don't reach a manager. */
export function nodeDown(swarm: Observation): Finding[] {
  return (swarm.nodes ?? [])
    .filter((node) => isDown(node) || node.ManagerStatus?.Reachability === 'unreachable')
    .map((node) => findingOf(node, swarm));
}

function findingOf(node: Node, swarm: Observation): Finding {
  const { nodes = [] } = swarm;
  const name = hostnameOf(node);
  const stranded = (tasksByNode(swarm).get(node.ID) ?? []).flatMap(
    (task) => (task.Status.State === 'running' && byID(swarm.services, task.ServiceID)) || [],
  );
  const state = [addressesOf(node)[0], node.Status.State, node.Status.Message, node.ManagerStatus?.Reachability];
  const evidence = [verbatim(state.filter(Boolean).join(', '))];
  if (isDown(node) && stranded.length > 0)
    evidence.push(say('It ran tasks of {0}.', someOf(stranded.map(({ Spec }) => Spec.Name).sort())));
  const common = {
    subject: aboutNode(node),
    cause: node.ID,
    evidence,
    fix: say(
      'Start {0} and its engine, and check that it reaches the managers on 2377/tcp. If it is gone for good, remove it from the swarm.',
      name,
    ),
    command: 'sudo systemctl start docker',
  };
  const services = stranded.map(({ ID }) => ID);
  const successor = successorOf(node, swarm);
  const labels = successor ? lostLabels(node, successor) : [];
  if (successor && labels.length > 0 && !node.ManagerStatus) {
    return {
      ...common,
      services,
      code: 'labels-lost',
      severity: 'warning',
      message: say('{0} has left the swarm and joined again, so it has lost its labels: {1}.', name, labels.join(', ')),
      fix: say('Give the new entry its labels again. Then remove the old one.'),
      command: `${labelCommand(labels, successor)} && docker node rm ${node.ID}`,
    };
  }
  if (node.ManagerStatus) {
    if (labels.length > 0) evidence.push(say('It has joined again, without its labels: {0}.', labels.join(', ')));
    const managers = nodes.flatMap(({ ManagerStatus }) => ManagerStatus ?? []);
    const left = managers.filter(({ Reachability }) => Reachability !== 'unreachable').length;
    evidence.push(
      say(
        'Reachable managers: {0} of {1}. The quorum needs {2}.',
        left,
        managers.length,
        Math.floor(managers.length / 2) + 1,
      ),
    );
    return {
      ...common,
      code: 'manager-down',
      severity: 'error',
      message: isDown(node) ? say('The manager {0} is down.', name) : say('The manager {0} is unreachable.', name),
    };
  }
  if (successor) {
    return {
      ...common,
      services,
      code: 'node-replaced',
      severity: 'note',
      message: say('{0} has joined again, and its old entry is still listed.', name),
      fix: say('Remove the old entry.'),
      command: `docker node rm ${node.ID}`,
    };
  }
  // A node is drained before it is switched off on purpose.
  return {
    ...common,
    services,
    code: 'node-down',
    severity: node.Spec.Availability === 'drain' ? 'note' : 'error',
    message: say('The node {0} is down.', name),
  };
}
