import type { Cause } from '../cause';

export const wrongService: Cause = {
  code: 'wrong-service',
  level: 'failure',
  provenBy: 'files',
  connectionResult: 'fails',
  page: {
    title: 'A connection reaches another stack’s service',
    what: 'A host name or a route used to reach a service of its own stack. After the change, it reaches a service of another stack.',
    details: [
      'A request also reaches the wrong service if another route matches it first, or if two services use the same name after `traefik.http.services.`. Give the routes host names or paths that don’t overlap, and each Traefik service a name of its own.',
    ],
    fix: 'Keep your own service reachable under that name. If you mean the other service, use its full name.',
  },
};
