import type { HttpHop } from '../../api';
import { stripPrefixLength } from '../network/address';
import type { BackendAffinity, Route } from '../network/libnetwork';
import type { Store } from '../swarm/store';
import type { HttpOutcome, HttpRequest } from '../unix';
import { RemoteCommands } from '../unix/remote-commands';
import type { Container } from './containers/container';
import type { EngineSettings } from './engine-settings';
import type { HostDisk } from './host-disk';
import type { OverlayPath } from './tunnels';
import { Tunnels } from './tunnels';

/** The interface through which other nodes and containers reach a node at its address. */
export interface WireNode {
  readonly hostname: string;
  /**
   * Returns the container behind a published port, and the hops to it. `container` is undefined if packets are lost on
   * the way.
   */
  published(
    protocol: 'tcp' | 'udp',
    port: number,
    stays?: BackendAffinity,
  ):
    | {
        readonly container: Container | undefined;
        readonly port: number;
        readonly hops: readonly HttpHop[];
        /** The source address that the container sees. */
        readonly client?: string | undefined;
        /**
         * True if the container publishes the port itself, so packets from other machines keep their source address.
         */
        readonly isDirect?: boolean;
        /** The path through the ingress network. */
        readonly crossing?: OverlayPath | undefined;
        readonly route?: Route;
        /** True if the port is published only on loopback. */
        readonly isLocal?: boolean;
      }
    | undefined;
  /** The node's disk, whose folders other machines mount over NFS. */
  readonly disk?: HostDisk;
  /** Returns the answer of a server on the machine itself, or undefined if none listens on the port. */
  serve?(port: number, request: HttpRequest): HttpOutcome | undefined;
  /** Returns the node's load balancer address on an overlay, while the node has power. */
  balancerOn?(networkID: string): string | undefined;
  /** The ports on which the node's engine serves its API and metrics. */
  readonly ownPorts?: Pick<EngineSettings, 'api' | 'metricsPort'> | undefined;
}

interface Attached {
  readonly container: Container;
  readonly node: WireNode;
}

/** Connects the containers of all nodes, by tracking which container has which address on which network. */
export class Wire {
  readonly #networks = new Map<string, Map<string, Attached>>();
  readonly #nodes = new Map<string, WireNode>();
  /** The commands, such as `docker`, that containers start but that run outside the simulation. */
  readonly remoteCommands = new RemoteCommands();
  readonly tunnels: Tunnels = new Tunnels(this);
  /** Returns the machine that represents the engine inside a container. `hostname` is the container's node. */
  engineWithin: (container: Container, hostname: string) => string = (_, hostname) => hostname;
  /** Returns true if a network's packets get from one node to another. The cluster injects its faults here. */
  reachable: (fromHostname: string, toHostname: string, networkID: string) => boolean = () => true;
  /** Returns true if one machine can reach another's own address. */
  connected: (fromHostname: string, toHostname: string) => boolean = () => true;
  internet: (fromHostname: string) => boolean = () => false;
  /** Returns the fraction of packets that are lost between the containers of two nodes. */
  lost: (fromHostname: string, toHostname: string) => number = () => 0;
  /** Returns true if a machine itself listens on a port, as a manager does on 2377. */
  listens: (hostname: string, port: number) => boolean = () => false;
  metrics: (hostname: string) => string = () => '';
  /** Returns the store of a node's swarm. With `here`, the node itself must be a manager. */
  swarm: (hostname: string, asked: 'here' | 'a manager') => Store | undefined = () => undefined;
  /** Given a secondary address that a machine advertises to its swarm, returns that machine's main address. */
  advertisedBy: (address: string) => string | undefined = () => undefined;
  /** Returns the address of the machine that was renamed to `name`. */
  renamedTo: (name: string) => string | undefined = () => undefined;
  /**
   * Returns true if a port number appears in a service's labels, or next to the service's name in other services'
   * settings.
   */
  namesPort: (serviceID: string, port: number) => boolean = () => false;
  /** Returns true if a swarm service has this name or alias. */
  isService: (name: string) => boolean = () => false;

