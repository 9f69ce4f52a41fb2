import type { Profile } from '../../../api';
import type { Micros, Simulation } from '../../runtime';
import type { LocalNetwork } from '../libnetwork';
import type { Era } from './era';
import type { StoredKeyValues } from './key-value-store';
import { KeyValueStore } from './key-value-store';

/** An endpoint whose engine died before it could unregister the endpoint's names (TALK-3). */
export interface StaleEndpoint {
  readonly key: string;
  readonly network: LocalNetwork;
  readonly node: number;
  readonly containerID: string;
  readonly containerName: string;
  /** The stale endpoint's address in CIDR notation, which stays allocated. */
  readonly address: string;
  /** The time at which the endpoint's engine died. */
  readonly since: Micros;
}

export interface StoredLegacyDiscovery extends StoredKeyValues {
  readonly stale: readonly StaleEndpoint[];
}

/** The state that engines share before swarm mode: a key-value store, and the stale endpoints of crashed engines. */
export class LegacyDiscovery {
  readonly era: Exclude<Era, '1.12'>;
  readonly store: KeyValueStore;
  readonly #sim: Simulation;
  readonly #stale = new Map<string, StaleEndpoint>();

  constructor(era: Exclude<Era, '1.12'>, sim: Simulation, profile: Profile, storeAddress = '192.168.99.100:8500') {
    this.era = era;
    this.#sim = sim;
    this.store = new KeyValueStore(sim, profile, storeAddress);
  }

  get state(): StoredLegacyDiscovery {
    return { ...this.store.state, stale: [...this.#stale.values()] };
  }

  restore(stored: StoredLegacyDiscovery): void {
    this.store.restore(stored);
    for (const endpoint of stored.stale) {
      this.#stale.set(endpoint.key, endpoint);
      if (endpoint.network.scope === 'global') this.store.takeAddress(endpoint.network.id, endpoint.address);
    }
  }

  addStale(endpoint: Omit<StaleEndpoint, 'since'>): void {
    this.#stale.set(endpoint.key, { ...endpoint, since: this.#sim.now });
  }

  stale(key: string): StaleEndpoint | undefined {
    return this.#stale.get(key);
  }

  /** Returns a network's stale endpoints, optionally only for one container ID or name. */
  staleOn(networkID: string, container?: string): readonly StaleEndpoint[] {
    return [...this.#stale.values()].filter(
      (endpoint) =>
        endpoint.network.id === networkID &&
        (container === undefined || endpoint.containerID === container || endpoint.containerName === container),
    );
  }

  removeStale(key: string): void {
    this.#stale.delete(key);
  }
}
