import type { StoredNode } from '../objects';
import type { Bits } from './bits';
import { setBit } from './bits';
import type { NodeSet } from './node-set';
import type { ServiceLoad } from './service-load';

/**
 * A branch of the spread tree. At depth n, it holds the nodes with the same label values for the first n spread
 * preferences (SCHED-51).
 */
export interface Branch {
  /**
   * The number of the service's active tasks on all nodes of this spread-tree branch, usable or not, before this run.
   */
  readonly tasks: number;
  readonly nodes: Bits;
  /** The child branches, in the order in which their first node joined. Empty for a leaf. */
  readonly branches: readonly Branch[];
}

const nodeLabels = 'node.labels.';
const engineLabels = 'engine.labels.';

/**
 * Returns a function that reads a node's label for a spread descriptor, or undefined if the descriptor is ignored
 * (SCHED-50).
 */
function branchReader(descriptor: string): ((node: StoredNode) => string) | undefined {
  const lower = descriptor.toLowerCase();
  if (lower.startsWith(nodeLabels) && lower.length > nodeLabels.length) {
    const name = descriptor.slice(nodeLabels.length);
    return (node) => node.Spec.Labels?.[name] ?? '';
  }
  if (lower.startsWith(engineLabels) && lower.length > engineLabels.length) {
    const name = descriptor.slice(engineLabels.length);
    return (node) => node.Description?.Engine?.Labels?.[name] ?? '';
  }
  return undefined;
}

/** Returns the label readers of all valid spread preferences, outermost first (SCHED-50). */
export function branchReaders(preferences: readonly string[]): ((node: StoredNode) => string)[] {
  return preferences.flatMap((descriptor) => branchReader(descriptor) ?? []);
}

interface BranchDraft {
  tasks: number;
  nodes: Bits;
  readonly children: Map<string, BranchDraft>;
}

export function spreadTree(set: NodeSet, load: ServiceLoad, readers: ((node: StoredNode) => string)[]): Branch {
  const grow = (): BranchDraft => ({ tasks: 0, nodes: new Uint32Array(set.words), children: new Map() });
  const root = grow();
  for (const info of set.nodes) {
    if (info.removed) continue;
    const tasks = load.get(info.index);
    let branch = root;
    branch.tasks += tasks;
    setBit(branch.nodes, info.index);
    for (const reader of readers) {
      const value = reader(info.node);
      let child = branch.children.get(value);
      if (!child) {
        child = grow();
        branch.children.set(value, child);
      }
      branch = child;
      branch.tasks += tasks;
      setBit(branch.nodes, info.index);
    }
  }
  return finish(root);
}

function finish(branch: BranchDraft): Branch {
  return { tasks: branch.tasks, nodes: branch.nodes, branches: [...branch.children.values()].map(finish) };
}

/**
 * Splits `n` tasks among the spread tree's branches to even out the service's totals, and returns the number placed
 * (SCHED-52, SCHED-53). The `place` callback puts tasks on a leaf's nodes, and returns how many fit.
 */
export function placeOnBranches(branch: Branch, n: number, place: (leaf: Branch, n: number) => number): number {
  if (branch.branches.length === 0) return place(branch, n);
  let placed = 0;
  let usableTasks = branch.tasks;
  const full = new Set<Branch>();
  while (placed < n && full.size < branch.branches.length) {
    const sum = usableTasks + n - placed;
    const usable = branch.branches.length - full.size;
    const desired = Math.floor(sum / usable);
    let remainder = sum % usable;
    let changed = false;
    for (const child of branch.branches) {
      if (full.has(child)) continue;
      if (child.tasks > desired || (child.tasks === desired && remainder === 0)) continue;
      const wanted = desired - child.tasks + (remainder > 0 ? 1 : 0);
      const got = placeOnBranches(child, wanted, place);
      if (got < wanted) {
        full.add(child);
        usableTasks -= child.tasks;
        changed = true;
      } else if (remainder > 0) {
        remainder--;
      }
      placed += got;
      if (got > 0) changed = true;
    }
    if (!changed) break;
  }
  return placed;
}
