/**
 * The interface between a node's engine and its libnetwork. Each node has one `NetworkController`, and all share one
 * gossip fabric. The daemon uses it for containers, and the engine for network routes and DNS.
 */
import type {
  DnsHop,
  DnsRcode,
  DnsRecord,
  DnsReply,
  EndpointResource,
  HttpHop,
  NetworkResource,
  PortConfig,
  SubnetStatus,
  Trouble,
} from '../../api';
import { spansNodes } from '../../api';
import type { Micros } from '../runtime';
import type { StoredController } from './controller/controller';
import type { NeighbourCache } from './controller/neighbour-cache';
import type { StoredSandbox } from './controller/sandbox';
import type { StoredMarks } from './loadbalancer/firewall-marks';

export type { StoredController, StoredSandbox };

/** The settings that a network's creator may request for one subnet. */
export interface SubnetRequest {
  readonly subnet?: string;
  /** True to choose an IPv6 subnet when `subnet` is absent. */
  readonly ipv6?: true;
  readonly gateway?: string;
  readonly range?: string;
  /** Reserved addresses, by the name of the device that uses each. */
  readonly auxiliary?: Readonly<Record<string, string>>;
}

export interface LocalSubnet extends SubnetRequest {
  readonly subnet: string;
  readonly gateway: string;
  /** True if the creator specified the subnet but the node chose the gateway. */
  readonly gatewayChosen?: boolean;
  /** True if the node chose the subnet from its default pools. */
  readonly subnetChosen?: boolean;
}

/** A network as the node's engine knows it. */
export interface LocalNetwork {
  readonly id: string;
  readonly name: string;
  readonly driver: 'bridge' | 'host' | 'null' | 'overlay' | 'macvlan' | 'ipvlan' | string;
  /** `global` networks predate swarm mode, and live in a key-value store. */
  readonly scope: 'local' | 'swarm' | 'global';
  readonly internal: boolean;
  readonly attachable: boolean;
  readonly ingress: boolean;
  readonly ipv6: boolean;
  /** True if the network has only IPv6 addresses. */
  readonly withoutIPv4?: true;
  readonly encrypted: boolean;
  readonly subnets: readonly LocalSubnet[];
  /** True if the network only holds subnets for other networks to use. Containers can't connect to it. */
  readonly configOnly?: boolean;
  /** The name of the config-only network that supplied the subnets. */
  readonly configFrom?: string;
  readonly options: Readonly<Record<string, string>>;
  /** The IPAM options that the network's creator passed, if any. */
  readonly ipamOptions?: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  /** The creation time in RFC 3339. */
  readonly created: string;
}

/**
 * True if each node has its own separate instance of the network: local networks, and swarm networks with a single-host
 * driver (ALLOC-12).
 */
export function isNodeLocal({ scope, driver }: LocalNetwork): boolean {
  return scope === 'local' || (scope === 'swarm' && !spansNodes(driver));
}

/** The service behind a task's endpoint (DISC-60). */
export interface ServiceBinding {
  readonly serviceID: string;
  readonly serviceName: string;
  /** The service's virtual IP (without prefix length; absent in dnsrr mode) and aliases, by network ID (DISC-52). */
  readonly networks: Readonly<Record<string, { readonly virtualIP?: string; readonly aliases: readonly string[] }>>;
  readonly ingressPorts: readonly PortConfig[];
}

export interface EndpointOptions {
  readonly networkID: string;
  /** The CIDR address from the swarm allocator or `--ip`. If absent, the node's IPAM chooses, as on bridge networks. */
  readonly address?: string;
  /** An IPv6 address without prefix length. If absent, the node's IPAM chooses. */
  readonly address6?: string;
  /** The MAC address. Defaults to one derived from the IP address. */
  readonly macAddress?: string;
  /** The container's `--network-alias` names on this network. */
  readonly aliases?: readonly string[];
  /** Maps each alias of `--link other:alias` to the real name. Only this sandbox sees the aliases (DISC-36). */
  readonly links?: Readonly<Record<string, string>>;
  readonly priority?: number;
}

