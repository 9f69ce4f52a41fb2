import type { Profile, SubnetStatus } from '../../../api';
import { isAnySubnet } from '../../../api';
import { stripPrefixLength } from '../address';
import { NetworkError } from '../libnetwork';
import type { DefaultPool } from './default-pools';
import { DefaultPools } from './default-pools';
import { Pool } from './pool';
import type { Prefix } from './prefix';
import { covers, formatPrefix, parseAddress, parsePrefix } from './prefix';
import { PrefixList } from './prefix-list';

export interface IpamOptions {
  /** The pools for networks that request no subnet. If empty, every network must request one. */
  readonly defaults: readonly DefaultPool[];
  /** The default pools for IPv6. */
  readonly defaults6?: readonly DefaultPool[];
  readonly profile: Pick<
    Profile,
    'subnetChoice' | 'poolsExhausted' | 'usesSmallSubnets' | 'choosesSubnetsBySize' | 'checksNetworks'
  >;
  /**
   * CIDRs in use elsewhere, such as the host's network. They are never chosen automatically, but may be requested
   * (ALLOC-14).
   */
  readonly reserved?: readonly string[];
  /** True to reject IPv6 subnets. */
  readonly withoutIPv6?: boolean;
  /**
   * True to let a subnet with an IP range overlap other subnets (ALLOC-15). The node's driver rejects the overlap
   * later.
   */
  readonly rangesOverlap?: boolean;
}

export interface AssignedPool {
  readonly id: string;
  /** The subnet in CIDR notation, with the host bits cleared. */
  readonly subnet: string;
}

interface Claim {
  readonly pool: Pool;
  readonly range: Prefix;
  readonly rangeKey: string;
}

/**
 * One address space of the default IPAM driver, for the swarm or for a node. It keeps subnets from overlapping,
 * allocates their addresses, and throws NetworkError with libnetwork's messages.
 */
export class Ipam {
  #options: IpamOptions;
  #defaults: DefaultPools;
  /** The IPv6 default pools, created on first use. */
  #defaults6: DefaultPools | undefined;
  readonly #assigned: Readonly<Record<4 | 6, PrefixList>> = { 4: new PrefixList(), 6: new PrefixList() };
  readonly #reserved: readonly Prefix[];
  readonly #pools = new Map<string, Pool>();
  readonly #claims = new Map<string, Claim>();

  constructor(options: IpamOptions) {
    this.#options = options;
    this.#defaults = new DefaultPools(options.defaults, options.profile.subnetChoice);
    this.#reserved = (options.reserved ?? []).flatMap((text) => parsePrefix(text) ?? []);
  }

