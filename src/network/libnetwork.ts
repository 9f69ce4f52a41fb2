/**
 * What a node's engine asks of its libnetwork. One `NetworkController` per node; all of them share one gossip fabric.
 * Implemented in this folder; used by the daemon (containers) and the engine (network routes, DNS).
 */
import type {
  DnsHop,
  DnsRcode,
  DnsRecord,
  DnsReply,
  EndpointResource,
  NetworkResource,
  PortConfig,
  SubnetStatus,
  Trouble,
} from '../api';
import { spansNodes } from '../api';
import type { Micros } from '../sim';
import type { StoredController } from './controller/controller';
import type { NeighbourCache } from './controller/neighbour-cache';
import type { StoredSandbox } from './controller/sandbox';
import type { StoredMarks } from './loadbalancer/firewall-marks';

export type { StoredController, StoredSandbox };

/** What a creator of a network may ask of one subnet. */
export interface WantedSubnet {
  readonly subnet?: string;
  /** Without a subnet: one of IPv6 is to be chosen. */
  readonly ipv6?: true;
  readonly gateway?: string;
  readonly range?: string;
  /** Addresses that nobody gets, by the names of what has them. */
  readonly auxiliary?: Readonly<Record<string, string>>;
}

export interface LocalSubnet extends WantedSubnet {
  readonly subnet: string;
  readonly gateway: string;
  /** The creator named the subnet, but left the gateway to the node. */
  readonly gatewayChosen?: boolean;
  /** The node took it from its own pools. */
  readonly subnetChosen?: boolean;
}

/** A network as the node's engine knows it. */
export interface LocalNetwork {
  readonly id: string;
  readonly name: string;
  readonly driver: 'bridge' | 'host' | 'null' | 'overlay' | 'macvlan' | 'ipvlan' | string;
  /** `global`: of an era before swarm mode, kept in a key-value store. */
  readonly scope: 'local' | 'swarm' | 'global';
  readonly internal: boolean;
  readonly attachable: boolean;
  readonly ingress: boolean;
  readonly ipv6: boolean;
  /** It has addresses of IPv6 alone. */
  readonly withoutIPv4?: true;
  readonly encrypted: boolean;
  readonly subnets: readonly LocalSubnet[];
  /** Only a set of subnets that other networks are made with; nothing is connected to it. */
  readonly configOnly?: boolean;
  /** Name of the network whose subnets it was made with. */
  readonly configFrom?: string;
  readonly options: Readonly<Record<string, string>>;
  /** As the creator of the network gave them to the address manager; absent: none were given. */
  readonly ipamOptions?: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  /** RFC 3339. */
  readonly created: string;
}

/** Whether each node has a network of its own under this name: local ones, and the swarm's with a driver of one node (ALLOC-12). */
export function isOfOneNode({ scope, driver }: LocalNetwork): boolean {
  return scope === 'local' || (scope === 'swarm' && !spansNodes(driver));
}

/** The service behind a task's endpoint (DISC-60). */
export interface ServiceBinding {
  readonly serviceID: string;
  readonly serviceName: string;
  /** Per network ID: the VIP's address without prefix, absent in dnsrr mode, and the service aliases there (DISC-52). */
  readonly networks: Readonly<Record<string, { readonly virtualIP?: string; readonly aliases: readonly string[] }>>;
  readonly ingressPorts: readonly PortConfig[];
}

export interface EndpointOptions {
  readonly networkID: string;
  /** CIDR given by the swarm allocator or by `--ip`; absent: the node's own IPAM chooses (bridge networks). */
  readonly address?: string;
  /** An address of IPv6 without prefix length; absent: the node's own IPAM chooses. */
  readonly address6?: string;
  /** Absent: it follows from the address. */
  readonly macAddress?: string;
  /** `--network-alias`es of this container on this network. */
  readonly aliases?: readonly string[];
  /** `--link other:alias`: local alias -> real name, visible in this sandbox only (DISC-36). */
  readonly links?: Readonly<Record<string, string>>;
  readonly priority?: number;
}

export interface SandboxOptions {
  readonly containerID: string;
  /** Without slash, e.g. `web.1.<taskID>`. */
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
  /** The kernel's number of the interface, which lists of interfaces are sorted by; 0 without one. */
  readonly interfaceIndex: number;
  /** eth0, eth1, ... */
  readonly interfaceName: string;
  /** Bytes of its largest packet. */
  readonly mtu: number;
  /** CIDR; empty on host and null networks. Of IPv6 where the network has nothing else. */
  readonly address: string;
  readonly gateway: string;
  /** The address of IPv6 beside the other one. */
  readonly address6?: string;
  readonly gateway6?: string;
  readonly macAddress: string;
  readonly aliases: readonly string[];
  /** Names under which other containers find it (DISC-50). */
  readonly dnsNames: readonly string[];
}

