import type { Cause } from '../cause';

export const updateStopsAll: Cause = {
  code: 'update-stops-all',
  page: {
    title: 'An update stops all tasks at the same time',
    what: 'The service does not answer until the new tasks run.',
    rule: '`parallelism` is the number of tasks that Docker replaces at the same time; 0 means all of them. Without `start-first`, each task stops before the new one starts.',
    fix: 'Replace fewer tasks at the same time, or use `order: start-first`.',
    example: 'update_config:\n  parallelism: 1\n  order: start-first',
  },
};
