import type { Cause } from '../cause';

export const programSettings: Cause = {
  code: 'program-settings',
  level: 'doubt',
  isUsualDoubt: true,
  page: {
    title: 'An application gets untested settings',
    what: 'The change sets a new command, user, health check, limit or similar setting. No running task shows that the application works with it.',
    details: ['A limit counts if it is lower, and a health check also if it only gives the application less time.'],
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
};
