// Recognises nodes that have just restarted, or that have left and joined again.

import type { Node, Task } from '../api';
import { quoteIfNeeded } from '../formats/words';
import { memoizeByObject } from '../simulation/runtime/once';
import { restartsAfterSuccess } from './ends';
import { isInterrupted, isLostInReboot, isSingleStop } from './history/reboots';
import type { Observation } from './observation';
import { isDown, millisecondsSince, tasksByNode, timeInState } from './observation';
import { quorumOf } from './quorum';
import { hostnameOf } from './swarm-problem';

/** Milliseconds after an engine's start in which it may not have found its gossip peers again. */
const rejoinTime = 75_000;

/** Returns the ready nodes whose engines seem to have just restarted. */
export const restartedNodes = memoizeByObject((swarm: Observation): Node[] =>
  (swarm.nodes ?? []).filter((node) => {
    if (node.Status.State !== 'ready') return false;
    if (
      node.ID === swarm.self?.NodeID &&
      millisecondsSince(swarm, swarm.started) < Math.min(rejoinTime, millisecondsSince(swarm, node.CreatedAt) - 5_000)
    )
      return true;
    // A single stopped task is also a sign of a restart, because the node may have had only that task.
    const isSign = (task: Task) =>
      isInterrupted(task, swarm) ||
      ((isLostInReboot(task) || (task.Status.State === 'complete' && restartsAfterSuccess(task))) &&
        isSingleStop(task, swarm));
    return (tasksByNode(swarm).get(node.ID) ?? []).some(
      (task) => timeInState(task, swarm) < rejoinTime && isSign(task),
    );
  }),
);

/** Returns the new node entry of a machine that has left the swarm and joined again. Its address may have changed. */
export function successorOf(old: Node, { nodes = [] }: Observation): Node | undefined {
  if (!isDown(old)) return undefined;
  const namesakes = nodes.filter((node) => node.Status.State === 'ready' && hostnameOf(node) === hostnameOf(old));
  const isLater = (node: Node) => Date.parse(node.CreatedAt) > Date.parse(old.UpdatedAt) - 60_000;
  return (
    namesakes.find((node) => node.Status.Addr === old.Status.Addr) ??
    (namesakes.length === 1 ? namesakes.find(isLater) : undefined)
  );
}

/** Returns the labels of an old node entry that its successor lacks, as `key=value`. */
export const lostLabels = (old: Node, successor: Node): string[] =>
  Object.entries(old.Spec.Labels ?? {})
    .filter(([key]) => !Object.hasOwn(successor.Spec.Labels ?? {}, key))
    .map(([key, value]) => `${key}=${value}`);

/** Returns a command that labels a node by ID, because its old and new entries share a name. */
export const labelCommand = (labels: readonly string[], { ID }: Node): string =>
  `docker node update ${labels.map((label) => `--label-add ${quoteIfNeeded(label)}`).join(' ')} ${ID}`;

/** True if the restart of one manager costs the others their quorum. A single manager has no other choice. */
export function restartLosesQuorum({ nodes = [] }: Observation): boolean {
  const { managers, spare } = quorumOf(nodes);
  return managers > 1 && spare < 1;
}
