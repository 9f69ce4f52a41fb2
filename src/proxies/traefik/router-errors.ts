// Finds the reason why Traefik disables a router.
import { checkedRule } from '../../formats/proxies/traefik/rules';
import type { Process } from '../../simulation/unix';
import { splitCommaList } from './fields';
import type { Router, Routes } from './routes';
import { withProviderSuffix } from './routes';
import type { Options, Setup } from './setup';
import { hasTraefikOption, readsContainers } from './setup';

/** Expands `chain` middlewares into their members. A chain that includes itself isn't expanded again. */
export function expandChains(routes: Routes, names: readonly string[], above: readonly string[] = []): string[] {
  return names.flatMap((name) => {
    const inner = splitCommaList(routes.middlewares.get(name)?.get('chain.middlewares')).map((one) =>
      withProviderSuffix(one, name),
    );
    return inner.length === 0 || above.includes(name) ? name : expandChains(routes, inner, [...above, name]);
  });
}

/** Returns the error in a TCP rule, if any. TCP rules have few matchers, and can match a host name only with TLS. */
function faultOfTcpRule({ rule, tls, syntax = 'v2' }: Router): string | undefined {
  const parsed = checkedRule(rule, syntax, 'tcp');
  if ('step' in parsed) return `error while ${parsed.step} rule ${rule}${parsed.error && `: ${parsed.error}`}`;

  const namesHost = parsed.calls.some(({ name, values }) => name.toLowerCase() === 'hostsni' && values[0] !== '*');
  return namesHost && !tls
    ? `invalid rule: ${JSON.stringify(rule)} , has HostSNI matcher, but no TLS on router`
    : undefined;
}

/** Returns true if a trial request has to assume that a missing middleware or service exists on the real swarm. */
export function mayExist(name: string, { isTrial, unread }: Routes, options: Options): boolean {
  const provider = name.slice(name.lastIndexOf('@') + 1);
  // A copy of a swarm lacks the containers that run outside its services.
  return isTrial && (unread.has(provider) || (provider === 'docker' && readsContainers(options)));
}

/** Returns the reason why Traefik disables a router, or undefined if the router works. */
export function routerError(
  router: Router,
  routes: Routes,
  { fs }: Process,
  { options: settings, isKnown }: Setup,
): string | undefined {
  const ofRule = routes.protocol === 'tcp' ? faultOfTcpRule(router) : typeof router.fits === 'string' && router.fits;
  if (ofRule) return ofRule;
  for (const name of expandChains(routes, router.middlewares)) {
    const options = routes.middlewares.get(name);
    if (!options && mayExist(name, routes, settings)) continue;
    if (!options) return `middleware "${name}" does not exist`;
    if (new Set([...options.keys()].map((key) => key.split('.')[0])).size > 1)
      return 'cannot create middleware: multi-types middleware not supported, consider declaring two different pieces of middleware instead';
    // A copy of a swarm may lack the real accounts.
    if (routes.isTrial) continue;
    const user = splitCommaList(options.get('basicauth.users')).find((one) => one.split(':').length !== 2);
    if (user) return `error parsing BasicUser: ${user}`;
    const file = options.get('basicauth.usersfile');
    if (file && fs.read(file) === undefined) return `open ${file}: no such file or directory`;
  }
  if (router.service.endsWith('@internal')) {
    if (/^(?:api|dashboard)@/.test(router.service) && isKnown && !hasTraefikOption(settings, 'api'))
      return `${router.service.replace(/@.*/, '')} is not enabled`;
    return /^(?:acme-http|api|dashboard|noop|ping|prometheus|rest)@/.test(router.service)
      ? undefined
      : `unknown internal service ${router.service}`;
  }
  const exists = routes.services.has(router.service) || mayExist(router.service, routes, settings);
  return exists ? undefined : `the service "${router.service}" does not exist`;
}
