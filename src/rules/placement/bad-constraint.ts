import type { Cause } from '../cause';

export const badConstraint: Cause = {
  code: 'bad-constraint',
  errorTexts: [/constraint expected one operator/i],
  page: {
    title: 'The engine can’t read this constraint',
    what: 'The engine refuses the service.',
    rule: 'A constraint is a key, `==` or `!=`, and a value without quotes.',
    fix: 'Write the constraint as `key == value` or `key != value`.',
    example: 'constraints:\n  - node.role == manager\n  - node.labels.zone != b',
  },
};
