// Finds the services on which a service's connections may depend, so that a copy can leave out the others.
import type { Config, Service } from '../../api';
import { imagesLabel } from '../../api';
import { findTraefikReferences, isRuleLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { decodeUtf8File } from '../../formats/text';
import { stackOf } from '../../observation/observation';
import { fromBase64 } from '../../simulation/runtime/base64';
import { memoizeByObject } from '../../simulation/runtime/once';
import { SwarmNames } from './names';
import { hasRouteLabels, isFileProxy, isTunnel, labelsOf, readsRouteLabels, readsVirtualHosts } from './roles';
import { hasVirtualHost } from './variable-routes';

const word = /[\w.-]+/g;
const urlHost = /(?<=:\/\/)[\w.-]+/g;
/** Matches the host in a URL, or before a port. */
const addressHost = /(?<=:\/\/|@)[\w.-]+|(?<![\w.-])[\w.-]+(?=:\d)/g;
const hostMatcher = /(?<!!)\bHost(?:SNI)?\(([^)*]*)\)/gi;
/** Matches a reference from Traefik's own settings to something that labels define. */
const labelledName = /[\w-]+(?=@(?:docker|swarm))/g;
/** Stands for the hosts of a route that may take requests for any host. */
const anyHost = '*';

/** Many services may repeat one definition of Traefik. A few show that it exists, and whether they agree. */
const definersPerName = 3;

const traefikLabelsOf = memoizeByObject((service: Service) => readTraefikLabels(labelsOf(service)));

/** An index of the names that services use, read from their specs. It errs on the side of too many relations. */
export class Relations {
  readonly names: SwarmNames;
  readonly #configs: ReadonlyMap<string, Config>;
  readonly #proxies: readonly Service[];
  readonly #routed: readonly Service[];
  readonly #variableProxies: readonly Service[];
  readonly #definers: (name: string) => Service[];
  readonly #users: (name: string) => Service[];
  readonly #byHost: (host: string) => Service[];
  readonly #servers = new Map<Service, readonly Service[]>();
  #clients: ((server: string) => Service[]) | undefined;

  constructor(
    readonly services: readonly Service[],
    configs: readonly Config[] = [],
  ) {
    this.names = new SwarmNames(services);
    this.#configs = new Map(configs.map((config) => [config.Spec.Name, config]));
    this.#proxies = services.filter(readsRouteLabels);
    this.#routed = services.filter(hasRouteLabels);
    this.#variableProxies = services.filter(readsVirtualHosts);
    this.#definers = indexBy(this.#routed, definedNames);
    this.#users = indexBy(services, (service) => this.#usedNames(service));
    this.#byHost = indexBy(this.#routed, routedHosts);
  }

  config(name: string): Config | undefined {
    return this.#configs.get(name);
  }

  /** True if an nginx-proxy is meant to route to a service. */
  hasVariableRoute(service: Service): boolean {
    return this.#variableProxies.length > 0 && hasVirtualHost(service);
  }

