import type { Cause } from '../cause';

export const earlierFailure: Cause = {
  code: 'earlier-failure',
  level: 'doubt',
  page: {
    title: 'The service is already failing',
    what: 'Tasks of the service fail or keep exiting in your swarm, and the plan can’t tell whether the change removes the cause.',
    details: [
      'If you revert the service to its previous settings, the plan doesn’t assume that the failure affects those too.',
      'If a node has rejected a task within the last hour for a missing bind path, or for a missing image without a digest, the plan assumes that it still lacks them. That holds even if the service now runs elsewhere.',
    ],
    fix: 'Read the cause with `docker service logs SERVICE`. If the tasks are meant to exit, add the label `swarmscope.one-shot=true`.',
  },
};
