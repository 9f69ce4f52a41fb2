import type { Driver, IPAMConfig, SubnetStatus, SwarmNetwork } from '../../../api';
import { inKeyOrder, isAnySubnet, spansNodes } from '../../../api';
import { goQuote } from '../../../formats/template/literals';
import type { GivenIds } from '../../runtime';
import type { AddressPools } from './address-pools';
import { SerialIDs } from './serial-ids';

/** The driver option that holds a network's VXLAN ids (ALLOC-17). */
export const vxlanIDList = 'com.docker.network.driver.overlay.vxlanid_list';
const serialOption = 'com.docker.network.ipam.serial';
const firstVxlanID = 4096;
const lastVxlanID = 2 ** 24 - 1;

export type NetworkAllocation = Required<Pick<SwarmNetwork, 'IPAMOptions' | 'DriverState'>>;

export interface HeldAddress {
  readonly networkID: string;
  readonly poolID: string;
  /** The address in CIDR notation. */
  readonly address: string;
}

interface NetworkResources {
  readonly nodeLocal: boolean;
  readonly poolIDs: readonly string[];
  readonly vxlanIDs: readonly number[];
}

/** Returns a network's driver; the default is overlay. */
function driverOf(network: SwarmNetwork): string {
  return network.Spec.DriverConfiguration?.Name || 'overlay';
}

/** Returns true for a node-local network, whose addresses come from the node's own engine (ALLOC-12). */
function isNodeLocal(network: SwarmNetwork): boolean {
  return !spansNodes(driverOf(network));
}

/** Tracks the subnets, gateways, VXLAN IDs and addresses of swarm networks, in memory only (ALLOC-1, ALLOC-5). */
export class NetworkAllocations {
  readonly #pools: AddressPools;
  readonly #vxlanIDs = new SerialIDs(firstVxlanID, lastVxlanID);
  /** VXLAN IDs below the automatic range, which a network gets only on explicit request. */
  readonly #lowVxlanIDs = new SerialIDs(1, firstVxlanID - 1);
  readonly #held = new Map<string, NetworkResources>();
  /** The networks that had no free address at the last request and have released none since. */
  readonly #full = new Set<string>();

  constructor(
    pools: AddressPools,
    readonly given: GivenIds,
  ) {
    this.#pools = pools;
  }

  has(networkID: string): boolean {
    return this.#held.has(networkID);
  }

