import type { NetworkResource } from '../../../api';
import type { Micros, Timer } from '../../runtime';
import { second } from '../../runtime';
import { memoizeByObject } from '../../runtime/once';
import { stripPrefixLength } from '../address';
import { cidrsOverlap, overlapError } from '../ipam';
import type { BackendAffinity, LocalNetwork, Route, SubnetRequest } from '../libnetwork';
import type { StoredMarks } from '../loadbalancer/firewall-marks';
import { FirewallMarks } from '../loadbalancer/firewall-marks';
import type { EndpointRecord } from '../records/endpoint-record';
import type { Endpoint, StoredEndpoint } from './endpoint';
import type { EndpointOwner, Endpoints } from './endpoints';
import type { FabricContext, FabricNode } from './fabric-context';
import type { GatewayBridge } from './gateway-bridge';
import { overlayServiceDetails } from './overlay-details';
import { Router } from './router';

/**
 * The delay until the ingress sandbox joins docker_gwbridge. It was measured as 2 to 5 s on a busy machine, and is
 * usually shorter.
 */
const ingressGatewayDelay: Micros = 1.5 * second;

/** An overlay on this node, with the endpoint of its load balancer. */
interface Overlay {
  network: LocalNetwork;
  balancer: Endpoint;
}

export interface StoredOverlays {
  readonly overlays: readonly {
    readonly network: LocalNetwork;
    /** The endpoint of the node's load balancer. */
    readonly balancer: StoredEndpoint;
    /** The ingress sandbox's endpoint on docker_gwbridge, or the time at which it will be created. */
    readonly gateway?: StoredEndpoint | Micros;
  }[];
  readonly marks: StoredMarks;
  /** The backend that each virtual server picked last, by network and service. */
  readonly pointers: readonly (readonly [key: string, destination: string])[];
}

/** Manages the swarm's overlays that are present on one node, each with its load balancer. */
export class Overlays {
  readonly #surroundings: FabricContext;
  readonly #node: FabricNode;
  readonly #endpoints: Endpoints;
  readonly #gateway: GatewayBridge;
  readonly #marks = new FirewallMarks();
  readonly #overlays = new Map<string, Overlay>();
  readonly router: Router;
  /** The timer that connects the ingress sandbox to docker_gwbridge. */
  #ingressGateway: Timer | undefined;

  constructor(surroundings: FabricContext, node: FabricNode, endpoints: Endpoints, gateway: GatewayBridge) {
    this.#surroundings = surroundings;
    this.#node = node;
    this.#endpoints = endpoints;
    this.#gateway = gateway;
    this.router = new Router(surroundings, node, this.#marks);
  }

  get marks(): StoredMarks {
    return this.#marks.state;
  }

  get state(): Omit<StoredOverlays, 'marks'> {
    const overlays = [...this.#overlays.values()].map(({ network, balancer }) => {
      const owner = balancerOwner(network);
      const gateway = network.ingress ? this.#gatewayEndpoint(network) : undefined;
      const way = gateway ? this.#endpoints.state(gateway, '') : this.#ingressGateway?.at;
      return {
        network,
        balancer: this.#endpoints.state(balancer, owner.name),
        ...(network.ingress && way !== undefined && { gateway: way }),
      };
    });
    return { overlays, pointers: this.router.pointers.state };
  }