  useDefaults(defaults: readonly DefaultPool[]): void {
    if (defaults === this.#options.defaults) return;
    this.#options = { ...this.#options, defaults };
    this.#defaults = new DefaultPools(defaults, this.#options.profile.subnetChoice);
  }

  /**
   * Claims `subnet`, or the next default subnet (ALLOC-13). With `range`, addresses come from that range, and networks
   * with different ranges may share a subnet. Throws on an overlap (ALLOC-15), if no default subnet is left (ALLOC-14),
   * or for an invalid CIDR.
   */
  requestPool(
    request: { readonly subnet?: string; readonly range?: string; readonly ipv6?: boolean } = {},
  ): AssignedPool {
    const bySize = this.#options.profile.choosesSubnetsBySize && isAnySubnet(request.subnet ?? '');
    const size = bySize ? request.subnet?.split('/')[1] : undefined;
    const prefix =
      request.subnet && !size ? parsePrefix(request.subnet) : this.#nextDefault(request.ipv6 ? 6 : 4, size);
    if (!prefix) throw new NetworkError('invalid', `invalid CIDR address: ${request.subnet}`);
    if (prefix.family === 6 && this.#options.withoutIPv6) throw new NetworkError('invalid', 'invalid Prefix');
    const range = request.range ? parsePrefix(request.range) : prefix;
    if (!range) throw new NetworkError('invalid', `invalid CIDR address: ${request.range}`);
    if (!covers(prefix, range)) throw new NetworkError('invalid', 'invalid subpool: not in its pool');
    const subnet = formatPrefix(prefix);
    const rangeKey = request.range ? formatPrefix(range) : '';
    const id = `${subnet} ${rangeKey}`;
    const pool = this.#poolFor(prefix, subnet, rangeKey);
    pool.ranges.add(rangeKey);
    this.#claims.set(id, { pool, range, rangeKey });
    return { id, subnet };
  }

  /** Releases a subnet with all its addresses. Does nothing if it isn't claimed. */
  releasePool(id: string): void {
    const claim = this.#claims.get(id);
    if (!claim) return;
    this.#claims.delete(id);
    claim.pool.ranges.delete(claim.rangeKey);
    if (claim.pool.ranges.size > 0) return;
    const { prefix } = claim.pool;
    this.#assigned[prefix.family].remove(prefix);
    this.#pools.delete(formatPrefix(prefix));
  }

  /**
   * Allocates an address and returns it as CIDR. It is `wanted` if given, with or without prefix length (ALLOC-25).
   * Otherwise it is the lowest free address or, with `serial`, the next after the last allocated (ALLOC-22). Throws
   * `exhausted` if none is left, `invalid` if `wanted` is outside the pool, and `forbidden` if `wanted` is in use.
   */
  requestAddress(poolID: string, wanted?: string, options: { readonly serial?: boolean } = {}): string {
    const claim = this.#claims.get(poolID);
    if (!claim) throw new NetworkError('not found', `cannot find address pool for poolID:${poolID.trim()}`);
    const text = wanted && stripPrefixLength(wanted);
    const address = text ? parseAddress(text) : undefined;
    if (text && !address) throw new NetworkError('invalid', `invalid address ${wanted}`);
    return [claim.pool.take(claim.range, address, options.serial ?? false), claim.pool.prefix.length].join('/');
  }

  /** Returns a pool's usage, keyed by its subnet. Empty for an unclaimed pool. */
  usage(poolID: string): Readonly<Record<string, SubnetStatus>> {
    const claim = this.#claims.get(poolID);
    return claim ? { [formatPrefix(claim.pool.prefix)]: claim.pool.usage(claim.range) } : {};
  }

  /** Releases an address, with or without prefix length. Does nothing if it isn't allocated. */
  releaseAddress(poolID: string, address: string): void {
    const parsed = parseAddress(stripPrefixLength(address));
    if (parsed) this.#claims.get(poolID)?.pool.release(parsed);
  }

  #poolFor(prefix: Prefix, subnet: string, rangeKey: string): Pool {
    const { profile, rangesOverlap } = this.#options;
    const mayOverlap = rangesOverlap && rangeKey !== '';
    const existing = this.#pools.get(subnet);
    if (existing) {
      // Claiming the whole subnet or the same range twice is an overlap.
      if (rangeKey === '' || (existing.ranges.has('') && !mayOverlap) || existing.ranges.has(rangeKey))
        throw overlapError(profile);
      return existing;
    }
    const isFree = !this.#assigned[prefix.family].overlapping(prefix);
    if (!isFree && !mayOverlap) throw overlapError(profile);
    const pool = new Pool(prefix, !profile.usesSmallSubnets);
    this.#pools.set(subnet, pool);
    if (isFree) this.#assigned[prefix.family].add(prefix);
    return pool;
  }

  #defaultsOf(family: 4 | 6): DefaultPools {
    if (family === 4) return this.#defaults;
    const { defaults6 = [], profile } = this.#options;
    this.#defaults6 ??= new DefaultPools(defaults6, profile.subnetChoice);
    return this.#defaults6;
  }

  /** Returns the next default subnet of a family, or the first free subnet of `size`. */
  #nextDefault(family: 4 | 6, size?: string): Prefix {
    const { defaults, profile } = this.#options;
    const fitting = size ? defaults.filter(({ base }) => Number(base.split('/')[1]) <= Number(size)) : [];
    const pools = size
      ? new DefaultPools(
          fitting.map(({ base }) => ({ base, size: Number(size) })),
          profile.subnetChoice,
        )
      : this.#defaultsOf(family);
    const prefix = pools.next(
      (candidate) =>
        this.#assigned[candidate.family].overlapping(candidate) ??
        this.#reserved.find(
          (reserved) =>
            reserved.family === candidate.family &&
            reserved.first <= candidate.last &&
            candidate.first <= reserved.last,
        ),
    );
    if (!prefix) throw new NetworkError('exhausted', this.#options.profile.poolsExhausted);
    return prefix;
  }
}

export function cidrsOverlap(cidr: string, other: string): boolean {
  const [a, b] = [parsePrefix(cidr), parsePrefix(other)];
  return a !== undefined && b !== undefined && a.family === b.family && a.first <= b.last && b.first <= a.last;
}

/** Builds the error for a subnet that is fully or partly in use (ALLOC-15). */
export function overlapError({ checksNetworks }: Pick<Profile, 'checksNetworks'>): NetworkError {
  const words = 'Pool overlaps with other one on this address space';
  return new NetworkError('forbidden', checksNetworks ? `invalid pool request: ${words}` : words);
}
