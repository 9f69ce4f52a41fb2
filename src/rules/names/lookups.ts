// Finds out what happens when a service looks up each host name that it uses (DISC-35 to DISC-57).

import { memoize } from 'es-toolkit/function';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { IgnoredName, NetworkName, StackNames } from '../../stack/checks/discovery/names';
import { bareName } from '../../stack/checks/discovery/names';
import type { Neighbours } from '../../stack/checks/discovery/neighbours';
import type { Reference } from '../../stack/checks/discovery/references';
import { referencesIn } from '../../stack/checks/discovery/references';
import { findSharers, serviceTexts } from '../../stack/checks/discovery/texts';
import { findPortVariable, isWantedServer } from '../../stack/checks/discovery/wanted-server';
import { serviceFacts } from '../../stack/checks/effective-service';
import type { StackView } from '../../stack/checks/stack-view';
import { isEnvFileEntry } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import type { FileFacts } from '../in-files';

/** A host name in the settings of the service `client`. */
export interface HostUse {
  readonly client: string;
  readonly reference: Reference;
}

/** `isDoubtful` says that a container or a search domain that we don't know may have the name after all. */
type Outcome =
  /** The engine looks up a service's name, which only containers can. */
  | { readonly kind: 'engine' }
  | { readonly kind: 'loopback' }
  | { readonly kind: 'reached'; readonly target: NetworkName }
  /** Only a search domain can complete the name, to one of `fullNames`. */
  | { readonly kind: 'searched'; readonly fullNames: readonly string[] }
  /** The stack's services that have the name are on other networks. */
  | { readonly kind: 'unreachable'; readonly owners: readonly NetworkName[]; readonly isDoubtful: boolean }
  | { readonly kind: 'ignored'; readonly dead: IgnoredName; readonly isDoubtful: boolean }
  | { readonly kind: 'misspelt'; readonly meant: string; readonly isDoubtful: boolean }
  /** The only server of the address's protocol on the client's networks is `meant`, and no service calls it. */
  | { readonly kind: 'unused'; readonly meant: string }
  /** No service on the client's networks has the name. Other stacks have it on the networks `elsewhere`. */
  | { readonly kind: 'missing'; readonly elsewhere: readonly string[] };

export type Lookup<Kind extends Outcome['kind'] = Outcome['kind']> = HostUse & Extract<Outcome, { kind: Kind }>;

/** Lists the lookups with one of these outcomes. A name that may belong to something unseen has none. */
export const listLookups = <Kind extends Outcome['kind']>(facts: FileFacts, ...kinds: Kind[]): Lookup<Kind>[] =>
  lookUpAll(facts).filter((lookup): lookup is Lookup<Kind> => kinds.some((kind) => kind === lookup.kind));

const lookUpAll = memoizeByObject(({ view, names, neighbours }: FileFacts): Lookup[] =>
  view.services.flatMap(([client, service]) => {
    // `traefik storeconfig` only stores its arguments and doesn't connect to them.
    if (service.command?.[0] === 'storeconfig') return [];

    const resolver = new Resolver(view, names, neighbours, service);
    return serviceTexts(view, client)
      .filter(({ path }) => !isEnvFileEntry(path) || !ignoresAddresses(service))
      .flatMap((text) => referencesIn(text, names))
      .flatMap((reference) => {
        const outcome = resolver.lookUp(reference);
        return outcome ? { ...outcome, client, reference } : [];
      });
  }),
);

/** Names that resolve in every container without a service, and the names of Docker's own hosts. */
const ownNames = new Set([
  'localhost',
  '127.0.0.1',
  'ip6-localhost',
  'host.docker.internal',
  'gateway.docker.internal',
  'docker',
]);

/** An env file is often given to all services, but a database ignores the variables that name other servers. */
function ignoresAddresses(service: ComposeService): boolean {
  const { role } = serviceFacts(service).software;
  return role === 'database' || role === 'cache';
}

/** A large stack has far fewer images than services, and each unknown name asks about all of them. */
const groupByImage = memoizeByObject(({ services }: StackView) => [
  ...Map.groupBy(services, ([, service]) => serviceFacts(service)),
]);

const listPortNames = memoizeByObject((variables: object) =>
  Object.keys(variables).filter((name) => /port/i.test(name)),
);

class Resolver {
  readonly #networks: readonly string[];
  /** Names from the service's own hosts file. */
  readonly #hosts: ReadonlySet<string>;
  readonly #isCalled = memoize((server: string) => this.#hasClient(server));

  constructor(
    private readonly view: StackView,

    private readonly names: StackNames,
    private readonly neighbours: Neighbours,

    private readonly service: ComposeService,
  ) {
    this.#networks = view.networksOf(service);
    const hosts = (service.extra_hosts ?? []).map((pair) => pair.split(':')[0]!.toLowerCase());
    this.#hosts = new Set([...hosts, ...(service.hostname ? [service.hostname.toLowerCase()] : [])]);
  }

