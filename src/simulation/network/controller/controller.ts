import type { EndpointResource, NetworkResource, SubnetStatus } from '../../../api';
import type { Micros, Random } from '../../runtime';
import { stripPrefixLength } from '../address';
import { cidrsOverlap } from '../ipam';
import { formatPrefix, parsePrefix } from '../ipam/prefix';
import type {
  BackendAffinity,
  BridgeSettings,
  LocalNetwork,
  NetworkController,
  Route,
  Sandbox,
  SandboxEndpoint,
  SandboxOptions,
} from '../libnetwork';
import { isNodeLocal, NetworkError } from '../libnetwork';
import type { StoredMarks } from '../loadbalancer/firewall-marks';
import type { NodeTableView } from '../records/endpoint-record';
import type { EndpointTable } from '../records/endpoint-table';
import { ServiceRecords } from '../records/service-records';
import { checkDrivers } from './driver-checks';
import { mtuOf, toSandboxEndpoint } from './endpoint';
import { Endpoints } from './endpoints';
import type { FabricContext, FabricNode } from './fabric-context';
import { findNetwork } from './find-network';
import { GatewayBridge } from './gateway-bridge';
import type { StoredLocalNetwork } from './local-networks';
import { LocalNetworks, localTableView } from './local-networks';
import type { StoredOverlays } from './overlays';
import { Overlays } from './overlays';
import { nodeSubnetUsage } from './own-usage';
import { defaultBridgeOptions, localNetwork, predefinedNames } from './predefined';
import { startAt } from './router';
import type { SandboxHost, StoredSandbox } from './sandbox';
import { ContainerSandbox } from './sandbox';

const idLength = 64;

/** The stored state of a node's libnetwork, without its containers' sandboxes. */
export interface StoredController extends StoredOverlays {
  readonly networks: readonly StoredLocalNetwork[];
  /** The subnet reserved for docker_gwbridge. */
  readonly promised?: string;
  readonly gateway?: string;
  /** The index of the last interface created. */
  readonly interfaces: number;
}

export class Controller implements NetworkController, SandboxHost {
  readonly surroundings: FabricContext;
  readonly #node: FabricNode;
  readonly #random: Random;
  readonly #local: LocalNetworks;
  readonly nodeEndpoints: Endpoints;
  readonly gateway: GatewayBridge;
  readonly #overlays: Overlays;
  readonly #sandboxes = new Map<string, ContainerSandbox>();

