import { prefixParseError } from '../../../formats/go-addresses';
import { parseAddress, parsePrefix } from '../../../simulation/network/ipam/prefix';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { splitOnce } from '../flags/lists';

interface Pool {
  readonly Subnet: string;
  IPRange?: string;
  Gateway?: string;
  AuxiliaryAddresses?: Record<string, string>;
}

/**
 * Builds the address pools of `network create`, assigning each range, gateway and auxiliary address to the subnet that
 * contains it.
 */
export function addressPools(flags: FlagValues, isNewer: boolean): readonly Pool[] {
  const [subnets, ranges, gateways] = [flags.all('subnet'), flags.all('ip-range'), flags.all('gateway')];
  if (subnets.length < ranges.length || subnets.length < gateways.length) {
    throw new CliError('every ip-range or gateway must have a corresponding subnet');
  }
  // CLI 29 validates subnets itself, before it contacts the engine.
  const fault = isNewer ? subnets.map(prefixParseError).find((one) => one !== undefined) : undefined;
  if (fault !== undefined) throw new CliError(fault);
  const pools: Pool[] = [];
  for (const Subnet of subnets) {
    if (pools.some((pool) => contains(Subnet, pool.Subnet) || contains(pool.Subnet, Subnet))) {
      throw new CliError('multiple overlapping subnet configuration is not supported');
    }
    pools.push({ Subnet });
  }
  const poolOf = (address: string, what: string) => {
    const pool = pools.find(({ Subnet }) => contains(Subnet, address));
    if (!pool) throw new CliError(`no matching subnet for ${what} ${address}`);
    return pool;
  };
  for (const range of ranges) {
    if (!parsePrefix(range)) throw new CliError(`invalid CIDR address: ${range}`);
    const pool = poolOf(range, 'range');
    if (pool.IPRange) {
      const both = `(${range}, ${pool.IPRange})`;
      throw new CliError(`cannot configure multiple ranges ${both} on the same subnet (${pool.Subnet})`);
    }
    pool.IPRange = range;
  }
  for (const gateway of gateways) {
    const pool = poolOf(gateway, 'gateway');
    if (pool.Gateway) {
      const both = `(${gateway}, ${pool.Gateway})`;
      throw new CliError(`cannot configure multiple gateways ${both} for the same subnet (${pool.Subnet})`);
    }
    pool.Gateway = gateway;
  }
  for (const pair of flags.all('aux-address')) {
    const [name, address = ''] = splitOnce(pair, '=');
    const pool = poolOf(address, 'aux-address');
    pool.AuxiliaryAddresses = { ...pool.AuxiliaryAddresses, [name]: address };
  }
  return pools;
}

/**
 * Returns true if a subnet contains an address, or the first address of a range. Throws if the subnet or range isn't
 * valid CIDR.
 */
function contains(subnet: string, place: string): boolean {
  const prefix = parsePrefix(subnet);
  if (!prefix) throw new CliError(`invalid subnet: invalid CIDR address: ${subnet}`);
  const address = parseAddress(place.split('/')[0]!);
  if (place.includes('/') && !parsePrefix(place)) throw new CliError(`invalid CIDR address: ${place}`);
  return address?.family === prefix.family && address.value >= prefix.first && address.value <= prefix.last;
}