  /**
   * Loads the container that has an address from storage, if it isn't loaded yet. Searches the given networks, or all
   * by default. Returns false if nothing was loaded.
   */
  wake: (address: string, networkIDs?: readonly string[]) => boolean = () => false;

  addNode(address: string, node: WireNode): void {
    this.#nodes.set(address, node);
  }

  removeNode(address: string): void {
    this.#nodes.delete(address);
  }

  node(address: string): WireNode | undefined {
    const known = this.#nodes.get(address) ?? this.#nodes.get(this.advertisedBy(address) ?? '');
    return known ?? (this.wake(address, []) ? this.#nodes.get(address) : undefined);
  }

  /** Resolves a machine's address or name to its address. Returns undefined for an unknown host. */
  addressOf(host: string): string | undefined {
    if (this.node(host)) return host;
    return [...this.#nodes].find(([, { hostname }]) => hostname === host)?.[0] ?? this.renamedTo(host);
  }

  /** Returns the container in which a machine runs, as with `docker:dind`. It has the machine's address and name. */
  outerContainer(address: string, hostname: string): Container | undefined {
    const found = [...this.#networks.values()].map((network) => network.get(address)?.container);
    return (
      found.find((container) => container?.hostname === hostname) ??
      (this.wake(address) ? this.outerContainer(address, hostname) : undefined)
    );
  }

  /** Returns true if an address is the router of a subnet that has machines: the address that ends in `.1`. */
  isRouter(address: string): boolean {
    const network = address.slice(0, address.lastIndexOf('.') + 1);
    return address === `${network}1` && [...this.#nodes.keys()].some((nodeAddress) => nodeAddress.startsWith(network));
  }

  /** Registers a container's address on a network. `address` may have a prefix length. */
  attach(networkID: string, address: string, container: Container, node: WireNode): void {
    let network = this.#networks.get(networkID);
    if (!network) {
      network = new Map();
      this.#networks.set(networkID, network);
    }
    network.set(stripPrefixLength(address), { container, node });
  }

  detach(networkID: string, address: string, container: Container): void {
    const network = this.#networks.get(networkID);
    if (network?.get(stripPrefixLength(address))?.container === container) network.delete(stripPrefixLength(address));
  }

  /** Forgets the addresses of all containers of a node. */
  detachAllOn(node: WireNode): void {
    for (const network of this.#networks.values())
      for (const [address, attached] of network) if (attached.node === node) network.delete(address);
  }

  /** Returns the container with an address on one of these networks, if the node's packets reach it. */
  find(networkIDs: readonly string[], address: string, fromHostname: string): Container | undefined {
    for (const networkID of networkIDs) {
      const found = this.#networks.get(networkID)?.get(stripPrefixLength(address));
      if (found && this.reachable(fromHostname, found.node.hostname, networkID)) return found.container;
    }
    return this.wake(stripPrefixLength(address), networkIDs) ? this.find(networkIDs, address, fromHostname) : undefined;
  }

  nodeOf(networkID: string, address: string): string | undefined {
    return this.#networks.get(networkID)?.get(address)?.node.hostname;
  }

  /** Returns true if a load balancer has this address on an overlay, and the node's packets reach it. */
  hasBalancer(networkID: string, address: string, fromHostname: string): boolean {
    const owner = [...this.#nodes.values()].find((node) => node.balancerOn?.(networkID) === address);
    return owner !== undefined && this.reachable(fromHostname, owner.hostname, networkID);
  }

  /** Returns the fraction of packets lost between a node and the container with an address on one of these networks. */
  lostTo(networkIDs: readonly string[], address: string, fromHostname: string): number {
    for (const networkID of networkIDs) {
      const found = this.#networks.get(networkID)?.get(stripPrefixLength(address));
      if (found) return this.lost(fromHostname, found.node.hostname);
    }
    return 0;
  }
}
