import type { NetworkCreateRequest } from '../../api';
import { listFaults } from '../../api/errors';
import type { Prefix } from '../../network/ipam/prefix';
import { formatPrefix, holds, overlaps, parseAddress, parsePrefix } from '../../network/ipam/prefix';
import { EngineError } from '../http';

const named = (family: 4 | 6) => `an IPv${family} block`;

/** Returns the CIDR with its host bits cleared, or undefined if none are set. */
function masked(text: string, prefix: Prefix): string | undefined {
  const own = parseAddress(text.slice(0, text.indexOf('/')))!;
  return own.value === prefix.first ? undefined : formatPrefix(prefix);
}

function rangeFaults(range: string | undefined, subnet: Prefix): string[] {
  if (!range) return [];
  const prefix = parsePrefix(range);
  if (!prefix) return ['invalid CIDR block notation'];
  if (prefix.family !== subnet.family) return [`parent subnet is ${named(subnet.family)}`];
  const faults: string[] = [];
  const parent = formatPrefix(subnet);
  if (prefix.length < subnet.length) faults.push(`CIDR block is bigger than its parent subnet ${parent}`);
  const right = masked(range, prefix);
  if (right) faults.push(`it should be ${right}`);
  if (!overlaps(subnet, prefix)) faults.push(`parent subnet ${parent} doesn't contain ip-range`);
  return faults;
}

function addressFault(text: string | undefined, subnet: Prefix): string | undefined {
  if (!text) return undefined;
  const address = parseAddress(text);
  if (!address) return 'invalid address';
  if (address.family !== subnet.family) return `parent subnet is ${named(subnet.family)}`;
  return holds(subnet, address) ? undefined : `parent subnet ${formatPrefix(subnet)} doesn't contain this address`;
}

/** Validates a network's subnets, and throws one error that lists all problems (API-37). */
export function checkSubnets({ IPAM, EnableIPv6 = false }: NetworkCreateRequest): void {
  const faults: string[] = [];
  for (const { Subnet = '', IPRange, Gateway, AuxiliaryAddresses } of IPAM?.Config ?? []) {
    const subnet = parsePrefix(Subnet);
    if (!subnet) {
      faults.push(`invalid subnet ${Subnet}: invalid CIDR block notation`);
      continue;
    }
    if (subnet.family === 6 && !EnableIPv6) continue;
    const right = masked(Subnet, subnet);
    if (right) faults.push(`invalid subnet ${Subnet}: it should be ${right}`);
    for (const fault of rangeFaults(IPRange, subnet)) faults.push(`invalid ip-range ${IPRange}: ${fault}`);
    const gateway = addressFault(Gateway, subnet);
    if (gateway) faults.push(`invalid gateway ${Gateway}: ${gateway}`);
    for (const [name, address] of Object.entries(AuxiliaryAddresses ?? {})) {
      const fault = addressFault(address, subnet);
      if (fault) faults.push(`invalid auxiliary address ${name}: ${fault}`);
    }
  }
  if (faults.length > 0) throw new EngineError(400, `invalid network config:\n${listFaults(faults)}`);
}
