import type { NetworkResource } from '../../api';
import type { Micros, Timer } from '../../sim';
import { second } from '../../sim';
import { once } from '../../sim/once';
import { hostOf } from '../address';
import { overlap, overlaps } from '../ipam';
import type { LocalNetwork, Route, Stay, WantedSubnet } from '../libnetwork';
import type { StoredMarks } from '../loadbalancer/firewall-marks';
import { FirewallMarks } from '../loadbalancer/firewall-marks';
import type { EndpointRecord } from '../records/endpoint-record';
import type { Endpoint, StoredEndpoint } from './endpoint';
import type { EndpointOwner, Endpoints } from './endpoints';
import type { GatewayBridge } from './gateway-bridge';
import { servicesOf } from './overlay-details';
import { Router } from './router';
import type { FabricNode, Surroundings } from './surroundings';

/** How long after its overlay the ingress sandbox gets its way out; recorded is 2 to 5 s on a busy machine, a usual one is faster. */
const ingressGatewayDelay: Micros = 1.5 * second;

/** An overlay on this node, with the endpoint of its load balancer. */
interface Overlay {
  network: LocalNetwork;
  balancer: Endpoint;
}

/** A node's overlays as they are stored. */
export interface StoredOverlays {
  readonly overlays: readonly {
    readonly network: LocalNetwork;
    /** The endpoint of the node's load balancer. */
    readonly balancer: StoredEndpoint;
    /** The way out of the ingress sandbox, or when it comes. */
    readonly gateway?: StoredEndpoint | Micros;
  }[];
  readonly marks: StoredMarks;
  /** The last destination of each virtual server, by network and service. */
  readonly pointers: readonly (readonly [key: string, destination: string])[];
}

/** The swarm's overlays as far as they are on one node, each with the load balancer that it has there. */
export class Overlays {
  readonly #surroundings: Surroundings;
  readonly #node: FabricNode;
  readonly #endpoints: Endpoints;
  readonly #gateway: GatewayBridge;
  readonly #marks = new FirewallMarks();
  readonly #overlays = new Map<string, Overlay>();
  readonly router: Router;
  /** The ingress sandbox waits for its way out. */
  #ingressGateway: Timer | undefined;

  constructor(surroundings: Surroundings, node: FabricNode, endpoints: Endpoints, gateway: GatewayBridge) {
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
      const gateway = network.ingress ? this.#wayOut(network) : undefined;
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

  /** Once the gossip has its tables. */
  restoreMarks(marks: StoredMarks): void {
    this.#marks.restore(marks, (networkID) => this.#surroundings.db.table(networkID));
  }

  get(id: string): LocalNetwork | undefined {
    return this.#overlays.get(id)?.network;
  }

  balancerOn(id: string): string | undefined {
    const overlay = this.#overlays.get(id);
    return overlay && !overlay.network.ingress ? hostOf(overlay.balancer.address) : undefined;
  }

  all(): readonly LocalNetwork[] {
    return [...this.#overlays.values()].map(({ network }) => network);
  }

  /** Brings an overlay here, or takes its new form and the new address of its load balancer. */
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

  /** Takes an overlay away that no container here is on. */
  leave(networkID: string): void {
    const overlay = this.#overlays.get(networkID);
    // Besides containers only the load balancer is listed.
    if (!overlay || this.#endpoints.on(networkID).size > 1) return;
    this.#removeBalancer(overlay);
    this.#forget(networkID);
    this.#surroundings.db.leave(networkID, this.#node.number);
  }

  /** The machine lost power: nothing is told to anybody. */
  powerOff(): void {
    for (const [id, { network }] of [...this.#overlays]) {
      const owner = balancerOwner(network);
      this.#endpoints.unlist(id, owner.key);
      if (network.ingress) this.#freeGateway(owner);
      this.#forget(id);
    }
  }

  /** Throws where one of the subnets is an overlay's that is here. */
  refuseOverlap(wanted: readonly WantedSubnet[]): void {
    for (const { subnets } of this.all())
      for (const { subnet } of subnets)
        if (wanted.some((other) => other.subnet && overlaps(other.subnet, subnet)))
          throw overlap(this.#surroundings.profile);
  }

  /** What `docker network inspect` adds; with `verbose` also the services. */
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
      Services: servicesOf(
        db.table(networkID),
        db.sight(networkID, this.#node.number),
        (number) => node(number).address,
        (serviceID) => this.#marks.markOf(networkID, serviceID),
        this.#surroundings.profile.summarizesNetworks ? '' : '<nil>',
      ),
    };
  }

  /** Where the routing mesh takes what comes to a published port. */
  routePort(protocol: 'tcp' | 'udp' | 'sctp', port: number, stays?: Stay): Route | undefined {
    const ingress = this.#ingress();
    if (!ingress || !(this.#ingressGateway ?? this.#wayOut(ingress.network))) return undefined;
    return this.router.port(ingress.network, hostOf(ingress.balancer.address), protocol, port, stays);
  }

  /** The overlay that has the ingress sandbox. That of a swarm which the node has left may be here for a moment longer. */
  #ingress(): Overlay | undefined {
    return [...this.#overlays.values()].findLast(({ network }) => network.ingress);
  }

  /** Takes the ingress sandbox off a network, where `name` is its endpoint there. Published ports are closed until the engine starts again. */
  cutIngress(networkID: string, name: string): boolean {
    const ingress = this.all().find((network) => network.ingress);
    if (!ingress || networkID !== this.#gateway.network?.id || this.#wayOut(ingress)?.listedName !== name) return false;
    this.#freeGateway(balancerOwner(ingress));
    return true;
  }

  /** The endpoint of the ingress sandbox on docker_gwbridge. */
  #wayOut(ingress: LocalNetwork): Endpoint | undefined {
    return this.#endpoints.on(this.#gateway.network?.id ?? '').get(balancerOwner(ingress).key);
  }

  /** The endpoint through which a node balances on an overlay: `lb-<network>`, or the ingress sandbox (DISC-70, DISC-71). */
  #addBalancer(network: LocalNetwork, address: string): Endpoint {
    const owner = balancerOwner(network);
    const endpoint = this.#endpoints.create(network, owner, { networkID: network.id, address });
    if (!network.ingress) return endpoint;
    this.#freeGateway(owner);
    this.#gateway.promise();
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
    endpointIP: hostOf(address),
    aliases: [],
    taskAliases: [],
    ingressPorts: [],
    serviceDisabled: false,
  };
}

const balancerOwner = once(({ ingress, name }: LocalNetwork): EndpointOwner => {
  const key = ingress ? `${name}-sbox` : `lb-${name}`;
  // docker_gwbridge shows the sandbox's real ID where the key is too long.
  return { key, name: `${name}-endpoint`, sandboxID: ingress && key.length > 12 ? 'ingress_sbox' : key };
});
