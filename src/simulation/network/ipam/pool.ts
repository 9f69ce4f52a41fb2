import type { SubnetStatus } from '../../../api';
import { NetworkError } from '../libnetwork';
import { BitSet } from './bit-set';
import type { Address, Prefix } from './prefix';
import { formatAddress } from './prefix';

/** The number of addresses in a large IPv6 subnet that can be allocated automatically. */
const dynamicLimit = 2n ** 32n;

/**
 * The cap on reported address counts, so that clients can parse them as 64-bit integers. An IPv6 subnet may have more.
 */
const maxReportedAddresses = 2 ** 64 - 2 ** 11;

/** Tracks one subnet's allocated addresses, and the cursor for serial allocation (ALLOC-21 … ALLOC-25). */
export class Pool {
  readonly #allocated = new BitSet();
  /** The allocated IPv6 addresses beyond the range for automatic allocation, as offsets into the subnet. */
  readonly #far = new Set<bigint>();
  /** The offset into the subnet that follows the last automatically allocated address. */
  #cursor = 0;
  /** The highest offset into the subnet that can be allocated automatically. */
  readonly #last: number;
  /** The ranges of the networks that share this subnet, as CIDR. */
  readonly ranges = new Set<string>();

  /**
   * Reserves the network and broadcast addresses (ALLOC-21). `reserveSmall` does so even in IPv4 /31 and /32 subnets,
   * which leaves them no addresses, as in engines up to 20.10.
   */
  constructor(
    readonly prefix: Prefix,
    reserveSmall: boolean,
  ) {
    const { family, length } = prefix;
    this.#last = this.#offset(prefix.last);
    const small = family === 4 && length >= 31;
    if (small && !reserveSmall) return;
    this.#allocated.add(0);
    if (family === 4) this.#allocated.add(this.#last);
  }

  /**
   * Allocates `wanted`, or else a free address of `range`: the next after the cursor if `serial` (ALLOC-22), otherwise
   * the lowest.
   */
  take(range: Prefix, wanted: Address | undefined, serial: boolean): string {
    if (wanted) return this.#takeExactly(wanted);
    const isWhole = range === this.prefix;
    const from = isWhole ? 0 : this.#offset(range.first);
    const to = isWhole ? this.#last : this.#offset(range.last);
    let offset: number | undefined;
    if (serial && this.#cursor > from) offset = this.#allocated.nextFree(this.#cursor, to);
    offset ??= this.#allocated.nextFree(from, to);
    if (offset === undefined) throw new NetworkError('exhausted', 'no available addresses on this pool');
    this.#allocated.add(offset);
    this.#cursor = offset + 1;
    return formatAddress(this.prefix.family, this.prefix.first + BigInt(offset));
  }

  /** Counts the subnet's used addresses and the range's free addresses. */
  usage(range: Prefix): SubnetStatus {
    const [from, to] = [this.#offset(range.first), this.#offset(range.last)];
    return {
      IPsInUse: this.#allocated.count(0, Number(dynamicLimit)) + this.#far.size,
      DynamicIPsAvailable: Math.min(
        Number(range.last - range.first + 1n) - this.#allocated.count(from, to),
        maxReportedAddresses,
      ),
    };
  }

  /** Releases an address without moving the cursor (ALLOC-22). */
  release(address: Address): void {
    if (!this.#contains(address)) return;
    const offset = address.value - this.prefix.first;
    if (offset < dynamicLimit) this.#allocated.delete(Number(offset));
    else this.#far.delete(offset);
  }

  #takeExactly(wanted: Address): string {
    if (!this.#contains(wanted)) throw new NetworkError('invalid', 'requested address is out of range');
    const offset = wanted.value - this.prefix.first;
    const taken = offset < dynamicLimit ? !this.#allocated.add(Number(offset)) : this.#far.has(offset);
    if (taken) throw new NetworkError('forbidden', 'Address already in use');
    if (offset >= dynamicLimit) this.#far.add(offset);
    return formatAddress(wanted.family, wanted.value);
  }

  #contains(address: Address): boolean {
    const { family, first, last } = this.prefix;
    return address.family === family && address.value >= first && address.value <= last;
  }

  #offset(value: bigint): number {
    const offset = value - this.prefix.first;
    return Number(offset < dynamicLimit ? offset : dynamicLimit - 1n);
  }
}
