import type { Cause } from '../cause';

export const needsManager: Cause = {
  code: 'needs-manager',
  mayExplainFailure: true,
  page: {
    title: 'The service needs to run on a manager node',
    what: 'On a worker, the application can’t list the swarm’s services. For example, a proxy then has no routes, and a job scheduler starts no jobs.',
    rule: 'Only a manager’s engine can list the swarm’s services, nodes and events.',
    fix: 'Constrain the service to manager nodes.',
    example: 'deploy:\n  placement: {constraints: [node.role == manager]}',
  },
};
