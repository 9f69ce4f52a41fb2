/** Labels for the diagram's objects, used in tooltips, the focus marker and the tables. */

import { say } from '../../webview/dom';
import type { NodeItem, ServiceItem, TaskItem } from '../model/items';
import { addressText } from '../model/items';
import type { TaskSet } from '../model/task-set';
import type { TopologyGraph } from '../model/topology-graph';
import { nodeTrouble, reservationTexts } from '../picture/draw-lanes';
import { stateText } from '../picture/draw-tasks';

export const replicasText = ({ running, desired, isCompleted }: ServiceItem): string =>
  isCompleted ? say('completed') : `${running}/${desired}`;

export function roleText(node: NodeItem): string {
  return node.leader ? say('leader') : say(node.role);
}

export function nodeStateText(node: NodeItem): string {
  return [nodeTrouble(node)?.word ?? 'Ready', node.missing].filter(Boolean).join(' · ');
}

export function reservedText(node: NodeItem): string {
  return reservationTexts(node).join(', ');
}

export function countText(count: number): string {
  return count === 1 ? say('task') : say('tasks', count);
}

export function containersText(count: number): string {
  return count === 1 ? say('container') : say('containers', count);
}

/** Formats a node's count of tasks, and of standalone containers if it has any. */
export function taskSetText({ size, containers: alone }: TaskSet): string {
  return [countText(size - alone), ...(alone > 0 ? [containersText(alone)] : [])].join(' · ');
}

function taskFacts(graph: TopologyGraph, task: TaskItem): string[] {
  const node = graph.nodes.get(task.node)?.name;
  const failures = task.failures > 0 ? [say('failures', task.failures)] : [];
  return [stateText({ graph, say }, task), ...(node ? [node] : []), ...failures, ...taskAddressTexts(task).slice(0, 2)];
}

export function taskAddressTexts(task: TaskItem): string[] {
  return task.addresses.filter((_, index) => index % 2 === 1).map(addressText);
}

export function describeDiagramObject(
  graph: TopologyGraph,
  key: number,
): { readonly name: string; readonly facts: readonly string[] } {
  const task = graph.tasks.get(key);
  if (task) return { name: graph.taskName(task), facts: taskFacts(graph, task) };
  const node = graph.nodes.get(key);
  if (node) {
    const trouble = graph.onNode(key).trouble;
    const troubled = trouble === 0 ? [] : [trouble === 1 ? say('troubleOne') : say('troubleMany', trouble)];
    return {
      name: node.name,
      facts: [
        roleText(node),
        nodeStateText(node),
        taskSetText(graph.onNode(key)),
        ...troubled,
        say('reservedAre', reservedText(node)),
      ],
    };
  }
  const service = graph.services.get(key);
  if (service) {
    const ports = service.ports.map(({ published, target }) => `${published}:${target}`);
    return {
      name: service.name,
      facts: [replicasText(service), service.sickness, service.mode, service.image, ...ports, service.update].filter(
        Boolean,
      ),
    };
  }
  const network = graph.networks.get(key);
  if (!network) return { name: '', facts: [] };
  const more = [network.ingress && say('mesh'), network.encrypted && say('encrypted')].filter((fact) => fact !== false);
  return { name: network.name, facts: [network.driver, network.subnet, ...more].filter(Boolean) };
}

/** Returns the sentences that explain the terms in an object's tooltip. */
export function termsOfDiagramObject(graph: TopologyGraph, key: number): string[] {
  if (graph.networks.get(key)?.ingress) return [say('ingressHover'), say('meshHover')];
  return graph.tasks.has(key) && !graph.isContainer(key) ? [say('taskHover')] : [];
}

/** Returns the text that a screen reader announces for an object. */
export function ariaLabelOf(graph: TopologyGraph, key: number): string {
  const kind = graph.isContainer(key)
    ? 'containerColumn'
    : graph.tasks.has(key)
      ? 'taskColumn'
      : graph.nodes.has(key)
        ? 'node'
        : graph.services.has(key)
          ? 'service'
          : 'network';
  const { name, facts } = describeDiagramObject(graph, key);
  return [say(kind), name, ...facts].join(', ');
}
