import type { Cause } from '../cause';

export const untriedHealthCheck: Cause = {
  code: 'health-check',
  level: 'doubt',
  page: {
    title: 'The plan can’t tell whether a health check passes',
    what: 'The health check depends on files in a mount, or on an application that Swarmscope only imitates.',
    fix: 'Run the command of the health check in a real container.',
  },
};
