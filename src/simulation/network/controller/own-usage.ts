import type { EndpointResource, Profile, SubnetStatus } from '../../../api';
import { stripPrefixLength } from '../address';
import { Ipam } from '../ipam/ipam';
import { containsAddress, parseAddress, parsePrefix } from '../ipam/prefix';
import type { LocalNetwork } from '../libnetwork';

/**
 * Returns an overlay's subnet usage as one node reports it. Managers allocate the addresses, so a node counts only the
 * gateway and its own endpoints (API-36).
 */
export function nodeSubnetUsage(
  { subnets }: LocalNetwork,
  endpoints: Iterable<EndpointResource>,
  profile: Profile,
): Readonly<Record<string, SubnetStatus>> {
  const ipam = new Ipam({ defaults: [], profile });
  const used = [...endpoints].flatMap(({ IPv4Address, IPv6Address }) => [IPv4Address, IPv6Address]);
  const usages = subnets.map(({ subnet, range, gateway }) => {
    const pool = ipam.requestPool({ subnet, range });
    const prefix = parsePrefix(pool.subnet)!;
    for (const address of new Set([gateway, ...used].map(stripPrefixLength)))
      if (containsAddress(prefix, parseAddress(address))) ipam.requestAddress(pool.id, address);
    return ipam.usage(pool.id);
  });
  return Object.assign({}, ...usages);
}