export interface SandboxOptions {
  readonly containerID: string;
  /** The name without a leading slash, such as `web.1.<taskID>`. */
  readonly containerName: string;
  readonly hostname: string;
  readonly domainname?: string;
  readonly dns?: readonly string[];
  readonly dnsSearch?: readonly string[];
  readonly dnsOptions?: readonly string[];
  /** `IP name [aliases...]` lines for /etc/hosts. */
  readonly extraHosts?: readonly { readonly ip: string; readonly names: readonly string[] }[];
  readonly service?: ServiceBinding;
}

/** One interface of a sandbox. */
export interface SandboxEndpoint {
  readonly id: string;
  readonly networkID: string;
  readonly networkName: string;
  /** The kernel's interface index, by which interfaces are listed. 0 if the endpoint has no interface. */
  readonly interfaceIndex: number;
  readonly interfaceName: string;
  readonly mtu: number;
  /** The CIDR address, which is IPv6 on an IPv6-only network. Empty on host and null networks. */
  readonly address: string;
  readonly gateway: string;
  /** The additional IPv6 address on a dual-stack network. */
  readonly address6?: string;
  readonly gateway6?: string;
  readonly macAddress: string;
  readonly aliases: readonly string[];
  /** The names under which other containers find this container (DISC-50). */
  readonly dnsNames: readonly string[];
}

/** The fields of a new endpoint that are cheap to compute. */
export type NewEndpoint = Pick<SandboxEndpoint, 'id' | 'networkID' | 'networkName' | 'address' | 'interfaceName'>;

export interface QueryOptions {
  readonly id?: number;
  readonly recursionDesired?: boolean;
  readonly transport?: 'udp' | 'tcp';
  /** The query's EDNS0 payload size, if it has one (DISC-18). */
  readonly ednsSize?: number;
}

/** Options for high-volume DNS lookups. Their caller must shuffle the answers and simulate the delay itself. */
export interface LookupOptions {
  readonly transport?: 'udp' | 'tcp';
  readonly edns?: boolean;
  /** Restricts the lookup to the sandbox's network of this name. */
  readonly network?: string;
  /** True to check /etc/hosts first, as the C library does. Applies only to engines before swarm mode. */
  readonly hosts?: boolean;
  readonly program?: ProgramLookup | undefined;
}

/** What a program uses for a lookup, in any era. */
export interface ProgramLookup {
  /** The text of the container's /etc/hosts, which the user may have edited. */
  readonly hosts: string;
  /** The name that goes to the DNS, with its search domain if it needs one. */
  readonly fullName: string;
}

/** The result of a sandbox's DNS lookup, ready to be encoded as a message. */
export interface Lookup {
  readonly rcode: DnsRcode | 'silence';
  /** The answer records. The caller must shuffle local addresses for every reply (DISC-12). */
  readonly answers: readonly DnsRecord[];
  readonly authority: readonly DnsRecord[];
  readonly isFromHosts?: boolean;
  /** True if an upstream server answered. */
  readonly forwarded: boolean;
  readonly authoritative?: boolean;
  /** The virtual time that the client waits for the answer. */
  readonly took: Micros;
}

/** The link of an overlay from one node to another. */
export interface Tunnel {
  /** The faults that block all of the tunnel's packets, or gossip between its nodes. */
  readonly blocks: readonly Trouble[];
  /** The checksum fault, if any, which blocks TCP and UDP but lets pings pass. */
  readonly badChecksum: Trouble | undefined;
  /** Returns the fault, if any, that drops an IP packet of this size. */
  drops(way: 'there' | 'back', bytes: () => number): Trouble | undefined;
}

/**
 * The backend that an open connection stays with while that backend exists: its address, or `true` for the last one
 * chosen.
 */
export type BackendAffinity = boolean | string;

/** The `BackendAffinity` of an open connection whose backend isn't known. */
export const unknownBackend = 'open';

