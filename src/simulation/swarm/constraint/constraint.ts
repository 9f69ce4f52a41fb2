import type { StoredNode } from '../objects';
import { matchesAddress } from './address';

type ConstraintOperator = '==' | '!=';

/** One placement constraint, `key OP value` (SCHED-30). */
export interface Constraint {
  readonly key: string;
  readonly operator: ConstraintOperator;
  readonly value: string;
}

export type ConstrainedNode = Pick<StoredNode, 'ID' | 'Role' | 'Spec' | 'Description' | 'Status'>;

const operators: readonly ConstraintOperator[] = ['==', '!='];
const keyPattern = /^[a-z_][a-z0-9\-_.]+$/i;
const valuePattern = /^[a-z0-9:\-_\t\n\f\r .*()?+[\]\\^$|/]+$/i;

/** Parses placement constraints (SCHED-30). Throws the engine's error for the first malformed one (SCHED-31). */
export function parseConstraints(expressions: readonly string[]): Constraint[] {
  return expressions.map(parseConstraint);
}

function parseConstraint(expression: string): Constraint {
  const operator = operators.find((candidate) => expression.includes(candidate));
  if (!operator) throw new Error(`constraint expected one operator from ${operators.join(', ')}`);
  const at = expression.indexOf(operator);
  const key = expression.slice(0, at).trim();
  const value = expression.slice(at + operator.length).trim();
  if (!keyPattern.test(key)) throw new Error(`key '${key}' is invalid`);
  if (!valuePattern.test(value)) throw new Error(`value '${value}' is invalid`);
  return { key, operator, value };
}

/** Returns true if the node satisfies every constraint (SCHED-32). */
export function nodeMatches(constraints: readonly Constraint[], node: ConstrainedNode): boolean {
  return constraints.every((constraint) => constraintHolds(constraint, node));
}

/** Returns the first constraint that the node fails, with the node's value, or undefined if all hold. */
export function failedConstraint(
  constraints: readonly Constraint[],
  node: ConstrainedNode,
): { readonly constraint: Constraint; readonly value: string | undefined } | undefined {
  const constraint = constraints.find((candidate) => !constraintHolds(candidate, node));
  return constraint && { constraint, value: constrainedValue(constraint.key, node) };
}

/** Returns true if the node satisfies a constraint (SCHED-32, SCHED-35). An unknown key never matches (SCHED-34). */
export function constraintHolds(constraint: Constraint, node: ConstrainedNode): boolean {
  if (constraint.key.toLowerCase() === 'node.ip') {
    const same = matchesAddress(constraint.value, node.Status.Addr);
    return same !== undefined && same === (constraint.operator === '==');
  }
  const value = constrainedValue(constraint.key, node);
  if (value === undefined) return false;
  return (value.toLowerCase() === constraint.value.toLowerCase()) === (constraint.operator === '==');
}

const nodeLabels = 'node.labels.';
const engineLabels = 'engine.labels.';

/**
 * Returns the node's value for a constraint key (SCHED-33): empty if missing, undefined for an unknown key. Keys ignore
 * case, but label names don't.
 */
export function constrainedValue(key: string, node: ConstrainedNode): string | undefined {
  const lower = key.toLowerCase();
  switch (lower) {
    case 'node.id':
      return node.ID;
    case 'node.hostname':
      return node.Description?.Hostname ?? '';
    case 'node.ip':
      return node.Status.Addr ?? '';
    case 'node.role':
      return node.Role;
    case 'node.platform.os':
      return node.Description?.Platform?.OS ?? '';
    case 'node.platform.arch':
      return node.Description?.Platform?.Architecture ?? '';
  }
  if (lower.length > nodeLabels.length && lower.startsWith(nodeLabels)) {
    return label(node.Spec.Labels, key.slice(nodeLabels.length));
  }
  if (lower.length > engineLabels.length && lower.startsWith(engineLabels)) {
    return label(node.Description?.Engine?.Labels, key.slice(engineLabels.length));
  }
  return undefined;
}

function label(labels: Readonly<Record<string, string>> | undefined, name: string): string {
  return labels && Object.hasOwn(labels, name) ? labels[name]! : '';
}

export function constraintText(constraint: Constraint): string {
  return `${constraint.key}${constraint.operator}${constraint.value}`;
}
