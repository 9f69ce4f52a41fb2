import type { DnsHop, DnsReply } from '../../../api';
import type { Micros } from '../../runtime';
import { timestamp } from '../../runtime';
import { stripPrefixLength } from '../address';
import type { HostsView } from '../eras/ask';
import { hostsRecord, resolveHostsFirst } from '../eras/ask';
import { neighbourLines } from '../eras/hosts-lines';
import type {
  EndpointOptions,
  LocalNetwork,
  Lookup,
  LookupOptions,
  NewEndpoint,
  ProgramLookup,
  QueryOptions,
  Sandbox,
  SandboxEndpoint,
  SandboxOptions,
} from '../libnetwork';
import { isNodeLocal, NetworkError } from '../libnetwork';
import type { EndpointTable } from '../records/endpoint-table';
import type { ServiceRecords } from '../records/service-records';
import { PendingQueries } from '../resolver/pending-queries';
import type { ResolverContext } from '../resolver/query';
import type { HostResolvConf, ResolvConf } from '../resolver/resolv-conf';
import { breaksResolver, hostResolvConf, internalResolvConf } from '../resolver/resolv-conf';
import { lookup, resolve } from '../resolver/resolver';
import type { Endpoint, StoredEndpoint } from './endpoint';
import {
  alreadyConnected,
  buildEndpointRecord,
  hasDiscovery,
  interfacePrefix,
  taskAliases,
  toSandboxEndpoint,
} from './endpoint';
import { byNetworkType, compareEndpoints, explainOrder } from './endpoint-order';
import type { EndpointOwner, Endpoints } from './endpoints';
import type { FabricContext } from './fabric-context';
import type { GatewayBridge } from './gateway-bridge';
import { gatewayName } from './gateway-bridge';
import { hostsFile, machineHostsFile, ownHostsLines, removeHostsLines } from './hosts-file';
import { NeighbourCache } from './neighbour-cache';

export interface SandboxHost {
  readonly nodeName: string;
  readonly nodeNumber: number;
  readonly surroundings: FabricContext;
  findNetwork(id: string): LocalNetwork | undefined;
  readonly nodeEndpoints: Endpoints;
  readonly gateway: GatewayBridge;
  records(network: LocalNetwork): ServiceRecords | undefined;
  /** Returns the endpoint table of a local or key-value-store network, or undefined for a swarm overlay. */
  table(network: LocalNetwork): EndpointTable | undefined;
  /** Returns the time until which this node's DNS records of a network stay unchanged, unless there are new writes. */
  steadyUntil(network: LocalNetwork): Micros;
  closed(sandbox: ContainerSandbox): void;
  sandbox(containerID: string): Sandbox | undefined;
}

/**
 * A cached resolver context, with the inputs it was built from. `quiet` is the variant for lookups without side
 * effects.
 */
interface CachedContext extends ResolverContext {
  readonly quiet: ResolverContext;
  readonly endpoints: readonly Endpoint[];
  readonly options: SandboxOptions;
  readonly host: HostResolvConf;
}

function same<T>(items: readonly T[]): T[] {
  return items as T[];
}

/** Returns the addresses for /etc/hosts, which omits ingress. */
function addressesOf(endpoints: readonly Endpoint[]): readonly string[] {
  return endpoints
    .filter((endpoint) => endpoint.address !== '' && !endpoint.network.ingress)
    .flatMap(({ address, address6 }) => (address6 ? [address, address6] : [address]))
    .map(stripPrefixLength);
}

/** The common interface names, shared between sandboxes to save memory. */
const interfaceNames: readonly string[] = ['eth0', 'eth1', 'eth2', 'eth3'];

const nameOf = (prefix: string, index: number) => (prefix === 'eth' && interfaceNames[index]) || `${prefix}${index}`;

export interface StoredSandbox {
  readonly id: string;
  readonly options: SandboxOptions;
  /** The endpoints, in the order in which they were connected. */
  readonly endpoints: readonly StoredEndpoint[];
  /** The endpoint on docker_gwbridge. */
  readonly gateway?: StoredEndpoint;
  /** True if the container left the sandbox or its engine died, so the controller no longer lists it. */
  readonly closed?: boolean;
  readonly started?: boolean;
  readonly active?: boolean;
  readonly keepsResolver?: boolean;
  /** The number of interface names assigned for each prefix, including removed interfaces. */
  readonly interfaceNames?: Readonly<Record<string, number>>;
  readonly hostsLeft?: string;
  readonly arp?: NeighbourCache['state'];
}

