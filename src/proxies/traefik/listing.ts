// Lists Traefik's routes for the connection checks: those of its files, and those that the services' labels declare.

import { hiddenValue } from '../../formats/credentials';
import type { Place } from '../../formats/place';
import { inFile, inLabel } from '../../formats/place';
import type { TraefikLabel } from '../../formats/proxies/traefik/labels';
import { disablesTraefik, isEnableLabel } from '../../formats/proxies/traefik/labels';
import { callsIn, placeholderIn } from '../../formats/proxies/traefik/rules';
import type { Labelled, Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import { askedHost } from '../../simulation/daemon/guests/site';
import type { Backend, DroppedRoute, ProxyRoute, ProxyVisit, RouteRequest } from '../../simulation/daemon/proxy-routes';
import { stripPrefixLength } from '../../simulation/network/address';
import type { HttpRequest, Process } from '../../simulation/unix';
import { httpRequest } from '../../simulation/unix';
import type { Listener } from '../trial/requests';
import { noteUnknown } from '../trial/visits';
import { servicesWithContainerLabels } from './containers';
import { unknownOptions, unknownStaticOptions, unknownTlsOptions, withoutProvider } from './known';
import { replaced } from './middlewares';
import { expandChains, mayExist, routerError } from './router-errors';
import type { Protocol, Router, Routes } from './routes';
import { parseLabels, routesOf, withProviderSuffix } from './routes';
import { defaultPriority, goRegex, normalizeTraefikName, partsOfRule } from './rule';
import { backendAt, membersOf } from './services';
import type { Options, Setup } from './setup';
import { hasTraefikOption, hasUnreadFile, readsContainers } from './setup';

type Details = Omit<ProxyRoute, 'id' | 'name' | 'declaredIn' | 'owner'>;

const clientMatcher = /\bClientIP\(/i;
const hostMatcher = /\bHost\(/i;
const matchesAnyHost = /`\*`|regexp|clientip|alpn/i;

const nothing: Details = { requests: [], servers: [] };
const droppedFor = (error: string): Details => ({ ...nothing, dropped: { reason: 'error', error } });
const unseen = (owner: string): Details => ({
  ...nothing,
  intended: [owner],
  dropped: { reason: 'no access' },
  unknown: undefined,
});
const providerOf = (id: string): string => id.slice(id.lastIndexOf('@') + 1);
const identityOf = ({ id, owner }: Router) => ({ id, name: withoutProvider(id), owner });

/** Returns true if a `redirectRegex` sends a request to a URL that its own router doesn't take. */
function isSentAway({ isTls, host, path }: RouteRequest, { fits }: Router, options: Options): boolean {
  if (!goRegex(options.get('redirectregex.regex') ?? '') || typeof fits === 'string') return true;

  const scheme = isTls ? 'https:' : 'http:';
  const url = `${scheme}//${host}${path}`;
  const location = replaced(url, options, 'redirectregex');
  if (location === url || !URL.canParse(location, url)) return false;

  const next = new URL(location, url);
  const request = httpRequest(next.pathname + next.search, { headers: { host: next.hostname } });
  return next.protocol !== scheme || next.port !== '' || !fits(request);
}

/** Traefik's routes as they will be after its next poll. All trial requests at one simulated time share a listing. */
export class Listing {
  readonly http: Routes;
  readonly tcp: Routes;
  readonly time: number;
  /** The routers by their IDs. A router has a copy for each entry point that has settings for it. */
  readonly #copies: Readonly<Record<Protocol, ReadonlyMap<string, readonly Router[]>>>;
  /** The unknown static settings, by entry point. */
  readonly #unknownAt = new Map<string, readonly string[]>();

  constructor(
    private readonly process: Process,
    private readonly neighbours: Neighbours,
    private readonly setup: Setup,
  ) {
    this.time = process.sim.now;
    this.http = routesOf(process, neighbours, setup, 'http', true);
    this.tcp = routesOf(process, neighbours, setup, 'tcp', true);
    this.#copies = {
      http: Map.groupBy(this.http.routers, ({ id }) => id),
      tcp: Map.groupBy(this.tcp.routers, ({ id }) => id),
    };
  }

  routes(): ProxyRoute[] {
    if (!this.setup.isKnown || hasUnreadFile(this.setup)) return [];

    return [...this.#ofServices(), ...this.#ofFiles('http'), ...this.#ofFiles('tcp')];
  }

  /** Returns the routes in the labels of the swarm's services, and of their containers if Traefik reads those. */
  #ofServices(): ProxyRoute[] {
    const { options } = this.setup;
    const hasSwarmProvider = hasTraefikOption(options, 'providers.swarm');
    const withContainers = readsContainers(options) ? servicesWithContainerLabels(this.neighbours) : [];
    const ofContainers = withContainers.flatMap((service) => this.#ofLabels(service, 'docker'));

    // A file that serves both providers has its labels twice, and one set is enough.
    const routed = new Set(hasSwarmProvider ? [] : ofContainers.map(({ owner }) => owner));
    const ofServices = this.neighbours
      .services('a manager')
      .filter(({ name }) => !routed.has(name))
      .flatMap((service) => {
        if (hasSwarmProvider) return this.#ofLabels(service, 'swarm');
        const routes = this.#ofLabels(service, 'docker');
        return readsContainers(options) ? routes.map((route) => ({ ...route, ...unseen(service.name) })) : routes;
      });
    return [...ofServices, ...ofContainers];
  }

  /** Records which of the `matching` routers takes a trial request, and the unknown settings up to that router. */
  noteRouter(visit: ProxyVisit, request: HttpRequest, entryPoint: string, matching: readonly Router[]): void {
    const unknown = this.#unknownAt.get(entryPoint) ?? unknownStaticOptions(this.setup, entryPoint);
    this.#unknownAt.set(entryPoint, unknown);
    noteUnknown(visit, unknown);
    // Files that the simulation can't read are assumed to override nothing.
    for (const [provider, setting] of this.http.unread)
      if (provider !== 'file' || matching.length === 0) visit.unknown.add(setting);
    if (request.tls) noteUnknown(visit, unknownTlsOptions(matching[0], this.http));
    for (const { name, entryPoints, rule } of this.tcp.routers) {
      const mayMatch = matchesAnyHost.test(rule) || rule.includes(askedHost(request));
      if (mayMatch && entryPoints.includes(entryPoint)) visit.unknown.add(`tcp.routers.${withoutProvider(name)}`);
    }

    const [router] = matching;
    if (!router) {
      visit.end = 'no route';
      return;
    }

    visit.route = identityOf(router);
    visit.tied = matching.filter((other) => other !== router && other.priority === router.priority).map(identityOf);
    noteUnknown(visit, unknownOptions('routers', router.id, router.options));
    for (const name of [router.id, router.service, ...expandChains(this.http, router.middlewares)])
      noteUnknown(visit, this.http.doubts.get(name) ?? []);
    if (clientMatcher.test(router.rule)) visit.unknown.add('ClientIP');
  }

  #ofFiles(protocol: Protocol): ProxyRoute[] {
    const { lost } = this[protocol];
    const served = [...this.#copies[protocol]].flatMap(([id, [router]]) => {
      const isLost = lost.some((other) => other.id === id && other.file === router?.file);
      return router?.file && !isLost ? this.#route(protocol, id, inFile(router.file)) : [];
    });

    const dropped = lost.map(({ id, file, error }) => ({
      id: `${protocol} ${id} ${file}`,
      name: withoutProvider(id),
      declaredIn: inFile(file),
      ...droppedFor(error),
    }));
    return [...served, ...dropped];
  }

  #ofLabels(service: Labelled, provider: string): ProxyRoute[] {
    const declared = new Map<string, readonly [protocol: Protocol, id: string, label: string]>();
    const labels = parseLabels(service.labels);
    if (labels.some(disablesTraefik)) return [];

    for (const { key, protocol, kind, name, option } of labels) {
      if (kind !== 'routers' || option === '' || (protocol !== 'http' && protocol !== 'tcp')) continue;

      const router = `${protocol} ${name}`;
      if (option === 'rule' || !declared.has(router)) declared.set(router, [protocol, `${name}@${provider}`, key]);
    }

    if (declared.size === 0) return this.#ofDefaultRule(service.name, labels, provider);
    return [...declared.values()].map(([protocol, id, label]) =>
      this.#route(protocol, id, inLabel(label), service.name),
    );
  }

  /**
   * Returns the route that Traefik makes for a service without router labels. Nobody wants that route if the labels
   * only hold middlewares or a service for other routers, or if they are Traefik's own.
   */
  #ofDefaultRule(name: string, labels: readonly TraefikLabel[], provider: string): ProxyRoute[] {
    const defines = (label: TraefikLabel, kind: TraefikLabel['kind']) =>
      label.protocol === 'http' && label.kind === kind;
    const label = labels.find((one) => isEnableLabel(one) || defines(one, 'services'))?.key;
    if (!label || labels.some((one) => defines(one, 'middlewares')) || this.#isTraefik(name)) return [];

    const id = `${normalizeTraefikName(name)}@${provider}`;
    const [router] = this.#copies.http.get(id) ?? [];
    const isWanted = router
      ? !this.http.routers.some((other) => other.service === router.service && other.owner !== name)
      : this.setup.options.has(`providers.${provider}.defaultrule`);
    return isWanted ? [this.#route('http', id, inLabel(label), name)] : [];
  }

  #isTraefik(service: string): boolean {
    const store = this.neighbours.swarm('a manager');
    return store?.named('service', service)?.Spec.TaskTemplate.ContainerSpec?.Image === this.setup.image;
  }

  #route(protocol: Protocol, id: string, declaredIn: Place, owner?: string): ProxyRoute {
    const details = { ...this.#detailsOf(this[protocol], id, owner), priority: this.#priorityOf(protocol, id) };
    return { id: protocol === 'tcp' ? `tcp ${id}` : id, name: withoutProvider(id), declaredIn, owner, ...details };
  }

  /** Compares a router's own priority with its default. */
  #priorityOf(protocol: Protocol, id: string): ProxyRoute['priority'] {
    const [router] = this.#copies[protocol].get(id) ?? [];
    if (!router || !Number(router.options.get('priority'))) return undefined;

    return router.priority < defaultPriority(router.rule) ? 'lowered' : 'raised';
  }

  #detailsOf(routes: Routes, id: string, owner: string | undefined): Details {
    const copies = this.#copies[routes.protocol].get(id) ?? [];
    if (owner && (copies.length === 0 || routes.skipped.has(`${owner}@${providerOf(id)}`)))
      return this.#whyMissing(routes, id, owner);

    const errors = copies.map((copy) => this.#errorOf(copy, routes));
    const served = copies.filter((_, at) => errors[at] === undefined);
    const [router] = served;
    const rule = `routers.${withoutProvider(id)}.rule`;
    const [error = ''] = errors;
    if (!router) return error.includes(hiddenValue) ? { ...nothing, unknown: [rule] } : droppedFor(error);

    if (routes.protocol === 'tcp')
      return { ...this.#targetOf(router, routes, owner), requests: [], unknown: [`tcp.${rule}`] };

    const requests = this.#requestsFor(router, served);
    const [literal] = router.syntax === 'v3' ? callsIn(router.rule).flatMap((call) => placeholderIn(call) ?? []) : [];
    if (literal && requests.length === 0 && !clientMatcher.test(router.rule))
      return droppedFor(
        `Traefik 3 takes the placeholder ${literal} of version 2 literally, so the rule matches no request`,
      );

    const target = this.#targetOf(router, routes, owner);
    const redirected = served.map((copy) => this.#afterRedirect(copy, requests, target));
    const [meant] = redirected.includes(target) ? [target] : redirected;
    return { ...nothing, ...meant, requests, unknown: requests.length > 0 && !literal ? undefined : [rule] };
  }

  #whyMissing(routes: Routes, id: string, owner: string): Details {
    const provider = providerOf(id);
    const unread = routes.unread.get(provider);
    const conflict = routes.complaints.find(({ routerName }) => routerName === withoutProvider(id))?.message;
    let dropped: DroppedRoute | undefined = routes.skipped.get(`${owner}@${provider}`);
    if (conflict) dropped ??= { reason: 'error', error: conflict };
    const isOfContainers = provider === 'docker' && readsContainers(this.setup.options);
    if (!unread && (!isOfContainers || routes.swarmFault?.reason === 'error')) dropped ??= routes.swarmFault;

    const unknown = dropped ? undefined : [unread ?? `routers.${withoutProvider(id)}`];
    return { ...nothing, intended: [owner], dropped, unknown };
  }

  #errorOf(router: Router, routes: Routes): string | undefined {
    if (!router.entryPoints.some((name) => this.setup.entryPoints.has(name)))
      return `entry point "${router.entryPoints[0]}" doesn't exist`;

    const conflictOf = (error: string) =>
      routes.complaints.find(({ serviceName, middlewareName }) => error.includes(`"${serviceName ?? middlewareName}@`));
    const error = routerError(router, routes, this.process, this.setup) ?? this.#missingHelper(router, routes);
    const conflict = error && conflictOf(error);
    return conflict ? `${error} (${conflict.message})` : error;
  }

  /** Returns Traefik's error if nothing defines a router's transport, or the service for its error pages. */
  #missingHelper({ service, middlewares }: Router, routes: Routes): string | undefined {
    const missing = (given: string | undefined, user: string, defined: { has(name: string): boolean }) => {
      const name = given && withProviderSuffix(given, user);
      if (!name || name.endsWith('@internal') || defined.has(name)) return undefined;
      return mayExist(name, routes, this.setup.options) ? undefined : name;
    };

    for (const name of expandChains(routes, middlewares)) {
      const pages = missing(routes.middlewares.get(name)?.get('errors.service'), name, routes.services);
      if (pages) return `the service "${pages}" does not exist`;
    }

    const given = routes.services.get(service)?.options.get('loadbalancer.serverstransport');
    const transport = missing(given, service, routes.transports);
    return transport && `servers transport not found ${transport}`;
  }

  #requestsFor({ rule, fits }: Router, copies: readonly Router[]): RouteRequest[] {
    if (typeof fits === 'string' || clientMatcher.test(rule)) return [];

    const listeners = copies.flatMap(({ entryPoints, tls }) =>
      entryPoints.flatMap((name): Listener[] => {
        const port = this.setup.entryPoints.get(name);
        return port ? [{ port, isTls: tls }] : [];
      }),
    );
    // Clients speak TLS to port 443 and plain HTTP to port 80, whatever the router expects.
    const usable = listeners.filter(({ port, isTls }) => port !== (isTls ? 80 : 443));
    const asked = usable.length > 0 ? usable : listeners.map(({ port, isTls }) => ({ port, isTls: !isTls }));
    return partsOfRule(rule).requests(asked, fits);
  }

  /** Returns the servers of a router, and the swarm services that it is meant to reach. */
  #targetOf(router: Router, routes: Routes, owner: string | undefined): Details {
    const members = membersOf(router.service, routes).filter(({ weight }) => weight > 0);
    const services = [router.service, ...members.map(({ name }) => name)].flatMap(
      (name) => routes.services.get(name) ?? [],
    );
    const servers = services.flatMap((service) =>
      service.urls.flatMap((url): Backend | [] => backendAt(url, service) ?? []),
    );

    const owners = services.flatMap((service) => service.owners ?? []);
    if (owners.length === 0) return { ...nothing, servers };
    const isOwn = owner !== undefined && members.length === 0 && owners.includes(owner);
    return { ...nothing, servers, intended: isOwn ? [owner] : owners };
  }

  /**
   * Returns what remains of a router's target if it redirects. Its servers then get no requests. A redirect to HTTPS
   * for a named host is still meant to end at the same service.
   */
  #afterRedirect(router: Router, requests: readonly RouteRequest[], target: Details): Details {
    for (const name of expandChains(this.http, router.middlewares)) {
      const options = this.http.middlewares.get(name);
      if (options?.has('redirectregex.regex') && requests.every((request) => isSentAway(request, router, options)))
        return nothing;
      if (router.tls || options?.get('redirectscheme.scheme') !== 'https') continue;

      const own = this.process.sandbox?.endpoints.map(({ address }) => stripPrefixLength(address));
      const isForOthers = target.servers.some(({ host }) => own?.includes(host)) || !hostMatcher.test(router.rule);
      return isForOthers ? nothing : { ...target, servers: [] };
    }
    return target;
  }
}
