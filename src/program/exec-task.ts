// Finds the task that `SERVICE[.SLOT]` means.
import type { Node, Task } from '../api';
import type { EngineClient } from '../client/engine-client';
import { nodeLabel } from '../client/engines/node-engines';
import { shortList } from '../observation/swarm-problem';
import { didYouMean } from './options/words';

interface PlacedTask {
  readonly container: string;
  readonly node: Node;
  /** The slot's number, or for a global service the node's name. */
  readonly slot: string;
  readonly task: Task;
}

/** A task that waits for its health check has a container too. */
const enterableStates = ['running', 'starting'];
const wantedStates = ['running', 'complete'];

/** Throws if the service has no such task. A service's name has no dot, but a node's may. */
export async function findTask(swarm: EngineClient, target: string): Promise<PlacedTask> {
  const [name = '', ...afterDot] = target.split('.');
  const services = await swarm.services.list();
  const service = services.find(({ ID, Spec }) => Spec.Name === name || ID === name);
  if (!service) {
    const names = services.map(({ Spec }) => Spec.Name);
    throw new Error(`service ${name} not found${didYouMean(name, names)}`);
  }

  const [tasks, nodes] = await Promise.all([swarm.tasks.list({ service: [service.ID] }), swarm.nodes.list()]);
  const candidates = tasks.flatMap((task) => placeTask(task, nodes) ?? []).sort(byPreference);
  const [first] = candidates;
  if (!first) throw new Error(`${name} has no running task. Run "swarmscope doctor" to see why`);
  if (afterDot.length === 0) return first;

  const wanted = afterDot.join('.');
  const found = candidates.find(({ slot, node, task }) => slot === wanted || (!task.Slot && node.ID === wanted));
  if (found) return found;

  const others = shortList(candidates.map(({ slot }) => `${name}.${slot}`));
  throw new Error(`${target} isn't running. The running tasks are ${others}`);
}

function placeTask(task: Task, nodes: readonly Node[]): PlacedTask | undefined {
  const { State, ContainerStatus } = task.Status;
  const container = ContainerStatus?.ContainerID;
  const node = nodes.find(({ ID }) => ID === task.NodeID);
  if (!container || !node || !enterableStates.includes(State) || !wantedStates.includes(task.DesiredState))
    return undefined;

  return { container, node, slot: task.Slot ? String(task.Slot) : nodeLabel(node), task };
}

const stateRank = ({ task }: PlacedTask): number => enterableStates.indexOf(task.Status.State);

const byPreference = (a: PlacedTask, b: PlacedTask): number =>
  stateRank(a) - stateRank(b) || a.slot.localeCompare(b.slot, 'en', { numeric: true });
