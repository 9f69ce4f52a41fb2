// What the causes about nodes that are down or unreachable share.
import type { Node } from '../../api';
import { say } from '../../formats/message';
import { lostLabels, successorOf } from '../../observation/nodes';
import type { Observation } from '../../observation/observation';
import { addressesOf, byID, isDown, tasksByNode } from '../../observation/observation';
import { isUnreachable } from '../../observation/quorum';
import { aboutNode, hostnameOf, shortList, verbatim } from '../../observation/swarm-problem';
import type { Sign } from '../in-swarm';

export interface LostNode {
  readonly node: Node;
  readonly name: string;
  /** The entry under which the machine has joined again. */
  readonly successor: Node | undefined;
  /** The labels that the successor lacks. */
  readonly labels: readonly string[];
  /** The IDs of the services whose tasks ran there. */
  readonly serviceIDs: readonly string[];
  readonly sign: Pick<Sign, 'subject' | 'cause' | 'evidence' | 'command'>;
}

export const findLostManagers = (swarm: Observation): LostNode[] =>
  (swarm.nodes ?? [])
    .filter((node) => node.ManagerStatus && (isDown(node) || isUnreachable(node)))
    .map((node) => examineNode(node, swarm));

export const findLostWorkers = (swarm: Observation): LostNode[] =>
  (swarm.nodes ?? []).filter((node) => !node.ManagerStatus && isDown(node)).map((node) => examineNode(node, swarm));

function examineNode(node: Node, swarm: Observation): LostNode {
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
  return {
    node,
    name: hostnameOf(node),
    successor,
    labels: successor ? lostLabels(node, successor) : [],
    serviceIDs: stranded.map(({ ID }) => ID),
    sign: { subject: aboutNode(node), cause: node.ID, evidence, command },
  };
}
