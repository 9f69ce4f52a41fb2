import type { SubnetStatus } from '../../../api';

/**
 * The allocator's interface to an IPAM. This folder can't import libnetwork, so the engine injects its implementation.
 */
export interface AddressPools {
  /** Claims a subnet, or the next default subnet (ALLOC-13). Throws libnetwork's error messages. */
  requestPool(request: { readonly subnet?: string; readonly range?: string }): {
    readonly id: string;
    readonly subnet: string;
  };
  releasePool(id: string): void;
  usage(id: string): Readonly<Record<string, SubnetStatus>>;
  /**
   * Claims `wanted`, or the address after the last allocated one, and returns it in CIDR notation (ALLOC-22). An
   * error's `reason` is `exhausted` if none is left, `invalid` if `wanted` is out of range, or another if it is in use.
   */
  requestAddress(poolID: string, wanted?: string, options?: { readonly serial?: boolean }): string;
  releaseAddress(poolID: string, address: string): void;
}

/** Creates the swarm's address space from its default pools (CIDRs) and the subnets' prefix length (ALLOC-10). */
export type AddressPoolsFactory = (defaultPools: readonly string[], subnetSize: number) => AddressPools;
