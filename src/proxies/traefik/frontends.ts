// Translates Traefik 1's labels into those of later versions.

import { readTraefikLabels } from '../../formats/proxies/traefik/labels';
import type { Labelled } from '../../simulation/daemon/containers/network/neighbours';

/** Maps frontend labels to the kind and the label of the equivalent middleware. */
const ofMiddleware = {
  'redirect.entrypoint': ['redirect', 'redirectscheme.scheme'],
  'auth.basic': ['auth', 'basicauth.users'],
  'auth.basic.users': ['auth', 'basicauth.users'],
  'auth.basic.usersfile': ['auth', 'basicauth.usersfile'],
  'whitelist.sourcerange': ['list', 'ipwhitelist.sourcerange'],
} as const;

/**
 * Adds a router for each of a service's frontends: one per segment (as in `traefik.admin.frontend.rule`), or else one
 * for the whole service. Segments inherit the service's other labels. `ruleOf` translates a rule.
 */
export function withFrontends(
  given: Labelled['labels'],
  name: string,
  ruleOf: (rule: string) => string,
): Labelled['labels'] {
  const labels = new Map(Object.entries(given).map(([key, value]) => [key.toLowerCase(), value]));
  const keys = readTraefikLabels(given);
  if (keys.some(({ protocol }) => protocol === 'http') || !keys.some(({ kind }) => kind === 'frontend')) return given;

  const ofSegments = keys.filter((key) => key.name !== '' && (key.kind === 'frontend' || key.option === 'port'));
  const segments = new Set(ofSegments.map((key) => key.name.toLowerCase()));
  const added: Record<string, string> = {};
  for (const segment of segments.size > 0 ? segments : ['']) {
    const label = (key: string) => labels.get(`traefik.${segment}.${key}`) ?? labels.get(`traefik.${key}`);
    const own = segment === '' ? name : `${name}-${segment}`;
    const set = (kind: string, key: string, value: string | undefined, owner = own): void => {
      if (value !== undefined) added[`traefik.http.${kind}.${owner}.${key}`] = value;
    };
    const rule = label('frontend.rule');
    const middlewares = new Set<string>();
    const use = (kind: string, key: string, value: string | undefined): void => {
      set('middlewares', key, value, `${kind}-${own}`);
      if (value !== undefined) middlewares.add(`${kind}-${own}`);
    };
    for (const [old, [kind, key]] of Object.entries(ofMiddleware)) {
      const value = label(`frontend.${old}`);
      use(kind, key, value && kind === 'redirect' ? 'https' : value);
    }
    use('strip', 'stripprefix.prefixes', /PathPrefixStrip:([^;]+)/.exec(rule ?? '')?.[1]);
    for (const key of ['entrypoints', 'priority']) set('routers', key, label(`frontend.${key}`));
    set('routers', 'rule', rule && ruleOf(rule));
    set('routers', 'firstrule', rule);
    set('routers', 'middlewares', [...middlewares].join());
    // Services that name the same backend share its requests.
    const backend =
      label('backend')
        ?.replace(/\W/g, '-')
        .concat(segment && `-${segment}`) ?? own;
    set('routers', 'service', backend);
    set('services', 'loadbalancer.passhostheader', 'true', backend);
    set('services', 'loadbalancer.server.port', label('port'), backend);
    const sticks = label('backend.loadbalancer.stickiness') ?? label('backend.loadbalancer.sticky') ?? '';
    if (/^true$/i.test(sticks)) set('services', 'loadbalancer.sticky.cookie', 'true', backend);
  }
  return { ...given, ...added };
}
