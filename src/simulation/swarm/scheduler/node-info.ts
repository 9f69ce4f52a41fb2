import type { GenericResource } from '../../../api';
import type { StoredNode } from '../objects';
import type { Footprint, GenericNeed } from './requirements';
import type { VolumeSet } from './volumes';

/** The filters' view of a node: its object and the resources that tasks hold on it (SCHED-18, SCHED-19). */
export interface NodeView {
  readonly node: StoredNode;
  readonly usedCPUs: number;
  readonly usedMemory: number;
  /** The amounts of generic resources in use, by kind. */
  readonly usedGeneric: ReadonlyMap<string, number>;
  /** The number of tasks that hold each host port. It can exceed one for tasks placed by an earlier leader. */
  readonly hostPorts: ReadonlyMap<string, number>;
  readonly volumes: VolumeSet;
}

/** The scheduler's state of one node. `index` numbers nodes in the order in which they joined. */
export class NodeInfo implements NodeView {
  usedCPUs = 0;
  usedMemory = 0;
  readonly usedGeneric = new Map<string, number>();
  readonly hostPorts = new Map<string, number>();
  /** The number of tasks whose desired state is at most COMPLETE (SCHED-18). */
  activeTasks = 0;
  removed = false;

  constructor(
    readonly index: number,
    public node: StoredNode,
    readonly volumes: VolumeSet,
  ) {}

  /** Adds (`by` 1) or subtracts (`by` -1) the resources and ports that a task occupies. */
  apply(footprint: Footprint, by: 1 | -1): void {
    this.usedCPUs += by * footprint.nanoCPUs;
    this.usedMemory += by * footprint.memoryBytes;
    for (const need of footprint.generic) adjustCount(this.usedGeneric, need.kind, by * need.value);
    for (const port of footprint.hostPorts) adjustCount(this.hostPorts, port, by);
  }
}

/** Adds to a count in a map, and deletes the entry when it reaches zero. */
export function adjustCount(counts: Map<string, number>, key: string, by: number): void {
  const now = (counts.get(key) ?? 0) + by;
  if (now === 0) counts.delete(key);
  else counts.set(key, now);
}

/** Returns a node's unreserved nano-CPUs, which may be negative (SCHED-19). */
export function freeCPUs(view: NodeView): number {
  return (view.node.Description?.Resources?.NanoCPUs ?? 0) - view.usedCPUs;
}

export function freeMemory(view: NodeView): number {
  return (view.node.Description?.Resources?.MemoryBytes ?? 0) - view.usedMemory;
}

/** Returns a node's total of one kind of generic resource. Each named resource counts as one. */
export function describedGeneric(node: StoredNode, kind: string): number {
  let total = 0;
  for (const resource of node.Description?.Resources?.GenericResources ?? []) {
    if ('DiscreteResourceSpec' in resource) {
      if (resource.DiscreteResourceSpec.Kind === kind) total += resource.DiscreteResourceSpec.Value;
    } else if (resource.NamedResourceSpec.Kind === kind) {
      total++;
    }
  }
  return total;
}

export function freeGeneric(view: NodeView, kind: string): number {
  return describedGeneric(view.node, kind) - (view.usedGeneric.get(kind) ?? 0);
}

/**
 * Chooses a task's generic resources on a node: named ones by name, others as an amount (SCHED-12). `taken` returns
 * true for names in use.
 */
export function claimGeneric(
  node: StoredNode,
  needs: readonly GenericNeed[],
  taken: (kind: string, name: string) => boolean,
): GenericResource[] {
  return needs.flatMap(({ kind, value }): GenericResource[] => {
    if (value === 0) return [];
    const named = (node.Description?.Resources?.GenericResources ?? []).filter(
      (resource) => 'NamedResourceSpec' in resource && resource.NamedResourceSpec.Kind === kind,
    );
    if (named.length === 0) return [{ DiscreteResourceSpec: { Kind: kind, Value: value } }];
    return named
      .filter((resource) => 'NamedResourceSpec' in resource && !taken(kind, resource.NamedResourceSpec.Value))
      .slice(0, value);
  });
}
