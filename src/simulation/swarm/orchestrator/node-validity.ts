import type { ServiceSpec } from '../../../api';
import type { Constraint } from '../constraint';
import { nodeMatches, parseConstraints } from '../constraint';
import type { StoredNode } from '../objects';

/**
 * Returns true if a node is missing, DOWN or drained, so that its tasks must be replaced. UNKNOWN and DISCONNECTED
 * nodes are valid (ORCH-28).
 */
export function isInvalidNode(node: StoredNode | undefined): boolean {
  return node === undefined || node.Status.State === 'down' || node.Spec.Availability === 'drain';
}

/** Parses placement constraints. Malformed ones yield an empty list, which matches every node (ORCH-80). */
export function constraintsOf(expressions: readonly string[] | undefined): Constraint[] {
  if (!expressions || expressions.length === 0) return [];
  try {
    return parseConstraints(expressions);
  } catch {
    return [];
  }
}

export function meetsConstraints(spec: ServiceSpec, node: StoredNode): boolean {
  const constraints = constraintsOf(spec.TaskTemplate.Placement?.Constraints);
  return constraints.length === 0 || nodeMatches(constraints, node);
}