  lookUp(reference: Reference): Outcome | undefined {
    const host = bareName(reference.host);
    if (reference.in.place === 'logging')
      return this.names.find(reference.host).length > 0 ? { kind: 'engine' } : undefined;
    if (host === 'localhost' || host === '127.0.0.1') return { kind: 'loopback' };
    if (ownNames.has(host) || this.#hosts.has(host)) return undefined;

    const owners = this.names.find(reference.host);
    const target = owners.find(({ network }) => this.#networks.includes(network));
    if (target) return { kind: 'reached', target };
    if (this.#isForOtherService(reference, owners)) return undefined;

    const fullNames = this.#searchNames(reference.host);
    const isNear = (name: string) => this.names.find(name).some(({ network }) => this.#networks.includes(network));
    if (fullNames.some(isNear)) return { kind: 'searched', fullNames };

    // The name may belong to a service of another stack on a shared network.
    const isDoubtful = this.neighbours.mayResolve(this.view, this.#networks, reference.host);
    if (isDoubtful && this.neighbours.isKnown(this.view, this.#networks, reference.host)) return undefined;
    if (owners.length > 0) return { kind: 'unreachable', owners, isDoubtful };
    return isDoubtful ? this.#lookUpOnSharedNetwork(reference, host) : this.#lookUpUnknown(reference, host, fullNames);
  }

  /** Returns true if another service gets the same variable from an env file, and may reach its host. */
  #isForOtherService(reference: Reference, found: readonly NetworkName[]): boolean {
    return findSharers(this.view, reference.in).some((other) => {
      const networks = this.view.networksOf(other).filter((network) => !this.#networks.includes(network));
      const reaches = found.some(({ network }) => networks.includes(network));
      return !ignoresAddresses(other) && (reaches || this.neighbours.mayResolve(this.view, networks, reference.host));
    });
  }

  /** Any container may be on a shared network, but what the project says about a name outweighs that. */
  #lookUpOnSharedNetwork(reference: Reference, host: string): Outcome | undefined {
    if (reference.certainty !== 'sure') return undefined;

    const service = this.neighbours.findByContainerName(this.view, this.#networks, host);
    const dead = this.names.findIgnored(host) ?? (service && ({ service, by: 'container_name' } as const));
    if (dead) return { kind: 'ignored', dead, isDoubtful: true };

    const meant = this.names.suggestName(host, this.#networks);
    if (meant) return { kind: 'misspelt', meant, isDoubtful: true };

    return this.#findUnusedServer(reference) ?? this.#lookUpElsewhere(host, true);
  }

  #lookUpUnknown(reference: Reference, host: string, fullNames: readonly string[]): Outcome | undefined {
    const dead = this.names.findIgnored(host);
    if (dead) return { kind: 'ignored', dead, isDoubtful: false };

    const meant = this.names.suggestName(host, this.#networks);
    if (meant) return { kind: 'misspelt', meant, isDoubtful: fullNames.length > 0 };

    // A name with a dot is usually public.
    if (host.includes('.')) return undefined;
    if (fullNames.length > 0) return { kind: 'searched', fullNames };
    // The node resolves the names of a service on its own network.
    if (this.#isOnHost()) return undefined;

    if (this.names.mayBeTask(host)) return this.#lookUpElsewhere(host, true);

    const isAttachable = this.#networks.some((key) => this.view.config.networks[key]?.attachable);
    return this.#findUnusedServer(reference) ?? this.#lookUpElsewhere(host, isAttachable);
  }

  #findUnusedServer({ host, scheme, port, in: text }: Reference): Outcome | undefined {
    if (host.includes('.')) return undefined;

    const variables = this.service.environment ?? {};
    const ofSibling = Number(variables[findPortVariable(text.key, listPortNames(variables)) ?? '']) || undefined;
    const address = { scheme, port: port ?? ofSibling, variable: text.key };
    const wanted = groupByImage(this.view).flatMap(([facts, same]) => (isWantedServer(address, facts) ? same : []));
    const [server, rival] = wanted.filter(
      ([, other]) =>
        other !== this.service && this.view.networksOf(other).some((network) => this.#networks.includes(network)),
    );
    return server && !rival && !this.#isCalled(server[0]) ? { kind: 'unused', meant: server[0] } : undefined;
  }

  /** Another stack counts only if it shares a network with the server, since many have a service of the same name. */
  #hasClient(server: string): boolean {
    const { view, names } = this;
    const shared = view.networksOf(view.config.services[server] ?? {}).flatMap((key) => view.networkName(key) ?? []);
    const callsServer = (stack: StackView, client: string) =>
      serviceTexts(stack, client)
        .flatMap((text) => referencesIn(text, names))
        .some(({ host }) => names.find(host).some(({ service }) => service === server));

    return [view, ...this.neighbours.stacksBeside(view)].some((stack) =>
      stack.services.some(([client, service]) => {
        const isNear = stack.networksOf(service).some((key) => shared.includes(stack.networkName(key) ?? ''));
        return (stack === view ? client !== server : isNear) && callsServer(stack, client);
      }),
    );
  }

  /**
   * A short name exists in many places. So if a container may have it, only a service's full name counts, or a network
   * that differs from the client's only by a stack's prefix.
   */
  #lookUpElsewhere(host: string, mayBeContainer: boolean): Outcome | undefined {
    const isPrefixed = (network: string) =>
      this.#networks.some((key) => network.endsWith(`_${this.view.networkName(key)}`));
    const owners = this.neighbours
      .findElsewhere(this.view, host)
      .filter(({ service, network }) => !mayBeContainer || service.toLowerCase() === host || isPrefixed(network));
    if (owners.length === 0 && mayBeContainer) return undefined;

    return { kind: 'missing', elsewhere: [...new Set(owners.map(({ network }) => network))] };
  }

  /** Returns the host name with each `dns_search` domain appended. */
  #searchNames(host: string): string[] {
    return (this.service.dns_search ?? []).filter((domain) => domain !== '.').map((domain) => `${host}.${domain}`);
  }

  #isOnHost(): boolean {
    return this.#networks.some((key) =>
      ['host', 'bridge', 'none'].includes(this.view.config.networks[key]?.name ?? ''),
    );
  }
}
