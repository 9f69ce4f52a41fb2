import type { NetworkCreateRequest } from '../../../api';
import { joinErrors } from '../../../api/errors';
import type { Prefix } from '../../network/ipam/prefix';
import { containsAddress, formatPrefix, overlaps, parseAddress, parsePrefix } from '../../network/ipam/prefix';
import { EngineError } from '../http';

const blockName = (family: 4 | 6) => `an IPv${family} block`;

/** Returns the CIDR with its host bits cleared, or undefined if none are set. */
function masked(text: string, prefix: Prefix): string | undefined {
  const own = parseAddress(text.slice(0, text.indexOf('/')))!;
  return own.value === prefix.first ? undefined : formatPrefix(prefix);
}

function rangeErrors(range: string | undefined, subnet: Prefix): string[] {
  if (!range) return [];
  const prefix = parsePrefix(range);
  if (!prefix) return ['invalid CIDR block notation'];
  if (prefix.family !== subnet.family) return [`parent subnet is ${blockName(subnet.family)}`];
  const errors: string[] = [];
  const parent = formatPrefix(subnet);
  if (prefix.length < subnet.length) errors.push(`CIDR block is bigger than its parent subnet ${parent}`);
  const right = masked(range, prefix);
  if (right) errors.push(`it should be ${right}`);
  if (!overlaps(subnet, prefix)) errors.push(`parent subnet ${parent} doesn't contain ip-range`);
  return errors;
}

function addressError(text: string | undefined, subnet: Prefix): string | undefined {
  if (!text) return undefined;
  const address = parseAddress(text);
  if (!address) return 'invalid address';
  if (address.family !== subnet.family) return `parent subnet is ${blockName(subnet.family)}`;
  return containsAddress(subnet, address)
    ? undefined
    : `parent subnet ${formatPrefix(subnet)} doesn't contain this address`;
}

/** Validates a network's subnets, and throws one error that lists all problems (API-37). */
export function checkSubnets({ IPAM, EnableIPv6 = false }: NetworkCreateRequest): void {
  const errors: string[] = [];
  for (const { Subnet = '', IPRange, Gateway, AuxiliaryAddresses } of IPAM?.Config ?? []) {
    const subnet = parsePrefix(Subnet);
    if (!subnet) {
      errors.push(`invalid subnet ${Subnet}: invalid CIDR block notation`);
      continue;
    }
    if (subnet.family === 6 && !EnableIPv6) continue;
    const right = masked(Subnet, subnet);
    if (right) errors.push(`invalid subnet ${Subnet}: it should be ${right}`);
    for (const fault of rangeErrors(IPRange, subnet)) errors.push(`invalid ip-range ${IPRange}: ${fault}`);
    const gateway = addressError(Gateway, subnet);
    if (gateway) errors.push(`invalid gateway ${Gateway}: ${gateway}`);
    for (const [name, address] of Object.entries(AuxiliaryAddresses ?? {})) {
      const fault = addressError(address, subnet);
      if (fault) errors.push(`invalid auxiliary address ${name}: ${fault}`);
    }
  }
  if (errors.length > 0) throw new EngineError(400, `invalid network config:\n${joinErrors(errors)}`);
}
