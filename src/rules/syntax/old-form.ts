import type { Cause } from '../cause';

export const oldForm: Cause = {
  code: 'old-form',
  isAboutFile: true,
  whileRunning: 'settled',
  page: {
    title: 'This syntax is deprecated',
    what: 'Docker still accepts the old syntax, but prints a warning.',
    rule: 'Use the key `name` to refer to a network, volume, secret or config that exists outside the stack.',
    fix: 'Write `external: true`, and put `name` at the same level.',
    example: 'networks:\n  web:\n    external: true\n    name: edge_web',
  },
};
