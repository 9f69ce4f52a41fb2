import type { FilterName, Node, Service, Task } from '../api';
import { isTerminal } from '../api';
import { memoizeByObject } from '../simulation/runtime/once';
import type { StoredTask } from '../simulation/swarm/objects';
import { filters } from '../simulation/swarm/scheduler/filters';
import { freeCPUs, freeGeneric, freeMemory, NodeInfo } from '../simulation/swarm/scheduler/node-info';
import type { Footprint, Requirements } from '../simulation/swarm/scheduler/requirements';
import { footprintOf, requirementsOf } from '../simulation/swarm/scheduler/requirements';
import { VolumeSet } from '../simulation/swarm/scheduler/volumes';
import type { Observation } from './observation';
import { byID, isDown } from './observation';
import { isLive } from './slots';

/** A node, with the results of the scheduler's filters for one task. */
export interface Candidate {
  readonly node: Node;
  readonly info: NodeInfo;
  /** The filters that reject the node, each with the values that it compared. */
  readonly failed: ReadonlyMap<FilterName, string>;
}

const stored = (task: Task, Endpoint: Service['Endpoint']): StoredTask => ({
  ...task,
  Endpoint,
  ServiceAnnotations: { Name: '', Labels: {} },
});

/** Returns true if a task holds its reservations and host ports on its node (SCHED-18). */
export const holdsRoom = ({ Status: { State } }: Task): boolean =>
  !isTerminal(State) && State !== 'new' && State !== 'pending';

/** Rebuilds the scheduler's reservations and host ports for each node. A dead node counts as empty. */
export const nodeInfosOf = memoizeByObject(({ nodes = [], tasks = [] }: Observation) => {
  const volumes = new VolumeSet();
  const books = new Map(
    nodes.map((node, index) => [node.ID, new NodeInfo(index, { ...node, Role: node.Spec.Role }, volumes)]),
  );
  for (const task of tasks) {
    if (!holdsRoom(task) || isDown(byID(nodes, task.NodeID))) continue;
    books.get(task.NodeID ?? '')?.apply(footprintOf(stored(task, { Ports: task.Status.PortStatus?.Ports ?? [] })), 1);
  }
  return books;
});

/** Returns a task's scheduling requirements, without cluster volumes, which aren't read. */
export const taskRequirements = (task: Task, { Spec }: Service): Requirements => ({
  ...requirementsOf(stored(task, { Ports: Spec.EndpointSpec?.Ports ?? [] })),
  volumes: [],
});

/** A service with its tasks, and the swarm that it runs in. */
interface PlacedService {
  readonly service: Service;
  readonly slots: readonly { readonly tasks: readonly Task[] }[];
  readonly swarm: Observation;
}

/** Runs the scheduler's own filters for a pending task. The nodes that fail the fewest filters come first. */
export function candidatesFor(
  task: Task,
  { service, slots, swarm }: PlacedService,
): { needs: Requirements; candidates: Candidate[] } {
  const needs = taskRequirements(task, service);
  const placed = Map.groupBy(
    slots.flatMap(({ tasks }) => tasks.filter(isLive)),
    ({ NodeID }) => NodeID,
  );

  const asked = filters.filter((filter) => filter.enabled(needs));
  const nodes = (swarm.nodes ?? []).filter(({ ID }) => !task.NodeID || ID === task.NodeID);
  const candidates = nodes.map((node) => {
    const info = nodeInfosOf(swarm).get(node.ID)!;
    const own = placed.get(node.ID)?.length ?? 0;
    const failed = asked.filter((filter) => !filter.check(needs, info, own));
    return { node, info, failed: new Map(failed.map((filter) => [filter.name, filter.value(needs, info, own)])) };
  });
  // Nodes that meet the constraints rank first, because the user chose the constraints on purpose.
  const distance = ({ failed }: Candidate) =>
    failed.size +
    (failed.has('Constraint') ? filters.length : 0) -
    (failed.has('Ready') && failed.size === 1 ? 0.5 : 0);
  return { needs, candidates: candidates.sort((a, b) => distance(a) - distance(b)) };
}

export function suitsWhenEmpty(needs: Requirements, { index, node, volumes }: NodeInfo): boolean {
  const empty = new NodeInfo(index, node, volumes);
  return filters.every((filter) => !filter.enabled(needs) || filter.check(needs, empty, 0));
}

/** The resources that a node lacks for a task. */
export interface Shortfall extends Omit<Footprint, 'hostPorts'> {
  readonly node: Node;
}

/**
 * Returns the resources that a pending task's best node lacks. The best node fails only on resources, and lacks the
 * smallest share of the reservation. Returns undefined if a node suits the task, or if every node also fails for
 * another reason.
 */
export function shortfallOf(task: Task, view: PlacedService): Shortfall | undefined {
  const { needs, candidates } = candidatesFor(task, view);
  if (candidates.some(({ failed }) => failed.size === 0)) return undefined;
  const { nanoCPUs, memoryBytes, generic } = needs.footprint;
  // No node can satisfy a generic resource that is reserved by name.
  if (generic.some(({ value }) => !Number.isFinite(value))) return undefined;
  const shortfalls = candidates
    .filter(({ failed }) => failed.size === 1 && failed.has('Resource'))
    .map(({ node, info }) => {
      let part = 0;
      const lack = (need: number, free: number): number => {
        const missing = Math.max(0, need - free);
        part += missing / Math.max(1, need);
        return missing;
      };
      const shortfall: Shortfall = {
        node,
        nanoCPUs: lack(nanoCPUs, freeCPUs(info)),
        memoryBytes: lack(memoryBytes, freeMemory(info)),
        generic: generic
          .map(({ kind, value }) => ({ kind, value: lack(Math.max(1, value), freeGeneric(info, kind)) }))
          .filter(({ value }) => value > 0),
      };
      return { shortfall, part };
    });
  return shortfalls.sort((a, b) => a.part - b.part)[0]?.shortfall;
}