  restore({ overlays, pointers }: StoredOverlays): void {
    for (const { network, balancer, gateway } of overlays) {
      const owner = balancerOwner(network);
      const record = ({ address }: Endpoint) => balancerRecord(owner, address);
      this.#overlays.set(network.id, {
        network,
        balancer: this.#endpoints.restore(balancer, network, owner, record),
      });
      if (typeof gateway === 'number') this.#openIngressAt(gateway, owner);
      else if (gateway) this.#endpoints.restore(gateway, this.#gateway.network!, owner, record);
    }
    this.router.pointers.restore(pointers);
  }

  /** Restores the firewall marks. Call it after the gossip tables are restored. */
  restoreMarks(marks: StoredMarks): void {
    this.#marks.restore(marks, (networkID) => this.#surroundings.db.table(networkID));
  }

  get(id: string): LocalNetwork | undefined {
    return this.#overlays.get(id)?.network;
  }

  balancerOn(id: string): string | undefined {
    const overlay = this.#overlays.get(id);
    return overlay && !overlay.network.ingress ? stripPrefixLength(overlay.balancer.address) : undefined;
  }

  all(): readonly LocalNetwork[] {
    return [...this.#overlays.values()].map(({ network }) => network);
  }

  /** Adds an overlay to this node, or updates its settings and its load balancer's address. */
  join(network: LocalNetwork, loadBalancer: string): void {
    const known = this.#overlays.get(network.id);
    if (known) {
      known.network = network;
      if (known.balancer.address !== loadBalancer) {
        this.#removeBalancer(known);
        known.balancer = this.#addBalancer(network, loadBalancer);
      }
      return;
    }
    const { db } = this.#surroundings;
    db.join(network.id, this.#node.number);
    this.#marks.join(network, db.table(network.id), db.joinedAt(network.id, this.#node.number)!);
    this.#overlays.set(network.id, { network, balancer: this.#addBalancer(network, loadBalancer) });
  }

  /** Removes an overlay from this node, unless a container still uses it. */
  leave(networkID: string): void {
    const overlay = this.#overlays.get(networkID);
    // The load balancer is the only listed endpoint that isn't a container.
    if (!overlay || this.#endpoints.on(networkID).size > 1) return;
    this.#removeBalancer(overlay);
    this.#forget(networkID);
    this.#surroundings.db.leave(networkID, this.#node.number);
  }

  /** Drops all overlays on power loss, without notifying other nodes. */
  powerOff(): void {
    for (const [id, { network }] of [...this.#overlays]) {
      const owner = balancerOwner(network);
      this.#endpoints.unlist(id, owner.key);
      if (network.ingress) this.#freeGateway(owner);
      this.#forget(id);
    }
  }

  /** Throws if a subnet overlaps an overlay on this node. */
  refuseOverlap(wanted: readonly SubnetRequest[]): void {
    for (const { subnets } of this.all())
      for (const { subnet } of subnets)
        if (wanted.some((other) => other.subnet && cidrsOverlap(other.subnet, subnet)))
          throw overlapError(this.#surroundings.profile);
  }

  /** Returns an overlay's peers for `docker network inspect`, and with `verbose` its services. */
  details(networkID: string, verbose: boolean): Pick<NetworkResource, 'Peers' | 'Services'> {
    if (!this.#overlays.has(networkID)) return {};
    const { db, node } = this.#surroundings;
    const Peers = db.peers(networkID, this.#node.number).map((number) => ({
      Name: node(number).gossipName,
      IP: node(number).address,
    }));
    if (!verbose) return { Peers };
    return {
      Peers,
      Services: overlayServiceDetails(
        db.table(networkID),
        db.viewOf(networkID, this.#node.number),
        (number) => node(number).address,
        (serviceID) => this.#marks.markOf(networkID, serviceID),
        this.#surroundings.profile.summarizesNetworks ? '' : '<nil>',
      ),
    };
  }

  /** Routes a connection to a published port through the routing mesh. */
  routePort(protocol: 'tcp' | 'udp' | 'sctp', port: number, stays?: BackendAffinity): Route | undefined {
    const ingress = this.#ingress();
    if (!ingress || !(this.#ingressGateway ?? this.#gatewayEndpoint(ingress.network))) return undefined;
    return this.router.port(ingress.network, stripPrefixLength(ingress.balancer.address), protocol, port, stays);
  }

  /** Returns the newest ingress overlay. The ingress of a swarm that the node has left may linger briefly. */
  #ingress(): Overlay | undefined {
    return [...this.#overlays.values()].findLast(({ network }) => network.ingress);
  }

  /**
   * Disconnects the ingress sandbox from docker_gwbridge if `name` is its endpoint there. Published ports stay closed
   * until the engine restarts.
   */
  cutIngress(networkID: string, name: string): boolean {
    const ingress = this.all().find((network) => network.ingress);
    if (!ingress || networkID !== this.#gateway.network?.id || this.#gatewayEndpoint(ingress)?.listedName !== name)
      return false;
    this.#freeGateway(balancerOwner(ingress));
    return true;
  }

  #gatewayEndpoint(ingress: LocalNetwork): Endpoint | undefined {
    return this.#endpoints.on(this.#gateway.network?.id ?? '').get(balancerOwner(ingress).key);
  }

  /**
   * Creates a node's load-balancer endpoint on an overlay: `lb-<network>`, or the ingress sandbox (DISC-70, DISC-71).
   */
  #addBalancer(network: LocalNetwork, address: string): Endpoint {
    const owner = balancerOwner(network);
    const endpoint = this.#endpoints.create(network, owner, { networkID: network.id, address });
    if (!network.ingress) return endpoint;
    this.#freeGateway(owner);
    this.#gateway.reserveSubnet();
    this.#openIngressAt(this.#surroundings.sim.now + ingressGatewayDelay, owner);
    if (this.#surroundings.profile.announcesIngress) {
      endpoint.published = balancerRecord(owner, address);
      this.#endpoints.publish(endpoint);
    }
    return endpoint;
  }

  #openIngressAt(time: Micros, owner: EndpointOwner): void {
    this.#ingressGateway = this.#surroundings.sim.at(time, () => {
      this.#ingressGateway = undefined;
      this.#gateway.createEndpoint(owner);
    });
  }

  #removeBalancer({ network, balancer }: Overlay): void {
    const owner = balancerOwner(network);
    if (balancer.published) {
      balancer.published = undefined;
      this.#endpoints.publish(balancer);
    }
    this.#endpoints.delete(balancer, owner);
    if (network === this.#ingress()?.network) this.#freeGateway(owner);
  }

  #freeGateway(owner: EndpointOwner): void {
    this.#ingressGateway?.cancel();
    this.#ingressGateway = undefined;
    this.#gateway.free(owner);
  }

  #forget(networkID: string): void {
    this.#overlays.delete(networkID);
    this.#endpoints.forget(networkID);
    this.#marks.leave(networkID);
    this.router.forget(networkID);
  }
}

function balancerRecord(owner: EndpointOwner, address: string): EndpointRecord {
  return {
    name: owner.name,
    containerID: owner.key,
    serviceName: '',
    serviceID: '',
    virtualIP: '',
    endpointIP: stripPrefixLength(address),
    aliases: [],
    taskAliases: [],
    ingressPorts: [],
    serviceDisabled: false,
  };
}

const balancerOwner = memoizeByObject(({ ingress, name }: LocalNetwork): EndpointOwner => {
  const key = ingress ? `${name}-sbox` : `lb-${name}`;
  // If `<network>-sbox` exceeds 12 characters, docker_gwbridge lists the ingress sandbox by its real ID,
  // `ingress_sbox`.
  return { key, name: `${name}-endpoint`, sandboxID: ingress && key.length > 12 ? 'ingress_sbox' : key };
});