export interface Route {
  /** The chosen container's address, without prefix length. */
  readonly containerAddress: string;
  /** The container's port, for a connection to a published port. */
  readonly targetPort?: number;
  /** False if the chosen node is dead or cut off, so that the connection hangs. */
  readonly reached: boolean;
  /** True if no container has the address, which the client learns after a few seconds. */
  readonly isAbsent?: boolean;
  /** The delay until the client is refused, if the node's balancer has no backend. */
  readonly refusedAfter?: Micros;
  /** The service whose virtual server chose the container. */
  readonly service?: string;
  /** Returns the seconds after which the virtual server forgets an idle connection. */
  readonly idleLimit?: () => number;
  /** True if the virtual server has other backends too. */
  readonly hasOthers?: boolean;
  readonly isOnOverlay?: boolean;
  /** The overlay's tunnel, unless the container is on the same node. */
  readonly tunnel?: Tunnel;
  readonly hops: readonly HttpHop[];
}

/** The network namespace of one container, with its embedded resolver. */
export interface Sandbox {
  readonly state: StoredSandbox;
  readonly id: string;
  readonly containerID: string;
  /**
   * The endpoints that `connect` created, in DNS lookup order (DISC-38). The endpoint on docker_gwbridge is excluded.
   */
  readonly endpoints: readonly SandboxEndpoint[];
  /** The sandbox's networks, in the order in which the resolver searches them. */
  readonly networks: readonly LocalNetwork[];
  /** The endpoint on docker_gwbridge, while the sandbox needs it for external access. */
  readonly gatewayEndpoint: SandboxEndpoint | undefined;
  /** True if the resolver uses name compression for answers that would otherwise be too long (DISC-18). */
  readonly compresses?: boolean;
  readonly defaultRoute: SandboxEndpoint | undefined;
  /**
   * Marks the container's process as started, which fixes the interface names. Earlier endpoints are named in order of
   * network name, and later ones get the next free name. `activate` implies `start`.
   */
  start(): void;
  /** Applies `docker rename` to the DNS names and table entries. Throws NetworkError where the real engine fails. */
  rename(containerName: string): void;
  /** Connects to a network. Throws NetworkError if it is unknown, already connected or out of addresses. */
  connect(options: EndpointOptions): NewEndpoint;
  disconnect(networkID: string): void;
  /**
   * Adds the container to DNS and load balancing: a task once it runs or is first healthy (DISC-60), a plain container
   * at start.
   */
  activate(): void;
  /**
   * Removes the container from DNS and load balancing before it stops. Its service's name still resolves to the virtual
   * IP (DISC-61).
   */
  deactivate(): void;
  /** Leaves all networks, deletes the table entries (DISC-62) and removes the sandbox. */
  close(): void;
  resolve(
    name: string,
    type: string,
    options?: QueryOptions,
  ): { readonly reply: DnsReply; readonly trace: readonly DnsHop[] };
  /** Like `resolve`, but engines before swarm mode check /etc/hosts first, as the C library does (TALK-3, TALK-4). */
  ask(
    name: string,
    type: string,
    options?: QueryOptions,
    program?: ProgramLookup,
  ): { readonly reply: DnsReply; readonly trace: readonly DnsHop[] };
  /**
   * Like `resolve`, but without a trace, random draws or any other effect on the simulation. `question` ends in a dot.
   */
  lookup(question: string, type: string, options?: LookupOptions): Lookup;
  /**
   * Returns the time until which local DNS answers stay unchanged, unless an event or write occurs. Usually infinity.
   */
  steadyUntil(): Micros;
  readonly arp: NeighbourCache;
  /** Return the text of the container's /etc/resolv.conf and /etc/hosts (DISC-2, DISC-3, DISC-6). */
  resolvConf(): string;
  hosts(): string;
}

export class NetworkError extends Error {
  constructor(
    readonly reason: 'not found' | 'conflict' | 'forbidden' | 'invalid' | 'exhausted' | 'system',
    message: string,
  ) {
    super(message);
    this.name = 'NetworkError';
  }
}

