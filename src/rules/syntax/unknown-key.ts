import type { Cause } from '../cause';

export const unknownKey: Cause = {
  code: 'unknown-key',
  errorTexts: [/Additional property \S+ is not allowed/i],
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  page: {
    title: 'docker stack deploy does not recognize this key',
    what: 'Docker refuses the whole file.',
    rule: 'Custom keys are valid if their names start with `x-`.',
    fix: 'Look for a spelling mistake, or for a key with the wrong indentation.',
  },
};
