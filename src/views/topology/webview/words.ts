/** Labels for the diagram's objects, used in tooltips, the focus marker and the tables. */

import { say } from '../../webview/dom';
import type { Cast } from '../model/cast';
import type { Crowd } from '../model/crowd';
import type { NodeLook, TaskLook } from '../model/look';
import { addressText } from '../model/look';
import { nodeTrouble } from '../picture/draw-lanes';
import { stateText } from '../picture/draw-tasks';

export function roleText(node: NodeLook): string {
  return node.leader ? say('leader') : say(node.role);
}

export function nodeStateText(node: NodeLook): string {
  return nodeTrouble(node)?.word ?? 'Ready';
}

export function countText(count: number): string {
  return count === 1 ? say('task') : say('tasks', count);
}

export function containersText(count: number): string {
  return count === 1 ? say('container') : say('containers', count);
}

/** Formats a node's count of tasks, and of standalone containers if it has any. */
export function crowdText({ size, alone }: Crowd): string {
  return [countText(size - alone), ...(alone > 0 ? [containersText(alone)] : [])].join(' · ');
}

function taskFacts(cast: Cast, task: TaskLook): string[] {
  const node = cast.nodes.get(task.node)?.name;
  const failures = task.failures > 0 ? [say('failures', task.failures)] : [];
  return [stateText({ cast, say }, task), ...(node ? [node] : []), ...failures, ...addresses(task).slice(0, 2)];
}

export function addresses(task: TaskLook): string[] {
  return task.addresses.filter((_, index) => index % 2 === 1).map(addressText);
}

export function describe(cast: Cast, key: number): { readonly name: string; readonly facts: readonly string[] } {
  const task = cast.tasks.get(key);
  if (task) return { name: cast.taskName(task), facts: taskFacts(cast, task) };
  const node = cast.nodes.get(key);
  if (node) {
    const trouble = cast.onNode(key).trouble;
    const troubled = trouble === 0 ? [] : [trouble === 1 ? say('troubleOne') : say('troubleMany', trouble)];
    return {
      name: node.name,
      facts: [roleText(node), nodeStateText(node), crowdText(cast.onNode(key)), ...troubled],
    };
  }
  const service = cast.services.get(key);
  if (service) {
    const ports = service.ports.map(({ published, target }) => `${published}:${target}`);
    return {
      name: service.name,
      facts: [
        `${service.running}/${service.desired}`,
        service.sickness,
        service.mode,
        service.image,
        ...ports,
        service.update,
      ].filter(Boolean),
    };
  }
  const network = cast.networks.get(key);
  if (!network) return { name: '', facts: [] };
  const more = [network.ingress && say('mesh'), network.encrypted && say('encrypted')].filter((fact) => fact !== false);
  return { name: network.name, facts: [network.driver, network.subnet, ...more].filter(Boolean) };
}

/** Returns the text that a screen reader announces for an object. */
export function spoken(cast: Cast, key: number): string {
  const kind = cast.isContainer(key)
    ? 'containerColumn'
    : cast.tasks.has(key)
      ? 'taskColumn'
      : cast.nodes.has(key)
        ? 'node'
        : cast.services.has(key)
          ? 'service'
          : 'network';
  const { name, facts } = describe(cast, key);
  return [say(kind), name, ...facts].join(', ');
}
