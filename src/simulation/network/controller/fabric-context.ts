import type { Profile } from '../../../api';
import type { Random, Simulation } from '../../runtime';
import type { DataPlane } from '../data-plane';
import type { LegacyDiscovery } from '../eras/legacy-discovery';
import type { Membership } from '../gossip/membership';
import type { NetworkDb } from '../gossip/networkdb';
import type { SandboxEndpoint } from '../libnetwork';
import type { HostResolvConf } from '../resolver/resolv-conf';
import type { Upstream } from '../resolver/upstream';

export interface FabricNode {
  readonly number: number;
  readonly name: string;
  address: string;
  /** The node's gossip name: twelve hex digits, as shown in the list of peers (API-36). */
  readonly gossipName: string;
  readonly interfaces: readonly string[];
}

/** The state that the controllers of all nodes share. */
export interface FabricContext {
  readonly sim: Simulation;
  readonly profile: Profile;
  readonly db: NetworkDb;
  readonly membership: Membership;
  /** The reachability of nodes for container traffic, as opposed to gossip. */
  readonly dataPlane: DataPlane;
  readonly upstream: Upstream;
  /** The service discovery of engines before swarm mode. Undefined in swarm mode. */
  readonly old: LegacyDiscovery | undefined;
  /** The /etc/resolv.conf that all nodes have. */
  hostResolvConf: HostResolvConf;
  /** The random stream reserved for answer order and query IDs. */
  readonly dnsRandom: Random;
  node(number: number): FabricNode;
  /** Finds the node and endpoint that have an address on an overlay. */
  locate(networkID: string, address: string): { readonly node: number; readonly endpoint: SandboxEndpoint } | undefined;
}