/** Assigns interface names in sequence, with a counter for each prefix. */
class InterfaceNames {
  readonly #counts: Map<string, number>;

  constructor(counts: Readonly<Record<string, number>> = {}) {
    this.#counts = new Map(Object.entries(counts));
  }

  get counts(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts);
  }

  next(prefix: string): string {
    const index = this.#counts.get(prefix) ?? 0;
    this.#counts.set(prefix, index + 1);
    return nameOf(prefix, index);
  }
}

/** The network namespace of one container. */
export class ContainerSandbox implements Sandbox {
  readonly id: string;
  #options: SandboxOptions;
  readonly #host: SandboxHost;
  #outstanding: PendingQueries | undefined;
  /** The pending forwarded DNS queries of `lookup`, kept separate so that `lookup` doesn't affect the simulation. */
  #outstandingQuietly: PendingQueries | undefined;
  #cachedContext: CachedContext | undefined;
  /** The endpoints, in the order in which they were connected. */
  #endpoints: Endpoint[] = [];
  #gateway: Endpoint | undefined;
  #started = false;
  #active = false;
  /** True if the embedded resolver keeps running whichever networks the container leaves, as on real engines. */
  #keepsResolver = false;
  /**
   * The counters for interface names. Created only when a running container gains or loses an interface; until then
   * they follow from the existing interfaces.
   */
  #names: InterfaceNames | undefined;
  /** The text of /etc/hosts after a disconnect, which may have removed more than that network's own lines. */
  #hostsLeft: string | undefined;
  #arp: NeighbourCache | undefined;

  constructor(id: string, options: SandboxOptions, host: SandboxHost) {
    this.id = id;
    this.#options = options;
    this.#host = host;
  }

