import type { Cause } from '../cause';

export const misplacedLabels: Cause = {
  code: 'misplaced-labels',
  connectionResult: 'fails',
  page: {
    title: 'The labels are on the container, not on the service',
    what: 'Proxies in a swarm read the labels of services. They don’t see the labels of containers, so no request arrives.',
    rule: 'In a stack file, `labels` belongs to the containers, and `deploy.labels` to the service.',
    details: ['The route is "not checked" if a Traefik with unknown settings may read the labels of containers.'],
    fix: 'Move the labels to `deploy.labels`.',
    example: 'deploy:\n  labels:\n    - traefik.enable=true',
  },
};
