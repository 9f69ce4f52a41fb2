import type { HttpHop } from '../../../api';
import { balancerNamespace } from '../../../api';
import type { Micros } from '../../runtime';
import { second } from '../../runtime';
import type { BackendAffinity, LocalNetwork, Route } from '../libnetwork';
import type { FirewallMarks } from '../loadbalancer/firewall-marks';
import { RoundRobin, serviceBackends, serviceOfPort, serviceOfVip } from '../loadbalancer/virtual-server';
import { noteTroubles } from '../troubles';
import type { FabricContext, FabricNode } from './fabric-context';
import { OverlayTunnel } from './tunnel';

/** Routes one node's overlay connections through virtual servers and the ingress routing mesh (DISC-70 … DISC-73). */
export class Router {
  readonly #surroundings: FabricContext;
  readonly #node: FabricNode;
  readonly #marks: FirewallMarks;
  readonly pointers = new RoundRobin();
  #refusedAt = Number.NEGATIVE_INFINITY;

  constructor(surroundings: FabricContext, node: FabricNode, marks: FirewallMarks) {
    this.#surroundings = surroundings;
    this.#node = node;
    this.#marks = marks;
  }

  /** Routes a request to a published port of this node (ALLOC-58, DISC-71). Local backends are not preferred. */
  port(
    network: LocalNetwork,
    balancer: string,
    protocol: string,
    port: number,
    stays?: BackendAffinity,
  ): Route | undefined {
    const { table, tableView } = this.#view(network);
    const service = serviceOfPort(table, tableView, protocol, port);
    if (!service) return undefined;
    const way = [
      { text: `${this.#node.name} port ${port}/${protocol}`, node: this.#node.name, port: `${port}/${protocol}` },
      { text: `iptables: DNAT to ingress-sbox, ${network.name} ${balancer}`, network: network.name },
    ];
    const route = this.#balance(network, service.seen.record.serviceID, service.seen.record.virtualIP, way, stays);
    return { ...route, targetPort: service.targetPort };
  }

  /** Routes a local container's connection: by round robin to a virtual IP, or directly to a container's address. */
  overlayAddress(network: LocalNetwork, from: string, address: string, stays?: BackendAffinity): Route | undefined {
    const { table, tableView } = this.#view(network);
    const way = [startAt(from, this.#node.name)];
    const service = serviceOfVip(table, tableView, address);
    if (service && network.ingress) {
      const hops = [...way, `no answer: the virtual IP on ${network.name} serves only published ports`];
      return { containerAddress: address, reached: false, hops };
    }
    if (service) return this.#balance(network, service.record.serviceID, address, way, stays);
    const found = this.#surroundings.locate(network.id, address);
    return found && this.#deliver(network, found.node, address, way);
  }

  /** Routes a connection on a multi-host network from before swarm mode, which has no services. */
  routeDirect(network: LocalNetwork, from: string, address: string): Route | undefined {
    const found = this.#surroundings.locate(network.id, address);
    return found && this.#deliver(network, found.node, address, [startAt(from, this.#node.name)]);
  }

  isVirtualIP(network: LocalNetwork, address: string): boolean {
    const { table, tableView } = this.#view(network);
    return serviceOfVip(table, tableView, address) !== undefined;
  }

  forget(networkID: string): void {
    this.pointers.forget(networkID);
  }

  #balance(
    network: LocalNetwork,
    serviceID: string,
    address: string,
    way: readonly HttpHop[],
    stays?: BackendAffinity,
  ): Route {
    const { name: node } = this.#node;
    const refusal = (why: string, refusedAfter = 0) => ({
      containerAddress: address,
      reached: false,
      refusedAfter,
      hops: [...way, why],
    });
    const { dataPlane } = this.#surroundings;
    if (dataPlane.withoutIpvs.has(node)) {
      noteTroubles(() => ({ kind: 'no-ipvs', node }));
      return refusal(`connection refused: ${node} has no IPVS`);
    }
    const { table, tableView } = this.#view(network);
    // Skip backends whose task has ended: their connections are closed, even if their node hasn't reported that yet.
    const backends = serviceBackends(table, tableView, serviceID).filter(
      ({ record }) => !record.serviceDisabled || this.#surroundings.locate(network.id, record.endpointIP),
    );
    const chosen = this.pointers.next(network.id, serviceID, backends, stays);
    if (!chosen) {
      const why = 'connection refused: all tasks are stopping, and serve only their open connections';
      return refusal(why, network.ingress ? 0 : this.#refusalDelay());
    }
    const { endpointIP, serviceName: service, name, staleFrom } = chosen.record;
    const mark = this.#marks.markOf(network.id, serviceID);
    const server = `IPVS on ${this.#node.name}: ${address}, mark ${mark}, round robin, to ${endpointIP}`;
    const text = chosen.record.serviceDisabled ? `${server}, which stops but keeps this connection` : server;
    const hops = [...way, { text, address }];
    const idleLimit = () => dataPlane.underlay.idleLimitOf(node, balancerNamespace(network.id, network.ingress));
    if (staleFrom === undefined)
      return {
        ...this.#deliver(network, chosen.entry.owner, endpointIP, hops, name),
        service,
        idleLimit,
        hasOthers: backends.some((other) => other !== chosen && !other.record.serviceDisabled),
      };
    noteTroubles(() => ({ kind: 'stale-record', node: this.#node.name, service, address: endpointIP }));
    // The stale record's address may now belong to another task, which then gets the connection.
    const heir = this.#surroundings.locate(network.id, endpointIP);
    if (heir) return { ...this.#deliver(network, heir.node, endpointIP, hops), service, idleLimit };
    hops.push('no answer: no container has this address');
    return { containerAddress: endpointIP, reached: false, isAbsent: true, hops };
  }

  /**
   * Returns the delay of a refusal. IPVS refuses by ICMP, which the kernel limits to one a second, so a client may have
   * to retry after a second (DISC-110).
   */
  #refusalDelay(): Micros {
    const { now } = this.#surroundings.sim;
    const delay = now - this.#refusedAt < second ? second : 0;
    this.#refusedAt = now + delay;
    return delay;
  }

  /** Routes to a container: over the overlay's bridge on the same node, or else by VXLAN. */
  #deliver(network: LocalNetwork, target: number, address: string, way: readonly HttpHop[], name?: string): Route {
    const { dataPlane, membership, node } = this.#surroundings;
    const there = node(target);
    const end = { text: `${name ? `${name} ` : ''}${address} on ${there.name}`, address };
    if (target === this.#node.number) {
      return {
        containerAddress: address,
        reached: true,
        isOnOverlay: true,
        hops: [...way, { text: `overlay ${network.name}, same node`, network: network.name }, end],
      };
    }
    const tunnel = new OverlayTunnel(this.#surroundings, network, this.#node, there);
    const isAbsent = network.scope === 'swarm' && tunnel.lacksPeer;
    const reached =
      !isAbsent && membership.isAlive(target) && dataPlane.reaches(this.#node.number, target, network.encrypted);
    if (!reached) noteTroubles(() => tunnel.blocks);
    const text = `${network.encrypted ? 'ESP, ' : ''}VXLAN ${network.name}: ${this.#node.address} to ${there.address}`;
    const packet = { text, network: network.name };
    const lost = { text: `no answer: ${there.name} is not reachable from ${this.#node.name}`, node: there.name };
    const last = reached ? end : lost;
    return { containerAddress: address, reached, isAbsent, isOnOverlay: true, tunnel, hops: [...way, packet, last] };
  }

  #view(network: LocalNetwork) {
    const { db } = this.#surroundings;
    return { table: db.table(network.id), tableView: db.viewOf(network.id, this.#node.number) };
  }
}

export const startAt = (container: string, node: string): HttpHop => ({ text: `${container} on ${node}`, container });
