import type { Cause } from '../cause';
import { proxyError } from './proxy-error';

export const routeNotEnabled: Cause = {
  code: 'route-not-enabled',
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  page: {
    title: 'The service lacks the label that makes Traefik read it',
    what: 'Traefik ignores the route, and answers "404 page not found".',
    rule: 'With `exposedByDefault=false`, Traefik reads only the services that have `traefik.enable=true`.',
    fix: 'Add the label. If the route is meant to be off, set the label to `false`.',
    example: 'deploy:\n  labels:\n    - traefik.enable=true',
  },
};
