import type { Cause } from '../cause';

export const staleProxy: Cause = {
  code: 'stale-proxy',
  isRemark: true,
  page: {
    title: 'A proxy may use stopped tasks during an update',
    what: 'Traefik refreshes its list of tasks only at intervals. Until the next refresh, it sends requests to tasks that the update has stopped.',
    fix: 'Take the step that the message names. The steps are `order: start-first`, a health check, and then the label `lbswarm` or an application that keeps serving after SIGTERM.',
  },
};
