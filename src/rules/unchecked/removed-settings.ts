import type { Cause } from '../cause';

export const removedSettings: Cause = {
  code: 'removed-settings',
  level: 'doubt',
  page: {
    title: 'An application loses a setting',
    what: 'The change removes a variable, a file or a mount that the application may need.',
    details: ['The plan also reports a secret or a mount that moves to another path.'],
    fix: 'Make sure that the application no longer uses it.',
  },
};
