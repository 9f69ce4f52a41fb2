import type { Cause } from '../cause';
import { proxyError } from './proxy-error';

export const copiedRouter: Cause = {
  code: 'copied-router',
  errorTexts: [/router defined multiple times/i],
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  page: {
    title: 'Two services define different routers with one name',
    what: 'Both routes answer 404, and Traefik logs "defined multiple times with different configurations".',
    rule: 'The names of routers are shared by all stacks that one Traefik reads. Docker adds no prefix to them.',
    fix: 'Rename one router, and Traefik’s service of the same name.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.blog.rule=Host(`blog.test`)',
  },
};