/** The libnetwork of one node. */
export interface NetworkController {
  readonly nodeName: string;
  /** Returns this node's networks, sorted by name. */
  list(): readonly LocalNetwork[];
  /** Finds a network by full ID, exact name or ID prefix (API-35). */
  find(idOrName: string): LocalNetwork | undefined;
  /** Finds a network by full ID only, without scanning all networks. */
  findNetwork(id: string): LocalNetwork | undefined;
  /**
   * Creates a local network (`docker network create br`), and returns it with its subnet and gateway. Throws
   * NetworkError.
   */
  create(request: {
    readonly name: string;
    readonly driver: string;
    readonly subnets: readonly SubnetRequest[];
    readonly configOnly?: boolean;
    readonly configFrom?: string;
    /** True to allow a name that another network on this node already has. */
    readonly sameName?: boolean;
    readonly internal: boolean;
    readonly attachable: boolean;
    readonly ipv6: boolean;
    readonly options: Readonly<Record<string, string>>;
    readonly ipamOptions?: Readonly<Record<string, string>>;
    readonly labels: Readonly<Record<string, string>>;
  }): LocalNetwork;
  remove(id: string): void;
  /**
   * Adds a swarm overlay for the node's first task on it, and joins its gossip (DISC-84). `loadBalancer` is the node's
   * CIDR address there (ALLOC-42), which repeated calls update. For other drivers the node creates its own copy, with
   * its own addresses. Throws NetworkError, for example if the subnet is in use here.
   */
  joinOverlay(network: LocalNetwork, loadBalancer: string): void;
  /**
   * Removes an overlay and its entries from the node after the last task (ALLOC-46). Does nothing while endpoints use
   * it.
   */
  leaveOverlay(networkID: string): void;
  /** Returns true if a container on this node is connected to a network. */
  hasContainers(networkID: string): boolean;
  createSandbox(options: SandboxOptions): Sandbox;
  /** Restores a stored sandbox. Call it after the node's networks are restored. */
  restoreSandbox(stored: StoredSandbox): Sandbox;
  /** The services' firewall marks. A snapshot must read them at the same moment as the endpoint tables. */
  readonly marks: StoredMarks;
  /**
   * Returns the node's network state for storing, with the firewall marks that were read when the snapshot was taken.
   */
  stateWith(marks: StoredMarks): StoredController;
  /** Restores the stored state. Call it before restoring the sandboxes. */
  restore(stored: StoredController): void;
  /** Completes the restore, after all sandboxes are restored. */
  finishRestoring(stored: StoredController): void;
  /** Returns this node's endpoints on a network, including `lb-<net>`, as in `GET /networks/{id}` (API-36). */
  endpoints(networkID: string): Readonly<Record<string, EndpointResource>>;
  /** Returns the address of this node's `lb-<net>` on an overlay. */
  balancerOn(networkID: string): string | undefined;
  /** Returns the kernel's interface indexes on this node, by endpoint ID. */
  interfaceNumbers(): Readonly<Record<string, number>>;
  /** Returns this node's address usage in each of a network's subnets (API-36). */
  usage(networkID: string): Readonly<Record<string, SubnetStatus>>;
  /** Returns this node's view of an overlay's peers and, with `verbose`, its services (API-36). */
  overlayDetails(networkID: string, verbose: boolean): Pick<NetworkResource, 'Peers' | 'Services'>;
  /** Routes a request to this node's published port. Returns undefined if nothing listens (DISC-71, ALLOC-58). */
  routePort(protocol: 'tcp' | 'udp' | 'sctp', port: number, stays?: BackendAffinity): Route | undefined;
  /** Routes a sandbox's connection to an address, by round robin for a virtual IP (DISC-70, DISC-72). */
  routeAddress(sandboxID: string, address: string, stays?: BackendAffinity): Route | undefined;
  /** True if this node's balancer serves the address as a virtual IP on the network (DISC-111). */
  isVirtualIP(networkID: string, address: string): boolean;
  /**
   * Removes a crashed container's stale endpoint by container ID or name, as `docker network disconnect -f` does.
   * Returns false if there is none (TALK-3).
   */
  cleanStale(networkID: string, container: string): boolean;
  /** Applies an engine's settings at its start, before it has containers on the default bridge. */
  configure(settings: BridgeSettings): void;
  /** Sets the pools for the subnets of new networks. Undefined selects the default pools. */
  usePools(pools: BridgeSettings['pools']): void;
  /** Finds a local container's sandbox by the container's full ID. */
  sandbox(containerID: string): Sandbox | undefined;
}

export interface BridgeSettings {
  /** The address of docker0, as CIDR. */
  readonly bip?: string | undefined;
  readonly mtu?: number | undefined;
  readonly pools?: readonly { readonly base: string; readonly size: number }[] | undefined;
}
