// Decides whether data stays behind only because of where an invented swarm put a task or a label.
import type { Move } from '../../../rules/data/left-data';
import type { Constraint } from '../../../simulation/swarm/constraint';
import { parseConstraints } from '../../../simulation/swarm/constraint';

export interface DataRisk {
  /** False if the scheduler's choice decides. */
  readonly isCertain: boolean;
  /** True if the change touches the service's placement, mode or number of replicas. */
  readonly isPlacedAnew: boolean;
  readonly move?: Move | undefined;
}

function contradict(a: Constraint, b: Constraint): boolean {
  if (a.key.toLowerCase() !== b.key.toLowerCase()) return false;

  const isSameValue = a.value.toLowerCase() === b.value.toLowerCase();
  return a.operator === b.operator ? a.operator === '==' && !isSameValue : isSameValue;
}

/** Returns true if one node could meet the constraints of both specs, had we invented the nodes differently. */
function mayKeepNode({ from, to }: Move): boolean {
  const later = parseConstraints(to);
  return !parseConstraints(from).some((earlier) => later.some((constraint) => contradict(earlier, constraint)));
}

/** If the earlier state could move a task too, only our nodes give the scheduler a choice. */
export const restsOnNodes = ({ isCertain, isPlacedAnew, move }: DataRisk): boolean =>
  (move !== undefined && mayKeepNode(move)) || (!isCertain && !isPlacedAnew);
