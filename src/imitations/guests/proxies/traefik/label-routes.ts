// Reports what Traefik makes of a router label, as data for the connection checks.

import { hiddenValue } from '../../../../formats/credentials';
import type { Neighbours } from '../../../../simulation/daemon/containers/network/neighbours';
import type { Backend, LabelRoute } from '../../../../simulation/daemon/guest';
import type { Process } from '../../../../simulation/unix';
import { parseUrl } from '../../../../simulation/unix/programs/http/http-client';
import type { Protocol, Router, Routes } from './routes';
import { expandChains, routerError, routesOf } from './routes';
import { normalizeTraefikName } from './rule';
import type { Setup } from './setup';
import { hasTraefikOption, isTraefikOptionOn } from './setup';
import { apiRefusal } from './version';

/**
 * Returns a function that looks up what Traefik does with one router label of a service. That function returns
 * undefined if this Traefik isn't meant to serve the label, or if the outcome is unknown.
 */
export function labelRoutes(process: Process, neighbours: Neighbours, setup: Setup) {
  const { options, isKnown, entryPoints } = setup;
  const provider = hasTraefikOption(options, 'providers.swarm') ? 'swarm' : 'docker';
  const setting = (name: string) => options.get(`providers.${provider}.${name}`);
  const isRemote = !/^(?:unix:|$)/.test(setting('endpoint') ?? '');
  const lacksAccess =
    (provider === 'docker' && !isTraefikOptionOn(options, 'providers.docker.swarmmode')) ||
    (!isRemote && (!neighbours.swarm('here') || !process.machine?.mounts.some(({ type }) => type === 'bind')));
  const read: Partial<Record<Protocol, Routes>> = {};

  return (service: string, label: string): LabelRoute | undefined => {
    const [, kind, name] = /^traefik\.(http|tcp)\.routers\.([^.]+)\./i.exec(label) ?? [];
    if (!isKnown || !kind) return undefined;
    const protocol = kind.toLowerCase() as Protocol;
    read[protocol] ??= routesOf(process, neighbours, setup, protocol);
    const routes = read[protocol];
    // An entry point with middlewares gets its own copy of a router, named `ENTRYPOINT-ROUTER`.
    const names = [name, ...[...entryPoints.keys()].map((entryPoint) => `${entryPoint}-${name}`)].map(
      (own) => `${own}@${provider}`,
    );
    const router = routes.routers.find((candidate) => names.includes(candidate.name));
    if (router) {
      const isServed = router.entryPoints.some((entryPoint) => entryPoints.has(entryPoint));
      const error = isServed
        ? routerError(router, routes, process, setup)
        : `entry point "${router.entryPoints[0]}" doesn't exist`;
      if (!error) return backendsOf(router, routes);
      // Reports no error if the missing part may come from another provider, a mounted file or a hidden password.
      const owner = /@(\w+)" does not exist$/.exec(error)?.[1];
      const mayBeElsewhere =
        owner !== undefined && owner !== provider && hasTraefikOption(options, `providers.${owner}`);
      return mayBeElsewhere || /^open |BasicUser/.test(error) || error.includes(hiddenValue) ? undefined : { error };
    }
    const complaint = routes.complaints.find(
      ({ container, routerName, message }) =>
        container === normalizeTraefikName(service) || routerName === name || message === `Skip container ${service}`,
    );
    if (complaint) return { error: complaint.error ?? complaint.message! };
    if (setting('constraints') !== undefined) return undefined;
    if (lacksAccess) return { ignored: 'no access' };
    const refusal = apiRefusal(setup.image, neighbours.minApiVersion);
    if (refusal && !isRemote) return { error: refusal };
    const labels = Object.keys(neighbours.swarm('a manager')?.named('service', service)?.Spec.Labels ?? {});
    const isNamed = labels.some((key) => key.toLowerCase() === 'traefik.enable');
    return !isNamed && /^(?:0|f|false)$/i.test(setting('exposedbydefault') ?? '')
      ? { ignored: 'not enabled' }
      : undefined;
  };
}

function backendsOf(router: Router, routes: Routes): LabelRoute | undefined {
  const redirects = expandChains(routes, router.middlewares).some((name) => {
    const middleware = routes.middlewares.get(name)!;
    return (
      hasTraefikOption(middleware, 'redirectregex') || (hasTraefikOption(middleware, 'redirectscheme') && !router.tls)
    );
  });
  if (redirects || router.service.endsWith('@internal')) return { backends: [] };
  const { urls, hosts } = routes.services.get(router.service)!;
  const backends = urls.flatMap((url): Backend[] => {
    const target = parseUrl(url);
    const { trouble, risk } = hosts?.find(({ address }) => address === target?.host) ?? {};
    // Reports no problem for a task that has just stopped, because Traefik drops it from its list within seconds.
    if (!target || trouble?.kind === 'outdated-task-list') return [];
    return [{ host: target.host, port: target.port, trouble: risk }];
  });
  return backends.length > 0 ? { backends } : undefined;
}