  /**
   * Claims a network's existing subnets (ALLOC-5), or else its spec's, or else a default subnet; then its gateways
   * (ALLOC-16) and VXLAN IDs (ALLOC-17). Throws and claims nothing if any is unavailable.
   */
  allocate(network: SwarmNetwork): NetworkAllocation {
    if (isNodeLocal(network)) {
      this.#held.set(network.ID, { nodeLocal: true, poolIDs: [], vxlanIDs: [] });
      return { IPAMOptions: { Driver: {} }, DriverState: { Name: driverOf(network) } };
    }
    const known = network.IPAMOptions?.Configs;
    const asked = network.Spec.IPAMOptions?.Configs;
    const configs = known?.length ? known : asked?.length ? asked : [{}];
    const poolIDs: string[] = [];
    try {
      const given = configs.map((config) => this.#claimSubnet(config, poolIDs));
      const options = network.DriverState?.Options ?? network.Spec.DriverConfiguration?.Options ?? {};
      const vxlanIDs = this.#claimVxlanIDs(options, given);
      this.#held.set(network.ID, { nodeLocal: false, poolIDs, vxlanIDs });
      return {
        IPAMOptions: { Driver: ipamDriver(network), Configs: given },
        DriverState: {
          Name: driverOf(network),
          Options: inKeyOrder([...Object.entries(options), [vxlanIDList, vxlanIDs.join(',')]]),
        },
      };
    } catch (error) {
      for (const id of poolIDs) this.#pools.releasePool(id);
      throw error;
    }
  }

  /** Releases a network's VXLAN IDs and subnets, including their addresses. */
  release(networkID: string): void {
    const held = this.#held.get(networkID);
    if (!held) return;
    this.#held.delete(networkID);
    this.#full.delete(networkID);
    for (const id of held.poolIDs) this.#pools.releasePool(id);
    for (const id of held.vxlanIDs) this.#releaseVxlanID(id);
  }

  /**
   * Claims `wanted`, or an address from the first subnet with room (ALLOC-15). Returns undefined on node-local networks
   * (ALLOC-31). Throws if none is available (ALLOC-24, ALLOC-25).
   */
  takeAddress(networkID: string, wanted?: string): HeldAddress | undefined {
    const held = this.#held.get(networkID);
    if (!held) throw new Error(`network ${networkID} is not allocated yet`);
    if (held.nodeLocal) return undefined;
    for (const poolID of held.poolIDs) {
      try {
        return { networkID, poolID, address: this.#pools.requestAddress(poolID, wanted, { serial: true }) };
      } catch (error) {
        const { reason } = error as { reason?: string };
        if (reason !== 'exhausted' && reason !== 'invalid') throw error;
        if (reason === 'invalid' && held.poolIDs.length === 1) throw error;
      }
    }
    if (wanted === undefined) this.#full.add(networkID);
    throw new Error('could not find an available IP');
  }

  /** Claims an address for the object with the ID `owner`. A replay reuses the recorded address if it is free. */
  newAddress(networkID: string, owner: string): HeldAddress | undefined {
    const { given } = this;
    if (!given.matters) return this.takeAddress(networkID);
    const purpose = `address ${owner} ${networkID}`;
    const held = this.#sameAddress(networkID, given.recorded(purpose)) ?? this.takeAddress(networkID);
    if (held) given.listener?.(purpose, held.address);
    return held;
  }

  #sameAddress(networkID: string, address: string | undefined): HeldAddress | undefined {
    if (address === undefined) return undefined;
    try {
      return this.takeAddress(networkID, address);
    } catch {
      // The recorded address is taken.
      return undefined;
    }
  }

  /** Returns true if a network is already known to have no free address. */
  isFull(networkID: string): boolean {
    return this.#full.has(networkID);
  }

  /** Returns the address usage of a network's subnets, or undefined if it isn't allocated. */
  usage(networkID: string): Readonly<Record<string, SubnetStatus>> | undefined {
    const held = this.#held.get(networkID);
    return held && Object.assign({}, ...held.poolIDs.map((pool) => this.#pools.usage(pool)));
  }

  /** Releases an address. Does nothing if its network is gone. */
  releaseAddress({ networkID, poolID, address }: HeldAddress): void {
    if (!this.#held.has(networkID)) return;
    this.#pools.releaseAddress(poolID, address);
    this.#full.delete(networkID);
  }

  #claimSubnet(config: IPAMConfig, poolIDs: string[]): IPAMConfig {
    const range = config.Range ? { range: config.Range } : {};
    const { id, subnet } = this.#pools.requestPool({ ...(config.Subnet ? { subnet: config.Subnet } : {}), ...range });
    poolIDs.push(id);
    const gateway = this.#pools.requestAddress(id, config.Gateway || undefined, { serial: true });
    return {
      // Keep the subnet as the user wrote it, including host bits.
      Subnet: config.Subnet && !isAnySubnet(config.Subnet) ? config.Subnet : subnet,
      ...(config.Range ? { Range: config.Range } : {}),
      Gateway: gateway.split('/')[0]!,
    };
  }

  #claimVxlanIDs(options: Readonly<Record<string, string>>, subnets: readonly IPAMConfig[]): number[] {
    const wanted = options[vxlanIDList]?.split(',').map((text) => vxlanID(text)) ?? [];
    const claimed: number[] = [];
    try {
      for (const [index, { Subnet }] of subnets.entries())
        claimed.push(this.#claimVxlanID(wanted[index] || undefined, Subnet));
    } catch (error) {
      for (const id of claimed) this.#releaseVxlanID(id);
      throw error;
    }
    return claimed;
  }

  #claimVxlanID(wanted: number | undefined, subnet: string | undefined): number {
    const id = wanted ?? this.#vxlanIDs.next();
    const problem = `could not obtain vxlan id for pool ${subnet}`;
    if (id === undefined) throw new Error(`${problem}: no bit available`);
    if (id > lastVxlanID) throw new Error(`${problem}: requested id does not belong to the set`);
    if (wanted !== undefined && !(id < firstVxlanID ? this.#lowVxlanIDs : this.#vxlanIDs).claim(id)) {
      throw new Error(`${problem}: requested bit is already allocated`);
    }
    return id;
  }

  #releaseVxlanID(id: number): void {
    (id < firstVxlanID ? this.#lowVxlanIDs : this.#vxlanIDs).release(id);
  }
}

/**
 * Returns a network's IPAM driver. If the user gave driver options, adds the option for serial allocation, as real
 * engines do.
 */
function ipamDriver({ Spec }: SwarmNetwork): Driver {
  const { Name, Options } = Spec.IPAMOptions?.Driver ?? {};
  const told = Options && Object.keys(Options).length > 0;
  return { Name: Name || 'default', ...(told ? { Options: { ...Options, [serialOption]: 'true' } } : {}) };
}

function vxlanID(text: string): number {
  if (!/^\d+$/.test(text)) throw new Error(`invalid vxlan id value ${goQuote(text)} passed`);
  return Number(text);
}
