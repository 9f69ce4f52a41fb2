import type { Cause } from '../cause';
import { proxyError } from './proxy-error';

export const badTraefikRule: Cause = {
  code: 'traefik-rule',
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  page: {
    title: 'Traefik refuses a router’s rule, or no request matches it',
    what: 'The route answers 404, often after an upgrade to Traefik 3.',
    rule: 'Since version 3, a matcher takes one host or path, `Headers` is called `Header`, and regular expressions replace placeholders such as `{name}`. Values stand in backticks.',
    fix: 'Rewrite the rule, as the quick fix does. To keep the old syntax for a while, start Traefik with `--core.defaultRuleSyntax=v2`.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.shop.rule=Host(`shop.test`) || Host(`www.shop.test`)',
  },
};
