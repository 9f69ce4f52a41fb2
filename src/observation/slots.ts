import type { Node, Service, Task } from '../api';
import { nodeMatches, parseConstraints } from '../simulation/swarm/constraint';
import type { History, Slot } from './history';
import { historyOf } from './history';
import { isLive } from './history/tasks';
import type { Observation } from './observation';
import { byID, isDown, isGlobal, isJob, takesTasks } from './observation';

export type { Slot } from './history';
export { hasSpec, isLive } from './history/tasks';

/** The data about one service that the diagnosis rules examine. */
export interface ServiceView {
  readonly service: Service;
  readonly name: string;
  readonly history: History;
  /** The slots that the service still wants. */
  readonly slots: readonly Slot[];
  /** The number of slots that the service wants. */
  readonly wanted: number;
  readonly swarm: Observation;
}

export function nodeMeetsConstraints(constraints: readonly string[] | undefined, node: Node): boolean {
  try {
    return nodeMatches(parseConstraints(constraints ?? []), { ...node, Role: node.Spec.Role });
  } catch {
    return true; // SCHED-14: the scheduler ignores constraints that it can't read.
  }
}

/** Returns the slots that a service still wants. */
export const slotsOf = (service: Service, tasks: readonly Task[], swarm: Observation): readonly Slot[] =>
  wantedSlots(service, historyOf(service, tasks, swarm), swarm);

function wantedSlots(service: Service, { slots }: History, swarm: Observation): readonly Slot[] {
  if (isGlobal(service)) {
    return slots.filter(({ current }) => {
      const node = byID(swarm.nodes, current.NodeID);
      if (isDown(node)) return false;
      return (
        isLive(current) ||
        (node?.Spec.Availability === 'active' &&
          nodeMeetsConstraints(service.Spec.TaskTemplate.Placement?.Constraints, node))
      );
    });
  }
  const filled = slots.filter(({ current }) => isLive(current) || current.Status.State === 'complete');
  return !isJob(service) && filled.length >= replicasOf(service) ? filled : slots;
}

/** True if nothing runs in a slot, and its last task may have done periodic work or failed a health check. */
export const isUnclear = ({ current, lastEnd }: Slot): boolean =>
  lastEnd?.outcome === 'unclear' && current.Status.State !== 'running';

/** Returns the ends of the first unclear slot, the latest first. */
export const unclearEndsOf = ({ history, slots }: ServiceView): Task[] =>
  slots.find(isUnclear)?.tasks.filter((task) => history.runOf(task).outcome === 'unclear') ?? [];

export const replicasOf = ({ Spec }: Service): number => Spec.Mode?.Replicated?.Replicas ?? 1;

export function serviceViewOf(service: Service, tasks: readonly Task[], swarm: Observation): ServiceView {
  const history = historyOf(service, tasks, swarm);
  const slots = wantedSlots(service, history, swarm);
  return { service, name: service.Spec.Name, history, slots, wanted: wantedBy(service, slots, swarm), swarm };
}

function wantedBy(service: Service, slots: readonly Slot[], { nodes = [] }: Observation): number {
  const { Mode, TaskTemplate } = service.Spec;
  if (Mode?.ReplicatedJob) return Mode.ReplicatedJob.TotalCompletions ?? Mode.ReplicatedJob.MaxConcurrent ?? 1;
  if (!isGlobal(service)) return replicasOf(service);
  // A global job skips nodes that joined after its start.
  if (isJob(service) && slots.length > 0) return slots.length;
  const served = new Set(slots.map(({ current }) => current.NodeID));
  const constraints = TaskTemplate.Placement?.Constraints;
  return (
    slots.length +
    nodes.filter((node) => !served.has(node.ID) && takesTasks(node) && nodeMeetsConstraints(constraints, node)).length
  );
}
