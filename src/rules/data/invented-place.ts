// Decides whether a task leaves its node only because of where a simulated base put it, or put a label.
import type { TaskSpec } from '../../api';
import { say } from '../../formats/message';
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

/** Words that doubt without the names of invented nodes. */
export const describeUnknownPlace = (service: string, data: string) => ({
  message: say(
    'Swarmscope doesn’t know which node has the data of {0} in {1}. It stays behind unless that node meets the new constraints.',
    service,
    data,
  ),
  summary: say('{0}, if {1} starts on another node', data, service),
  fix: say('Check that the node which runs {0} now meets the new constraints.', service),
});
