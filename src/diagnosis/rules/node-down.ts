import type { Node } from '../../api';
import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { aboutNode, hostnameOf, shortList, verbatim } from '../../observation/finding';
import { labelCommand, lostLabels, successorOf } from '../../observation/nodes';
import type { Observation } from '../../observation/observation';
import { addressesOf, byID, isDown, tasksByNode } from '../../observation/observation';
import { describeLabelsLost } from '../../rules/nodes/labels-lost';
import { describeManagerDown } from '../../rules/nodes/manager-down';
import { describeNodeDown } from '../../rules/nodes/node-down';
import { describeNodeReplaced } from '../../rules/nodes/node-replaced';

/** Finds nodes that are down, and unreachable managers. */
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
    evidence.push(
      say('The node ran tasks of these services: {0}.', shortList(stranded.map(({ Spec }) => Spec.Name).sort())),
    );

  const successor = successorOf(node, swarm);
  const command = isDown(node) && !successor ? 'sudo systemctl start docker' : undefined;
  const common = { subject: aboutNode(node), cause: node.ID, evidence, command };
  const services = stranded.map(({ ID }) => ID);
  const labels = successor ? lostLabels(node, successor) : [];
  if (successor && labels.length > 0 && !node.ManagerStatus) {
    return {
      ...common,
      services,
      ...describeLabelsLost(name, labels.join(', ')),
      severity: 'warning',
      command: `${labelCommand(labels, successor)} && docker node rm ${node.ID}`,
    };
  }
  if (node.ManagerStatus) {
    if (labels.length > 0)
      evidence.push(say('The node has joined the swarm again, without its labels: {0}.', labels.join(', ')));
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
    return { ...common, ...describeManagerDown(name, isDown(node)), severity: 'error' };
  }
  if (successor) {
    return {
      ...common,
      services,
      ...describeNodeReplaced(name),
      severity: 'note',
      command: `docker node rm ${node.ID}`,
    };
  }
  // A drained node that is down gets only a note, because it was probably switched off on purpose.
  return {
    ...common,
    services,
    ...describeNodeDown(name),
    severity: node.Spec.Availability === 'drain' ? 'note' : 'error',
  };
}