/** The parts of a new endpoint that cost nothing to show. */
export type Connected = Pick<SandboxEndpoint, 'id' | 'networkID' | 'networkName' | 'address' | 'interfaceName'>;

export interface QueryOptions {
  readonly id?: number;
  readonly recursionDesired?: boolean;
  readonly transport?: 'udp' | 'tcp';
  /** EDNS0 payload size of the question, if it had one (DISC-18). */
  readonly ednsSize?: number;
}

/** How often-asked questions are put: the order of answers is the asker's business, and so is the waiting. */
export interface LookupOptions {
  readonly transport?: 'udp' | 'tcp';
  readonly edns?: boolean;
  /** Only this one of the sandbox's networks is looked in. */
  readonly network?: string;
  /** As a program's C library asks: /etc/hosts comes first. Only in eras before swarm mode. */
  readonly hosts?: boolean;
}

/** What a sandbox's resolver finds, as data for a message on the wire. */
export interface Lookup {
  readonly rcode: DnsRcode | 'silence';
  /** Local addresses in no particular order: they are to be shuffled for every answer (DISC-12). */
  readonly answers: readonly DnsRecord[];
  readonly authority: readonly DnsRecord[];
  /** Answered by an upstream, not by this node. */
  readonly forwarded: boolean;
  readonly authoritative?: boolean;
  /** Virtual time that the client waits for it. */
  readonly took: Micros;
}

/** The link of an overlay from one node to another. */
export interface Tunnel {
  /** The faults that stop all of its packets, or its gossip. */
  readonly blocks: readonly Trouble[];
  /** The fault that stops TCP and UDP, and lets pings pass. */
  readonly badChecksum: Trouble | undefined;
  /** The fault that stops so many bytes of IP. */
  drops(way: 'there' | 'back', bytes: () => number): Trouble | undefined;
}

/** A connection stays with the backend at this address while that one exists. True stands for the last one that was chosen. */
export type Stay = boolean | string;

/** The `Stay` of an open connection whose backend isn't known. */
export const openEarlier = 'open';

/** Where a connection goes, and how it gets there. */
export interface Route {
  /** Address of the container that is chosen, without prefix. */
  readonly containerAddress: string;
  /** Port inside, where a published port was asked for. */
  readonly targetPort?: number;
  /** False when the chosen node is dead or cut off: the connection hangs. */
  readonly reached: boolean;
  /** The node finds no container with the address, which the client learns after a few seconds. */
  readonly isAbsent?: boolean;
  /** The node's balancer has no backend for the connection, and the client learns that after this time. */
  readonly refusedAfter?: Micros;
  /** The service whose virtual server chose the container. */
  readonly service?: string;
  /** Seconds after which that server forgets an idle connection. */
  readonly idleLimit?: () => number;
  /** That server has other backends too. */
  readonly hasOthers?: boolean;
  readonly isOnOverlay?: boolean;
  /** Absent where the container is on the same node. */
  readonly tunnel?: Tunnel;
  readonly hops: readonly string[];
}

