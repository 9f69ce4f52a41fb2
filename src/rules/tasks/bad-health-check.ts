import type { Cause } from '../cause';

export const badHealthCheck: Cause = {
  code: 'bad-health-check',
  stopsTasks: { keys: ['healthcheck'] },
  mayExplainFailure: true,
  page: {
    title: 'The health check does not run the command as you wrote it',
    what: 'Tasks never become healthy: they stay "starting", or Docker kills and restarts them. Names resolve to healthy tasks only.',
    rule: 'A health check’s `test` list starts with `CMD`, followed by each word of the command, or with `CMD-SHELL`, followed by one string. With any other first word, the check never runs, so the tasks stay in the state "starting".',
    fix: 'Write the health check’s command as a single string, so that a shell runs it.',
    example: 'healthcheck:\n  test: curl -f http://localhost/ || exit 1',
  },
};
