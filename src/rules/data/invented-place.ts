// Decides whether a task leaves its node only because of where a simulated base put it, or put a label.
import type { TaskSpec } from '../../api';
import type { Constraint } from '../../simulation/swarm/constraint';
import { parseConstraints } from '../../simulation/swarm/constraint';

const constraintsOf = ({ Placement }: TaskSpec) => parseConstraints(Placement?.Constraints ?? []);

function contradict(a: Constraint, b: Constraint): boolean {
  if (a.key.toLowerCase() !== b.key.toLowerCase()) return false;

  const isSameValue = a.value.toLowerCase() === b.value.toLowerCase();
  return a.operator === b.operator ? a.operator === '==' && !isSameValue : isSameValue;
}

/** Returns true if one node could meet the constraints of both specs, had we invented the nodes differently. */
export function mayKeepNode(old: TaskSpec, wanted: TaskSpec): boolean {
  const later = constraintsOf(wanted);
  return !constraintsOf(old).some((earlier) => later.some((constraint) => contradict(earlier, constraint)));
}