/** The network namespace of one container, with its embedded resolver. */
export interface Sandbox {
  /** What is to be stored of it. */
  readonly state: StoredSandbox;
  readonly id: string;
  readonly containerID: string;
  /** What `connect` made, in the order of DISC-38; without the endpoint on docker_gwbridge. */
  readonly endpoints: readonly SandboxEndpoint[];
  /** Its networks, in the order in which the resolver searches them. */
  readonly networks: readonly LocalNetwork[];
  /** The endpoint on docker_gwbridge, while the sandbox needs one for its way out. */
  readonly gatewayEndpoint: SandboxEndpoint | undefined;
  /** Its resolver points to names that an answer has already, where the answer is too long otherwise (DISC-18). */
  readonly compresses?: boolean;
  /** The endpoint through which the default route goes. */
  readonly defaultRoute: SandboxEndpoint | undefined;
  /**
   * The container's process exists: interfaces get their final names. Endpoints connected before are named by network
   * name, later ones get the next free name. `activate` implies it.
   */
  start(): void;
  /** `docker rename`: names and entries follow. Throws NetworkError where the imitated engine cannot. */
  rename(containerName: string): void;
  /** Throws NetworkError (no address left, already connected, unknown network). */
  connect(options: EndpointOptions): Connected;
  disconnect(networkID: string): void;
  /** Names and virtual servers get this container: at running, or first healthy (DISC-60). For plain containers: at start. */
  activate(): void;
  /** Taken from names and virtual servers before it stops; VIP names stay (DISC-61). */
  deactivate(): void;
  /** Leaves all networks: entries are deleted (DISC-62); the sandbox is gone. */
  close(): void;
  resolve(
    name: string,
    type: string,
    options?: QueryOptions,
  ): { readonly reply: DnsReply; readonly trace: readonly DnsHop[] };
  /** As `resolve`; in eras before swarm mode as a program's C library asks: /etc/hosts comes first (TALK-3, TALK-4). */
  ask(name: string, type: string): { readonly reply: DnsReply; readonly trace: readonly DnsHop[] };
  /**
   * As `resolve`, but without telling how, and without drawing any chance or remembering anything: asking so leaves no
   * mark on the simulation. `question` ends in a dot.
   */
  lookup(question: string, type: string, options?: LookupOptions): Lookup;
  /** Until when local answers stay as they are, if no event runs and no request changes anything: infinite mostly. */
  steadyUntil(): Micros;
  readonly arp: NeighbourCache;
  /** Text of /etc/resolv.conf and /etc/hosts inside (DISC-2, DISC-3, DISC-6). */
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
  /** Networks that exist on this node now, by name order. */
  list(): readonly LocalNetwork[];
  /** By full ID, exact name, or ID prefix (API-35). */
  find(idOrName: string): LocalNetwork | undefined;
  /** By full ID alone: a node may have many networks, and this looks at one. */
  findNetwork(id: string): LocalNetwork | undefined;
  /** A user's local network (`docker network create br`); throws NetworkError. Returns it with subnet and gateway chosen. */
  create(request: {
    readonly name: string;
    readonly driver: string;
    readonly subnets: readonly WantedSubnet[];
    readonly configOnly?: boolean;
    readonly configFrom?: string;
    /** Another network of this node may have the name already. */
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
   * A swarm overlay comes to this node with the first task that needs it: the node joins its gossip (DISC-84).
   * `loadBalancer` is the node's address there, CIDR (ALLOC-42). Repeated calls refresh the address. Of a network of another
   * driver the node makes a copy of its own, with addresses of its own. Throws NetworkError, as when the subnet is taken here.
   */
  joinOverlay(network: LocalNetwork, loadBalancer: string): void;
  /** The last task is gone: entries are dropped, the overlay leaves the node (ALLOC-46). No-op while endpoints use it. */
  leaveOverlay(networkID: string): void;
  createSandbox(options: SandboxOptions): Sandbox;
  /** A sandbox as it was stored, once the node's networks are there. */
  restoreSandbox(stored: StoredSandbox): Sandbox;
  /** The numbers of services, which count what the tables of names have at this moment. */
  readonly marks: StoredMarks;
  /** What is to be stored, with the numbers of the moment that is stored. */
  stateWith(marks: StoredMarks): StoredController;
  /** Takes over what was stored; the sandboxes come afterwards. */
  restore(stored: StoredController): void;
  /** The last step: all sandboxes are there. */
  finishRestoring(stored: StoredController): void;
  /** This node's endpoints on a network, `lb-<net>` among them, as in `GET /networks/{id}` (API-36). */
  endpoints(networkID: string): Readonly<Record<string, EndpointResource>>;
  /** The address of this node's `lb-<net>` on an overlay. */
  balancerOn(networkID: string): string | undefined;
  /** The kernel's numbers of the interfaces on this node, by the IDs of their endpoints. */
  interfaceNumbers(): Readonly<Record<string, number>>;
  /** The addresses of a network's subnets that this node uses (API-36). */
  usage(networkID: string): Readonly<Record<string, SubnetStatus>>;
  /** Peers, and with `verbose` the services, of an overlay as this node knows them (API-36). */
  overlayDetails(networkID: string, verbose: boolean): Pick<NetworkResource, 'Peers' | 'Services'>;
  /** Where a request to this node's published port goes; undefined when nothing listens (DISC-71, ALLOC-58). */
  routePort(protocol: 'tcp' | 'udp' | 'sctp', port: number, stays?: Stay): Route | undefined;
  /** The next backend for a VIP or address asked for from a sandbox, by round robin (DISC-70, DISC-72). */
  routeAddress(sandboxID: string, address: string, stays?: Stay): Route | undefined;
  /** Whether this node's balancer has an address on a network as a virtual IP (DISC-111). */
  isVirtualIP(networkID: string, address: string): boolean;
  /**
   * Takes an endpoint out of a network that an unclean end left there, by the container's ID or name: `docker network
   * disconnect -f`. False when there is none (TALK-3).
   */
  cleanStale(networkID: string, container: string): boolean;
  /** Applies an engine's settings at its start, before it has containers on the default bridge. */
  configure(settings: BridgeSettings): void;
  /** Takes the subnets of new networks from these pools, or from the usual ones. */
  usePools(pools: BridgeSettings['pools']): void;
  /** The sandbox of a container on this node, by its full ID. */
  sandbox(containerID: string): Sandbox | undefined;
}

/** The settings of an engine for its bridges. */
export interface BridgeSettings {
  /** The address of docker0, as CIDR. */
  readonly bip?: string | undefined;
  readonly mtu?: number | undefined;
  readonly pools?: readonly { readonly base: string; readonly size: number }[] | undefined;
}
