/** Parses placement constraints and matches them against nodes (SCHED-30 to SCHED-36). */
export {
  type ConstrainedNode,
  type Constraint,
  constrainedValue,
  constraintHolds,
  constraintText,
  failedConstraint,
  nodeMatches,
  parseConstraints,
} from './constraint';
