import { hostOf } from '../network/address';
import type { Route, Stay } from '../network/libnetwork';
import type { Store } from '../swarm/store';
import type { HttpOutcome, HttpRequest } from '../unix';
import { RemoteCommands } from '../unix/remote-commands';
import type { Container } from './containers/container';
import type { EngineSettings } from './engine-settings';
import type { HostDisk } from './host-disk';
import type { Crossing } from './tunnels';
import { Tunnels } from './tunnels';

/** What a node's address stands for when a container asks it for a published port. */
export interface WireNode {
  readonly hostname: string;
  /** The container behind a published port, with the hops to it; no `container` when packets get lost on the way. */
  published(
    protocol: 'tcp' | 'udp',
    port: number,
    stays?: Stay,
  ):
    | {
        readonly container: Container | undefined;
        readonly port: number;
        readonly hops: readonly string[];
        /** Where its packets seem to come from. */
        readonly client?: string | undefined;
        /** The port is the container's own, so packets from other machines keep their sender. */
        readonly isDirect?: boolean;
        /** The way through the ingress network. */
        readonly crossing?: Crossing | undefined;
        readonly route?: Route;
        /** It is published on loopback alone. */
        readonly isLocal?: boolean;
      }
    | undefined;
  /** Its disk, whose folders others mount by NFS. */
  readonly disk?: HostDisk;
  /** The answer of a server that runs on the machine itself; undefined where none has the port. */
  serve?(port: number, request: HttpRequest): HttpOutcome | undefined;
  /** The address of its balancer on an overlay, while it has power. */
  balancerOn?(networkID: string): string | undefined;
  /** The ports where its engine takes requests and shows its metrics. */
  readonly ownPorts?: Pick<EngineSettings, 'api' | 'metricsPort'> | undefined;
}

interface Attached {
  readonly container: Container;
  readonly node: WireNode;
}

/** The cables between all nodes' containers: which container has which address on which network. */
export class Wire {
  readonly #networks = new Map<string, Map<string, Attached>>();
  readonly #nodes = new Map<string, WireNode>();
  /** Commands of containers that run outside of the simulation. */
  readonly remoteCommands = new RemoteCommands();
  readonly tunnels: Tunnels = new Tunnels(this);
  /** The machine that an engine within a container is; `hostname`: the container's node. */
  engineWithin: (container: Container, hostname: string) => string = (_, hostname) => hostname;
  /** Whether packets of a network get from one node to another; the cluster puts its faults here. */
  reachable: (fromHostname: string, toHostname: string, networkID: string) => boolean = () => true;
  /** Whether one machine reaches the other's own address. */
  connected: (fromHostname: string, toHostname: string) => boolean = () => true;
  /** Whether a node reaches the world outside. */
  internet: (fromHostname: string) => boolean = () => false;
  /** The share of packets between containers of two nodes that gets lost. */
  lost: (fromHostname: string, toHostname: string) => number = () => 0;
  /** Whether a machine itself listens on a port, as a manager does on 2377. */
  listens: (hostname: string, port: number) => boolean = () => false;
  /** The page of metrics of a node's engine. */
  metrics: (hostname: string) => string = () => '';
  /** Knowledge of the managers of a node's swarm, if it is a manager or one is asked. */
  swarm: (hostname: string, asked: 'here' | 'a manager') => Store | undefined = () => undefined;
  /** The address of the machine that tells its swarm another one: the machine has both. */
  advertisedBy: (address: string) => string | undefined = () => undefined;
  /** The address of the machine that has got a new name. */
  renamedTo: (name: string) => string | undefined = () => undefined;
  /** Whether the swarm's services name a port of a service: in its own labels, or beside its name in their settings. */
  namesPort: (serviceID: string, port: number) => boolean = () => false;
  /** Whether a service of a swarm has this name or alias. */
  isService: (name: string) => boolean = () => false;

  /**
   * Looks for who has an address, on these networks or on any, among what was stored and not looked at yet. False when nothing came
   * of it.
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

  /** The address of a machine, by that or by its name; undefined for what is neither. */
  addressOf(host: string): string | undefined {
    if (this.node(host)) return host;
    return [...this.#nodes].find(([, { hostname }]) => hostname === host)?.[0] ?? this.renamedTo(host);
  }

  /** The container that a machine is within, as those of `docker:dind` are: it has the machine's address and name. */
  around(address: string, hostname: string): Container | undefined {
    const found = [...this.#networks.values()].map((network) => network.get(address)?.container);
    return (
      found.find((one) => one?.hostname === hostname) ??
      (this.wake(address) ? this.around(address, hostname) : undefined)
    );
  }

  /** Whether it is the first address of a network that machines are in. */
  isRouter(address: string): boolean {
    const network = address.slice(0, address.lastIndexOf('.') + 1);
    return address === `${network}1` && [...this.#nodes.keys()].some((one) => one.startsWith(network));
  }

  /** `address` with or without prefix length. */
  attach(networkID: string, address: string, container: Container, node: WireNode): void {
    let network = this.#networks.get(networkID);
    if (!network) {
      network = new Map();
      this.#networks.set(networkID, network);
    }
    network.set(hostOf(address), { container, node });
  }

  detach(networkID: string, address: string, container: Container): void {
    const network = this.#networks.get(networkID);
    if (network?.get(hostOf(address))?.container === container) network.delete(hostOf(address));
  }

  /** The container with an address on one of these networks, if packets get there from the node. */
  find(networkIDs: readonly string[], address: string, fromHostname: string): Container | undefined {
    for (const networkID of networkIDs) {
      const found = this.#networks.get(networkID)?.get(hostOf(address));
      if (found && this.reachable(fromHostname, found.node.hostname, networkID)) return found.container;
    }
    return this.wake(hostOf(address), networkIDs) ? this.find(networkIDs, address, fromHostname) : undefined;
  }

  /** The node of the container with an address on a network. */
  nodeOf(networkID: string, address: string): string | undefined {
    return this.#networks.get(networkID)?.get(address)?.node.hostname;
  }

  /** Whether a node's balancer has an address on an overlay, and packets get there from a node. */
  hasBalancer(networkID: string, address: string, fromHostname: string): boolean {
    const owner = [...this.#nodes.values()].find((node) => node.balancerOn?.(networkID) === address);
    return owner !== undefined && this.reachable(fromHostname, owner.hostname, networkID);
  }

  /** The share of packets lost between a node and the container with an address on one of these networks. */
  lostTo(networkIDs: readonly string[], address: string, fromHostname: string): number {
    for (const networkID of networkIDs) {
      const found = this.#networks.get(networkID)?.get(hostOf(address));
      if (found) return this.lost(fromHostname, found.node.hostname);
    }
    return 0;
  }
}