  get state(): StoredSandbox {
    const { nodeEndpoints } = this.#host;
    const { containerName } = this.#options;
    const names = this.#names?.counts;
    const stored: { -readonly [K in keyof StoredSandbox]: StoredSandbox[K] } = {
      id: this.id,
      options: this.#options,
      endpoints: this.#endpoints.map((endpoint) => nodeEndpoints.state(endpoint, containerName)),
    };
    if (this.#gateway) stored.gateway = nodeEndpoints.state(this.#gateway, gatewayName(this.id));
    if (this.#host.sandbox(this.containerID) !== this) stored.closed = true;
    if (this.#started) stored.started = true;
    if (this.#active) stored.active = true;
    if (this.#keepsResolver) stored.keepsResolver = true;
    if (names) stored.interfaceNames = names;
    if (this.#hostsLeft !== undefined) stored.hostsLeft = this.#hostsLeft;
    if (this.#arp) stored.arp = this.#arp.state;
    return stored;
  }

  /** Restores the stored state. Call it after the node's networks are restored. */
  restore(stored: StoredSandbox): void {
    const owner = this.#owner();
    const connect = (saved: StoredEndpoint, name = owner.name): Endpoint => {
      const network = this.#host.findNetwork(saved.network);
      if (!network) throw new Error(`network ${saved.network} isn't on ${this.#host.nodeName}`);
      const record = (endpoint: Endpoint) =>
        buildEndpointRecord(this.#options, endpoint, stripPrefixLength(endpoint.address));
      return this.#host.nodeEndpoints.restore(saved, network, { ...owner, name }, record);
    };
    this.#endpoints = stored.endpoints.map((saved) => connect(saved));
    this.#gateway = stored.gateway && connect(stored.gateway, gatewayName(this.id));
    this.#started = stored.started ?? false;
    this.#active = stored.active ?? false;
    this.#keepsResolver = stored.keepsResolver ?? false;
    if (stored.interfaceNames) this.#names = new InterfaceNames(stored.interfaceNames);
    this.#hostsLeft = stored.hostsLeft;
    this.#arp = stored.arp && new NeighbourCache(stored.arp);
  }

  get containerID(): string {
    return this.#options.containerID;
  }

  get endpoints(): readonly SandboxEndpoint[] {
    return this.#sortedEndpoints().map((endpoint) => this.#describe(endpoint));
  }

  get arp(): NeighbourCache {
    this.#arp ??= new NeighbourCache();
    return this.#arp;
  }

  get compresses(): boolean {
    return this.#host.surroundings.profile.compressesAnswers;
  }

  get gatewayEndpoint(): SandboxEndpoint | undefined {
    return this.#gateway && this.#describe(this.#gateway);
  }

  get defaultRoute(): SandboxEndpoint | undefined {
    const own = this.#sortedEndpoints().find((endpoint) => endpoint.gateway !== '' && !endpoint.network.internal);
    return own ? this.#describe(own) : this.gatewayEndpoint;
  }

  connect(options: EndpointOptions): NewEndpoint {
    const network = this.#host.findNetwork(options.networkID);
    if (!network) throw new NetworkError('not found', `network ${options.networkID} not found`);
    if (this.#endpoints.some((endpoint) => endpoint.network.id === network.id)) {
      throw alreadyConnected(this.#options.containerName, network);
    }
    if (network.configOnly) {
      throw new NetworkError('forbidden', 'cannot create endpoint on configuration-only network');
    }
    const endpoint = this.#host.nodeEndpoints.create(network, this.#owner(), options);
    // `concat` saves memory: a spread would allocate 16 spare array slots.
    this.#endpoints = this.#endpoints.concat(endpoint);
    if (this.#hostsLeft !== undefined) this.#hostsLeft += this.#ownHosts([endpoint]);
    this.#nameInterfaces(this.#updateGateway());
    if (this.#active) this.#publish(endpoint);
    const { id, address, interfaceName } = endpoint;
    return { id, address, interfaceName, networkID: network.id, networkName: network.name };
  }

  disconnect(networkID: string): void {
    const endpoint = this.#endpoints.find((candidate) => candidate.network.id === networkID);
    if (!endpoint) {
      const name = this.#host.findNetwork(networkID)?.name ?? networkID;
      throw new NetworkError('forbidden', `container ${this.containerID} is not connected to network ${name}`);
    }
    this.#keepsResolver = this.#started && this.#embedded();
    if (this.#started) this.#names ??= this.#presentNames();
    if (endpoint.network.scope === 'local') this.#pruneHosts(endpoint.network);
    this.#withdraw(endpoint);
    if (endpoint.network.scope !== 'local') this.#pruneHosts(endpoint.network);
    this.#endpoints = this.#endpoints.filter((other) => other !== endpoint);
    this.#host.nodeEndpoints.delete(endpoint, this.#owner());
    this.#nameInterfaces(this.#updateGateway());
  }

  start(): void {
    this.#started = true;
  }

  activate(): void {
    this.#started = true;
    this.#active = true;
    for (const endpoint of this.#sortedEndpoints()) this.#publish(endpoint);
  }

  deactivate(): void {
    this.#active = false;
    for (const endpoint of this.#endpoints) {
      if (!endpoint.published) continue;
      // Standalone containers have no graceful shutdown step: their DNS names are removed at once (DISC-58).
      if (endpoint.published.serviceID === '') this.#withdraw(endpoint);
      else {
        endpoint.published = { ...endpoint.published, serviceDisabled: true };
        this.#host.nodeEndpoints.publish(endpoint);
      }
    }
  }

  rename(containerName: string): void {
    // Real engines fail to rename a running container on an overlay, and the container then loses its DNS names.
    const endpoint = this.#active
      ? this.#endpoints.find(({ network }) => network.scope === 'swarm' && !isNodeLocal(network))
      : undefined;
    if (endpoint) {
      this.#withdraw(endpoint);
      const { oldWords } = this.#host.surroundings.profile;
      // Although the rename fails, older engines list the endpoint under the new name.
      if (oldWords) this.#host.nodeEndpoints.rename(endpoint, { ...this.#owner(), name: containerName });
      const what = `ould not add service state for endpoint ${containerName} to cluster on`;
      const why = `cannot create entry in table endpoint_table with network id ${endpoint.network.id} and key ${endpoint.id}, already exists`;
      throw new NetworkError('system', `${oldWords ? `C${what} rename` : `c${what} UpdateDNSNames`}: ${why}`);
    }
    this.#options = { ...this.#options, containerName };
    for (const endpoint of this.#endpoints) this.#host.nodeEndpoints.rename(endpoint, this.#owner());
    if (this.#active) for (const endpoint of this.#endpoints) this.#publish(endpoint);
  }

  close(): void {
    this.#active = false;
    // Keep /etc/hosts only for standalone containers, which can be inspected and restarted after they stop, unlike
    // tasks.
    const lasting = this.#options.service === undefined;
    const hosts = lasting ? this.hosts() : undefined;
    if (lasting) for (const { network } of this.#endpoints) this.#pruneHosts(network);
    this.#hostsLeft ??= hosts;
    for (const endpoint of this.#endpoints) {
      this.#withdraw(endpoint);
      this.#host.nodeEndpoints.delete(endpoint, this.#owner());
    }
    this.#endpoints = [];
    this.#updateGateway();
    this.#host.closed(this);
  }

  /** Drops all endpoints on power loss, without notifying other nodes. */
  powerOff(): void {
    this.#active = false;
    for (const endpoint of this.#endpoints) this.#host.nodeEndpoints.abandon(endpoint, this.#owner());
    this.#endpoints = [];
    this.#updateGateway();
  }

  ask(
    name: string,
    type: string,
    options?: QueryOptions,
    program?: ProgramLookup,
  ): { reply: DnsReply; trace: readonly DnsHop[] } {
    const { old, node } = this.#host.surroundings;
    const usual = () => this.resolve(program?.fullName ?? name, type, options);
    if (!old && !program) return usual();
    const from = {
      old,
      file: this.#hostsView(program),
      networks: this.networks.filter(({ scope }) => scope === 'global'),
      container: this.containerName,
      node: this.#host.nodeNumber,
      nodeName: (number: number) => node(number).name,
    };
    return resolveHostsFirst(from, name, type, usual);
  }

  resolve(name: string, type: string, options?: QueryOptions): { reply: DnsReply; trace: readonly DnsHop[] } {
    return resolve(this.#context(), name, type, options);
  }

  lookup(question: string, type: string, options: LookupOptions = {}): Lookup {
    const { network, transport = 'udp', edns = false, hosts = false, program } = options;
    const { old } = this.#host.surroundings;
    const listed = program || (old && hosts) ? hostsRecord(this.#hostsView(program), question, type) : undefined;
    if (listed)
      return { rcode: 'NOERROR', answers: [listed], authority: [], forwarded: false, took: 0, isFromHosts: true };
    const context = this.#context();
    const own =
      network === undefined
        ? context.quiet
        : { ...context.quiet, networks: context.networks.filter((candidate) => candidate.name === network) };
    const asked = program ? program.fullName.replace(/\.?$/, '.') : question;
    return lookup(own, asked, type, { transport, ...(edns && { ednsSize: 0 }) });
  }

  steadyUntil(): Micros {
    let until = Number.POSITIVE_INFINITY;
    for (const { network } of this.#endpoints) until = Math.min(until, this.#host.steadyUntil(network));
    return until;
  }

  resolvConf(): string {
    return this.#conf().text;
  }

  hosts(): string {
    const { extraHosts = [], hostname, domainname = '' } = this.#options;
    if (extraHosts.length === 0 && this.#endpoints.some(({ network }) => network.driver === 'host')) {
      const { name, address } = this.#host.surroundings.node(this.#host.nodeNumber);
      return machineHostsFile(name, address);
    }
    const { profile } = this.#host.surroundings;
    const own = this.#hostsLeft ?? hostsFile(extraHosts, addressesOf(this.#endpoints), hostname, domainname, profile);
    if (this.#host.surroundings.old?.era !== '1.9') return own;
    return [own, ...this.#neighbours().map(({ text }) => `${text}\n`)].join('');
  }

  #ownHosts(endpoints: readonly Endpoint[]): string {
    const { hostname, domainname = '' } = this.#options;
    return ownHostsLines(addressesOf(endpoints), hostname, domainname);
  }

  /**
   * Removes the /etc/hosts lines whose name resolves on the network that the container is leaving. The line with the
   * container's name stays. On a local network, its other names (such as its short ID) still resolve, so their lines
   * go.
   */
  #pruneHosts(network: LocalNetwork): void {
    const { profile, old } = this.#host.surroundings;
    if (!this.#started || !profile.losesHostsByName || old) return;
    const records = this.#host.records(network);
    const own = this.#options.containerName;
    this.#hostsLeft = removeHostsLines(
      this.hosts(),
      (name) => name === name.toLowerCase() && name.split('.')[0] !== own && (records?.lookup(name).length ?? 0) > 0,
    );
  }

  #hostsView(program: ProgramLookup | undefined): HostsView {
    const neighbours = this.#host.surroundings.old?.era === '1.9' ? this.#neighbours() : [];
    return { text: program?.hosts ?? this.hosts(), neighbours };
  }

  /** Returns the hosts lines that Docker 1.9 writes for other containers (TALK-3). */
  #neighbours() {
    return this.#endpoints.flatMap((endpoint) => {
      const table = hasDiscovery(endpoint.network) ? this.#host.table(endpoint.network) : undefined;
      return table ? neighbourLines(endpoint.network, table, endpoint.id) : [];
    });
  }

  endpointOn(networkID: string): Endpoint | undefined {
    return this.#endpoints.find((endpoint) => endpoint.network.id === networkID);
  }

  /** The networks in DNS lookup order. */
  get networks(): readonly LocalNetwork[] {
    return byNetworkType(this.#sortedEndpoints()).map((endpoint) => endpoint.network);
  }

  get containerName(): string {
    return this.#options.containerName;
  }

  #sortedEndpoints(): readonly Endpoint[] {
    return this.#endpoints.length < 2 ? this.#endpoints : [...this.#endpoints].sort(compareEndpoints);
  }

  #describe(endpoint: Endpoint): SandboxEndpoint {
    const names = hasDiscovery(endpoint.network) && endpoint !== this.#gateway;
    // `concat` saves memory: a spread would allocate 16 spare array slots, which ended containers would keep.
    const dnsNames = names ? [this.#options.containerName].concat(taskAliases(this.#options, endpoint.aliases)) : [];
    return toSandboxEndpoint(endpoint, dnsNames);
  }

  #owner(): EndpointOwner {
    return { key: this.containerID, name: this.#options.containerName, sandboxID: this.id };
  }

  #publish(endpoint: Endpoint): void {
    if (!hasDiscovery(endpoint.network) || endpoint.address === '') return;
    endpoint.published = buildEndpointRecord(this.#options, endpoint, stripPrefixLength(endpoint.address));
    this.#host.nodeEndpoints.publish(endpoint);
  }

  #withdraw(endpoint: Endpoint): void {
    if (!endpoint.published) return;
    endpoint.published = undefined;
    this.#host.nodeEndpoints.publish(endpoint);
  }

  /**
   * Adds or removes the docker_gwbridge endpoint, and returns it if removed. A sandbox needs it if it is on a
   * non-internal overlay and has no other gateway (DISC-29).
   */
  #updateGateway(): Endpoint | undefined {
    const needed =
      this.#endpoints.some((endpoint) => !isNodeLocal(endpoint.network) && !endpoint.network.internal) &&
      !this.#endpoints.some((endpoint) => endpoint.gateway !== '' && !endpoint.network.internal);
    if (needed && !this.#gateway) {
      this.#gateway = this.#host.gateway.createEndpoint(this.#owner());
    } else if (!needed && this.#gateway) {
      const gone = this.#gateway;
      this.#host.nodeEndpoints.delete(gone, this.#owner());
      this.#gateway = undefined;
      return gone;
    }
    return undefined;
  }

  /**
   * Gives new interfaces the first free name (eth0, eth1, …) in join order, each network before its docker_gwbridge.
   * Older engines name them in network order until the process starts, with docker_gwbridge last, and never reuse a
   * name.
   */
  #nameInterfaces(gone?: Endpoint): void {
    const withInterface = this.#interfaces();
    if (this.#host.surroundings.profile.interfacesAsJoined) {
      // The old docker_gwbridge interface is removed only after the new one is added, so its name is still taken.
      const isTaken = (name: string) =>
        gone?.interfaceName === name || withInterface.some(({ interfaceName }) => interfaceName === name);
      for (const endpoint of withInterface) {
        if (endpoint.interfaceName !== '') continue;
        const prefix = interfacePrefix(endpoint.network);
        let index = 0;
        while (isTaken(nameOf(prefix, index))) index++;
        endpoint.interfaceName = nameOf(prefix, index);
      }
      return;
    }
    if (!this.#started) {
      const names = new InterfaceNames();
      for (const endpoint of withInterface) endpoint.interfaceName = names.next(interfacePrefix(endpoint.network));
      return;
    }
    this.#names ??= this.#presentNames();
    const names = this.#names;
    for (const endpoint of withInterface) {
      if (endpoint.interfaceName === '') endpoint.interfaceName = names.next(interfacePrefix(endpoint.network));
    }
  }

  /** Returns the endpoints that have an interface, with docker_gwbridge last. */
  #interfaces(): readonly Endpoint[] {
    const all = this.#gateway ? [...this.#sortedEndpoints(), this.#gateway] : this.#sortedEndpoints();
    return all.filter((endpoint) => endpoint.address !== '');
  }

  #presentNames(): InterfaceNames {
    const names = new InterfaceNames();
    for (const { interfaceName, network } of this.#interfaces())
      if (interfaceName !== '') names.next(interfacePrefix(network));
    return names;
  }

  #embedded(): boolean {
    const { old, profile } = this.#host.surroundings;
    if (old?.era === '1.9' || breaksResolver(profile, this.#options.dnsOptions ?? [])) return false;
    return this.#keepsResolver || this.#endpoints.some((endpoint) => hasDiscovery(endpoint.network));
  }

  #conf(): ResolvConf {
    const { dns = [], dnsSearch = [], dnsOptions = [] } = this.#options;
    const { profile: own, hostResolvConf: host, old } = this.#host.surroundings;
    // Engines before swarm mode wrote no comments in resolv.conf.
    const profile = old ? { ...own, resolvConfComments: false } : own;
    const ipv6 = this.#endpoints.some(({ address, address6 }) => address6 !== undefined || address.includes(':'));
    const request = { profile, host, dns, dnsSearch, dnsOptions, ipv6 };
    if (this.#embedded()) return internalResolvConf(request);
    return hostResolvConf(
      request,
      this.#endpoints.some(({ network }) => network.driver === 'host'),
    );
  }

  /** Returns the resolver's context, which is cached until its inputs change. */
  #context(): CachedContext {
    const host = this.#host.surroundings.hostResolvConf;
    const known = this.#cachedContext;
    if (known && known.endpoints === this.#endpoints && known.options === this.#options && known.host === host) {
      return known;
    }
    const context = this.#newContext();
    this.#outstandingQuietly ??= new PendingQueries();
    const quiet = { ...context, shuffle: same, outstanding: this.#outstandingQuietly };
    this.#cachedContext = { ...context, quiet, endpoints: this.#endpoints, options: this.#options, host };
    return this.#cachedContext;
  }

  #newContext(): ResolverContext {
    const { profile, upstream, dnsRandom, node, sim } = this.#host.surroundings;
    const here = this.#host;
    this.#outstanding ??= new PendingQueries();
    const socket = Number.parseInt(this.id.slice(0, 4), 16);
    return {
      profile,
      container: this.#options.containerName,
      node: this.#host.nodeName,
      sandboxID: this.id,
      embedded: this.#embedded(),
      // The embedded resolver's UDP and TCP ports. The kernel would choose them; here they derive from the sandbox's
      // ID.
      socket: { udp: 32_768 + (socket % 28_000), tcp: 32_768 + ((socket * 7 + 1) % 28_000) },
      networks: byNetworkType(this.#sortedEndpoints())
        .filter((endpoint) => hasDiscovery(endpoint.network))
        .map((endpoint) => ({
          name: endpoint.network.name,
          ipv6: endpoint.network.ipv6,
          links: endpoint.links,
          place: explainOrder(endpoint),
          // Use a getter, so that each lookup sees the current records.
          get records() {
            return here.records(endpoint.network);
          },
        })),
      conf: this.#conf(),
      internalOnly: this.#endpoints.every(({ network }) => network.internal || network.driver === 'null'),
      upstream,
      now: () => sim.now,
      outstanding: this.#outstanding,
      nodeName: (number) => node(number).name,
      timestamp,
      shuffle: (items) => dnsRandom.shuffle(items),
      freshId: () => dnsRandom.integer(0, 65_535),
    };
  }
}