  /** Returns the text in which a service may name others. */
  #textOf({ Spec }: Service): string {
    const { Configs, Env, Command, Args, Healthcheck } = Spec.TaskTemplate.ContainerSpec ?? {};
    const files = Configs?.map(({ ConfigName }) =>
      decodeUtf8File(fromBase64(this.config(ConfigName)?.Spec.Data ?? '')),
    );
    const addresses = Object.values(Spec.Labels ?? {}).filter((value) => value.includes(':'));
    return [files, Env, Command, Args, Healthcheck?.Test, addresses].flat().join(' ');
  }

  /** Returns the names of Traefik's routers, services and middlewares that a service defines or refers to. */
  #usedNames(service: Service): string[] {
    const inLabels = traefikLabelsOf(service)
      .flatMap(findTraefikReferences)
      .flatMap(({ kind, name }) => (kind === 'services' || kind === 'middlewares' ? name : []));
    const inSettings = readsRouteLabels(service) ? this.#textOf(service).match(labelledName) : [];
    return [...definedNames(service), ...inLabels, ...(inSettings ?? [])];
  }

  /** Returns the services that a service names. The names in its labels are for its proxies to resolve. */
  serversOf(service: Service): readonly Service[] {
    const known = this.#servers.get(service);
    if (known) return known;

    const text = this.#textOf(service);
    const words = [...new Set(text.match(word))];
    const distant = [...new Set(text.match(addressHost))].flatMap((host) => this.names.elsewhere(service, host));
    const inLabels = Object.values(labelsOf(service)).flatMap((value) => value.match(urlHost) ?? []);
    const servers = [
      ...words.flatMap((host) => this.names.meant(service, host)),
      ...distant,
      ...this.#proxies.flatMap((proxy) => inLabels.flatMap((host) => this.names.meant(proxy, host))),
    ];
    this.#servers.set(service, servers);
    return servers;
  }

  /**
   * Returns false if a service can't mean any service of a stack, because its settings are all known and each name in
   * them belongs to another. `names` are those that the stack's services have or had.
   */
  mayCall(service: Service, stack: string, names: SwarmNames): boolean {
    const { Secrets, Mounts, Labels } = service.Spec.TaskTemplate.ContainerSpec ?? {};
    if (Secrets?.length || Mounts?.length || Labels?.[imagesLabel]) return true;

    return [...new Set(this.#textOf(service).match(word))].some((host) => {
      const owners = this.names.near(service, host);
      if (owners.length > 0) return owners.some((owner) => stackOf(owner) === stack);
      return host.includes(`${stack}_`) || names.ownersOf(host).length > 0;
    });
  }

  /** Returns the services whose routes may take the same requests as a service's own. */
  #rivalsOf(service: Service): readonly Service[] {
    const hosts = routedHosts(service);
    return hosts.length === 0 ? [] : [...hosts, anyHost].flatMap(this.#byHost);
  }

  /** Returns some services with all that their connections need, except for those in `copied` and their needs. */
  withNeeds(services: Iterable<Service>, copied: ReadonlySet<Service> = new Set()): Set<Service> {
    const found = new Set([...services].filter((service) => !copied.has(service)));

    for (const service of found) {
      const needs = [
        this.serversOf(service),
        this.#usedNames(service).flatMap((name) => this.#definers(name).slice(0, definersPerName)),
        hasRouteLabels(service) ? [...this.#proxies, ...this.#rivalsOf(service)] : [],
        hasVirtualHost(service) ? this.#variableProxies : [],
        // These show whether a port that a proxy doesn't publish is used from inside.
        readsRouteLabels(service) || isFileProxy(service) ? this.#clientsOf(service) : [],
      ];
      for (const needed of needs.flat()) if (!copied.has(needed)) found.add(needed);
    }

    return found;
  }

  #clientsOf(server: Service): Service[] {
    this.#clients ??= indexBy(this.services, (client) =>
      isTunnel(client) ? [anyHost] : this.serversOf(client).map(({ Spec }) => Spec.Name),
    );
    return [server.Spec.Name, anyHost].flatMap(this.#clients);
  }

  /** Returns some services with all whose connections a change of them can touch. */
  withDependents(changed: readonly Service[]): Set<Service> {
    const rivals = changed.flatMap((service) =>
      routedHosts(service).includes(anyHost) ? this.#routed : this.#rivalsOf(service),
    );
    const found = new Set(changed);

    for (const service of found) {
      const dependents = [
        this.#clientsOf(service),
        definedNames(service).flatMap(this.#users),
        readsRouteLabels(service) ? this.#routed : [],
        readsVirtualHosts(service) ? this.services.filter(hasVirtualHost) : [],
      ];
      for (const dependent of dependents.flat()) found.add(dependent);
    }

    return new Set([...found, ...rivals]);
  }
}

function indexBy(services: readonly Service[], keysOf: (service: Service) => readonly string[]) {
  const entries = services.flatMap((service) => [...new Set(keysOf(service))].map((key) => ({ key, service })));
  const groups = Map.groupBy(entries, ({ key }) => key);
  return (key: string): Service[] => groups.get(key)?.map(({ service }) => service) ?? [];
}

const definedNames = (service: Service): string[] =>
  traefikLabelsOf(service).flatMap(({ protocol, name }) => (protocol && name) || []);

/** Returns the hosts for which a service's labels ask for requests. Only Traefik's rules are read. */
function routedHosts(service: Service): string[] {
  const labels = traefikLabelsOf(service);
  if (labels.length === 0) return hasRouteLabels(service) ? [anyHost] : [];

  return labels
    .filter(isRuleLabel)
    .flatMap(({ value }) => value.toLowerCase().split('||'))
    .flatMap((branch) => {
      const hosts = [...branch.matchAll(hostMatcher)].flatMap(([, list = '']) => list.match(word) ?? []);
      return hosts.length > 0 ? hosts : anyHost;
    });
}