  constructor(surroundings: FabricContext, node: FabricNode, random: Random) {
    this.surroundings = surroundings;
    this.#node = node;
    this.#random = random;
    const [, a, b, c] = /^(..)(....)(....)/.exec(node.gossipName)!;
    this.#local = new LocalNetworks(surroundings.profile, `fd${a}:${b}:${c}::/48`, node.address);
    this.nodeEndpoints = new Endpoints(surroundings, node.number, this.#local, () => this.#newId());
    this.gateway = new GatewayBridge(this.#local, this.nodeEndpoints, () => this.#newIdentity());
    this.#overlays = new Overlays(surroundings, node, this.nodeEndpoints, this.gateway);
    const fresh = (name: string, driver: string) => localNetwork({ ...this.#newIdentity(), name, driver });
    this.#local.add({ ...fresh('bridge', 'bridge'), options: defaultBridgeOptions }, [{}]);
    this.#local.add(fresh('host', 'host'), []);
    this.#local.add(fresh('none', 'null'), []);
  }

  get marks(): StoredMarks {
    return this.#overlays.marks;
  }

  stateWith(marks: StoredMarks): StoredController {
    const overlays = this.#overlays.state;
    const { promised } = this.#local;
    const gateway = this.gateway.network?.id;
    return {
      ...overlays,
      marks,
      networks: this.#local.state,
      ...(promised !== undefined && { promised }),
      ...(gateway !== undefined && { gateway }),
      interfaces: this.nodeEndpoints.interfaces,
    };
  }

  /** Restores the stored state. Call it after the gossip tables are restored, and before the sandboxes. */
  restore(stored: StoredController): void {
    this.#local.restore(stored.networks, stored.promised);
    this.gateway.restore(stored.gateway);
    for (const { network } of stored.networks) {
      // Before swarm mode, the stale endpoints of a crashed engine keep their addresses allocated.
      for (const { node, address } of this.surroundings.old?.staleOn(network.id) ?? [])
        if (node === this.#node.number) this.#local.takeAddress(network.id, address);
    }
    this.#overlays.restore(stored);
    this.#overlays.restoreMarks(stored.marks);
  }

  restoreSandbox(stored: StoredSandbox): Sandbox {
    const sandbox = new ContainerSandbox(stored.id, stored.options, this);
    sandbox.restore(stored);
    if (!stored.closed) this.#sandboxes.set(sandbox.containerID, sandbox);
    return sandbox;
  }

  /** Completes the restore, after all sandboxes are restored. */
  finishRestoring({ interfaces }: StoredController): void {
    this.nodeEndpoints.interfaces = interfaces;
    this.nodeEndpoints.sortByCreation();
  }

  get nodeName(): string {
    return this.#node.name;
  }

  get nodeNumber(): number {
    return this.#node.number;
  }

  list(): readonly LocalNetwork[] {
    return this.#all().sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  find(idOrName: string): LocalNetwork | undefined {
    if (idOrName === '') return undefined;
    return this.findNetwork(idOrName) ?? findNetwork(this.#all(), idOrName);
  }

  findNetwork(id: string): LocalNetwork | undefined {
    return this.#local.get(id) ?? this.#overlays.get(id) ?? this.surroundings.old?.store.network(id);
  }

  create(request: Parameters<NetworkController['create']>[0]): LocalNetwork {
    if (predefinedNames.includes(request.name)) {
      throw new NetworkError('forbidden', `operation is not permitted on predefined ${request.name} network `);
    }
    if (!request.sameName && this.list().some((network) => network.name === request.name)) {
      throw new NetworkError('conflict', `network with name ${request.name} already exists`);
    }
    if (!request.configOnly && (request.driver === 'host' || request.driver === 'null')) {
      throw new NetworkError('forbidden', `only one instance of "${request.driver}" network is allowed`);
    }
    const { subnets, sameName: _, ...rest } = request;
    const network = localNetwork({ ...rest, ...this.#newIdentity() });
    const { old } = this.surroundings;
    const wanted = subnets.length > 0 ? subnets : [{}];
    if (!network.configOnly) {
      this.#local.refuseOverlap(wanted);
      this.#overlays.refuseOverlap(wanted);
    }
    try {
      checkDrivers(network, subnets, this.list(), this.surroundings.profile, this.#node.interfaces);
    } catch (error) {
      if (wanted.some(({ subnet }) => !subnet)) this.#local.skipSubnet();
      throw error;
    }
    if (old && request.driver === 'overlay') return old.store.create(this.#node.number, network, wanted);
    return this.#local.add(network, wanted);
  }

  remove(id: string): void {
    if (this.surroundings.old?.store.network(id)) {
      this.surroundings.old.store.remove(this.#node.number, id);
      return;
    }
    const network = this.#local.get(id);
    if (!network) throw new NetworkError('not found', `network ${id} not found`);
    if (predefinedNames.includes(network.name)) {
      throw new NetworkError('forbidden', `${network.name} is a pre-defined network and cannot be removed`);
    }
    const there = [...this.nodeEndpoints.on(id).values()];
    if (there.length > 0) {
      const endpoints = there
        .map((endpoint) => `name:"${endpoint.listedName}" id:"${endpoint.id.slice(0, 12)}"`)
        .join(', ');
      const who = this.surroundings.profile.oldWords
        ? `${network.name} id ${id} has active endpoints`
        : `${network.name} has active endpoints (${endpoints})`;
      throw new NetworkError('forbidden', `error while removing network: network ${who}`);
    }
    if (network.configOnly && this.list().some(({ configFrom }) => configFrom === network.name)) {
      throw new NetworkError(
        'forbidden',
        `error while removing network: configuration network ${JSON.stringify(network.name)} is in use`,
      );
    }
    for (const { key } of this.surroundings.old?.staleOn(id) ?? []) this.surroundings.old?.removeStale(key);
    this.#local.remove(id);
    this.gateway.removed(network);
  }

  joinOverlay(network: LocalNetwork, loadBalancer: string): void {
    if (isNodeLocal(network)) {
      this.#addNodeLocalNetwork(network);
      return;
    }
    if (!this.#overlays.get(network.id)) this.#local.refuseOverlap(network.subnets);
    this.#overlays.join(network, loadBalancer);
  }

  leaveOverlay(networkID: string): void {
    if (this.#local.get(networkID) && this.nodeEndpoints.on(networkID).size === 0) this.#local.remove(networkID);
    this.#overlays.leave(networkID);
  }

  hasContainers(networkID: string): boolean {
    const balancers = this.#overlays.get(networkID) ? 1 : 0;
    return this.nodeEndpoints.on(networkID).size > balancers;
  }

  createSandbox(options: SandboxOptions): Sandbox {
    this.#sandboxes.get(options.containerID)?.close();
    const sandbox = new ContainerSandbox(this.#newId(), options, this);
    this.#sandboxes.set(options.containerID, sandbox);
    return sandbox;
  }

  sandbox(containerID: string): Sandbox | undefined {
    return this.#sandboxes.get(containerID);
  }

  endpoints(networkID: string): Readonly<Record<string, EndpointResource>> {
    return this.nodeEndpoints.resources(networkID);
  }

  balancerOn(networkID: string): string | undefined {
    return this.#overlays.balancerOn(networkID);
  }

  interfaceNumbers(): Readonly<Record<string, number>> {
    const endpoints = this.list().flatMap(({ id }) => [...this.nodeEndpoints.on(id).values()]);
    return Object.fromEntries(endpoints.map(({ id, interfaceIndex }) => [id, interfaceIndex]));
  }

  usage(networkID: string): Readonly<Record<string, SubnetStatus>> {
    const overlay = this.#overlays.get(networkID);
    if (!overlay) return this.#local.usage(networkID);
    return nodeSubnetUsage(overlay, Object.values(this.endpoints(networkID)), this.surroundings.profile);
  }

  overlayDetails(networkID: string, verbose: boolean): Pick<NetworkResource, 'Peers' | 'Services'> {
    return this.#overlays.details(networkID, verbose);
  }

  routePort(protocol: 'tcp' | 'udp' | 'sctp', port: number, stays?: BackendAffinity): Route | undefined {
    return this.#overlays.routePort(protocol, port, stays);
  }

  routeAddress(sandboxID: string, address: string, stays?: BackendAffinity): Route | undefined {
    for (const sandbox of this.#sandboxes.values()) {
      if (sandbox.id !== sandboxID) continue;
      // A search takes long on a large network, so it begins with those whose subnets have the address.
      const lacksAddress = ({ subnets }: LocalNetwork) =>
        Number(!subnets.some(({ subnet }) => cidrsOverlap(subnet, `${address}/32`)));
      for (const network of [...sandbox.networks].sort((a, b) => lacksAddress(a) - lacksAddress(b))) {
        const route = isNodeLocal(network)
          ? this.#localAddress(network, sandbox.containerName, address)
          : network.scope === 'swarm'
            ? this.#overlays.router.overlayAddress(network, sandbox.containerName, address, stays)
            : this.#overlays.router.routeDirect(network, sandbox.containerName, address);
        if (route) return route;
      }
    }
    return undefined;
  }

  isVirtualIP(networkID: string, address: string): boolean {
    const network = this.findNetwork(networkID);
    return network?.scope === 'swarm' && !isNodeLocal(network) && this.#overlays.router.isVirtualIP(network, address);
  }

  /** Finds the endpoint of a local container by its network and address. */
  endpointAt(networkID: string, address: string): SandboxEndpoint | undefined {
    for (const [resource, listed] of this.nodeEndpoints.on(networkID)) {
      if (!listed.address.startsWith(address)) continue;

      const endpoint = this.#sandboxes.get(resource)?.endpointOn(networkID);
      if (endpoint && stripPrefixLength(endpoint.address) === address) return toSandboxEndpoint(endpoint, []);
    }
    return undefined;
  }

  /** Drops the sandboxes and overlays on power loss. Local networks survive on disk. */
  powerOff(): void {
    for (const sandbox of this.#sandboxes.values()) sandbox.powerOff();
    this.#sandboxes.clear();
    this.#overlays.powerOff();
    this.surroundings.old?.store.forgetNode(this.#node.number);
  }

  usePools(pools: BridgeSettings['pools']): void {
    this.#local.usePools(pools);
  }

  configure({ bip, mtu = 1_500, pools }: BridgeSettings): void {
    this.usePools(pools);
    const old = this.find('bridge')!;
    const options = { ...old.options, 'com.docker.network.driver.mtu': String(mtu) };
    const prefix = parsePrefix(bip ?? '');
    const wanted = prefix
      ? [{ subnet: formatPrefix(prefix), gateway: stripPrefixLength(bip!) }]
      : pools
        ? [{}]
        : old.subnets;
    if (wanted === old.subnets && mtuOf(old) === mtu) return;
    this.#local.remove(old.id);
    try {
      this.#local.add({ ...old, options }, wanted);
    } catch (error) {
      // Keep the default bridge's old subnet if another network uses the requested one. A real engine would refuse to
      // start.
      if (!(error instanceof NetworkError)) throw error;
      this.#local.add({ ...old, options }, old.subnets);
    }
  }

  cleanStale(networkID: string, container: string): boolean {
    return this.#overlays.cutIngress(networkID, container) || this.nodeEndpoints.cleanStale(networkID, container);
  }

  records(network: LocalNetwork): ServiceRecords | undefined {
    if (network.ingress) return undefined;
    const view = this.#view(network);
    return view && new ServiceRecords(view.table, view.tableView, this.surroundings.profile);
  }

  table({ id }: LocalNetwork): EndpointTable | undefined {
    return this.#local.table(id) ?? this.surroundings.old?.store.table(id, this.#node.number);
  }

  steadyUntil(network: LocalNetwork): Micros {
    if (network.scope !== 'swarm' || isNodeLocal(network)) return Number.POSITIVE_INFINITY;
    return this.surroundings.db.steadyUntil(network.id, this.#node.number);
  }

  closed(sandbox: ContainerSandbox): void {
    if (this.#sandboxes.get(sandbox.containerID) === sandbox) this.#sandboxes.delete(sandbox.containerID);
  }

  #view(network: LocalNetwork): { readonly table: EndpointTable; readonly tableView: NodeTableView } | undefined {
    const table = this.table(network);
    if (table) return { table, tableView: localTableView };
    const { db } = this.surroundings;
    return { table: db.table(network.id), tableView: db.viewOf(network.id, this.#node.number) };
  }

  #localAddress(network: LocalNetwork, from: string, address: string): Route | undefined {
    const endpoint = this.endpointAt(network.id, address);
    if (!endpoint) return undefined;
    const reached = !/^(?:0|f|false)$/i.test(network.options['com.docker.network.bridge.enable_icc'] ?? '');
    const end = reached ? { text: `${address} on ${this.nodeName}`, address } : 'no answer: enable_icc is false';
    const bridge = { text: `bridge ${network.name}`, network: network.name };
    return { containerAddress: address, reached, hops: [startAt(from, this.nodeName), bridge, end] };
  }

  /** Creates this node's copy of a swarm-scoped network that isn't an overlay, as real engines do (ALLOC-12). */
  #addNodeLocalNetwork(network: LocalNetwork): void {
    if (this.#local.get(network.id)) return;
    if (network.driver === 'host' || network.driver === 'null') {
      throw new NetworkError('forbidden', `only one instance of "${network.driver}" network is allowed`);
    }
    const { configFrom } = network;
    const from = configFrom
      ? this.list().find((candidate) => candidate.configOnly && candidate.name === configFrom)
      : undefined;
    if (configFrom && !from) {
      throw new NetworkError('not found', `configuration network ${JSON.stringify(configFrom)} does not exist`);
    }
    const { ipv6, options, labels, subnets } = from ?? network;
    const copy: LocalNetwork = { ...network, ipv6, options, labels };
    const wanted = subnets.length > 0 ? subnets : [{}];
    checkDrivers(copy, wanted, this.list(), this.surroundings.profile, this.#node.interfaces);
    this.#overlays.refuseOverlap(wanted);
    this.#local.add(copy, wanted);
  }

  #all(): LocalNetwork[] {
    return [...this.#local.all(), ...this.#overlays.all(), ...(this.surroundings.old?.store.networks() ?? [])];
  }

  #newIdentity(): Pick<LocalNetwork, 'id' | 'created'> {
    return { id: this.#random.newHexId('network', idLength), created: this.surroundings.sim.timestamp };
  }

  #newId(): string {
    return this.#random.hexId(idLength);
  }
}
