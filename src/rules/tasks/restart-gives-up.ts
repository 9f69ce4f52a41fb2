import type { Cause } from '../cause';

export const restartGivesUp: Cause = {
  code: 'restart-gives-up',
  page: {
    title: 'The restart policy can leave a server down',
    what: 'The service stays at 0/1 after its container was stopped, or after its database was away for a while.',
    rule: '`on-failure` doesn’t replace a task that exits with 0, as most servers do on SIGTERM. `none` replaces no task, and `max_attempts` only that many.',
    fix: 'Use the condition `any` without `max_attempts`. A `delay` slows a crash loop down.',
    example: 'deploy:\n  restart_policy:\n    condition: any\n    delay: 10s',
  },
};
