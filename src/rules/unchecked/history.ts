import type { Cause } from '../cause';

export const missingHistory: Cause = {
  code: 'history',
  level: 'doubt',
  page: {
    title: 'The snapshot has no task history',
    what: 'A service is missing tasks or has a failed update. The snapshot doesn’t include the stopped tasks that would show why.',
    fix: 'Take a new snapshot with `swarmscope snapshot`.',
  },
};
