import type { Cause } from '../cause';
import { proxyError } from './proxy-error';

export const unknownTraefikName: Cause = {
  code: 'traefik-name',
  errorTexts: [/(?:middleware|the service) \\?"[^"]+" does not exist/i],
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  page: {
    title: 'Traefik doesn’t have this middleware, service or resolver',
    what: 'The route answers 404. With a wrong resolver, browsers get Traefik’s default certificate.',
    rule: 'The labels of any service can define a middleware or a service, so only a name that is close to a known one is reported. Resolvers come from Traefik’s own settings.',
    fix: 'Correct the name, or define it.',
    example:
      'deploy:\n  labels:\n    - traefik.http.middlewares.gzip.compress=true\n    - traefik.http.routers.shop.middlewares=gzip',
  },
};
