import type { Cause } from '../cause';
import { proxyError } from './proxy-error';

export const unknownEntryPoint: Cause = {
  code: 'unknown-entry-point',
  errorTexts: [/entry ?point (?:"[^"]*" )?doesn't exist/i],
  leadsTo: proxyError,
  page: {
    title: 'Traefik doesn’t have this entry point',
    what: 'Traefik ignores the route, and answers "404 page not found".',
    rule: 'Traefik listens only on the entry points that its flags define, as in `--entrypoints.web.address=:80`.',
    fix: 'Use the name of an entry point that Traefik has, or define the missing entry point with a Traefik flag.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.shop.entrypoints=web',
  },
};
