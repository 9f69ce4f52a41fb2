import type { EndpointSettings, Profile } from '../../../../api';
import { joinErrors } from '../../../../api/errors';
import { containsAddress, parseAddress, parsePrefix } from '../../../network/ipam/prefix';
import type { LocalNetwork } from '../../../network/libnetwork';

const predefined = new Set(['default', 'bridge', 'host', 'none']);

function isInvalid(text: string, family: 4 | 6 | undefined): boolean {
  const address = parseAddress(text);
  return !address || address.value === 0n || (family !== undefined && address.family !== family);
}

type Rules = Pick<Profile, 'givesAddressesAnywhere'>;

/** Returns the reason why a network can't assign a requested address, or undefined if it can. */
function addressError(
  { subnets }: LocalNetwork,
  address: string | undefined,
  six: boolean,
  { givesAddressesAnywhere }: Rules,
): string | undefined {
  if (!address) return undefined;
  if (givesAddressesAnywhere) {
    const isHeld = subnets.some(({ subnet }) => containsAddress(parsePrefix(subnet)!, parseAddress(address)));
    return isHeld ? undefined : `no configured subnet contains IP address ${address}`;
  }
  const own = subnets.filter((candidate) => !candidate.subnetChosen && candidate.subnet.includes(':') === six);
  if (own.length === 0)
    return 'user specified IP address is supported only when connecting to networks with user configured subnets';
  if (own.some(({ subnet }) => containsAddress(parsePrefix(subnet)!, parseAddress(address)))) return undefined;
  return `no configured subnet or ip-range contain the IP address ${address}`;
}

/** Returns errors for interface sysctls that don't look like `net.ipv4.conf.IFNAME.log_martians=1`. */
function sysctlErrors(settings: string | undefined): string[] {
  if (settings === undefined) return [];
  const isKnown = (text: string) => /^[^.]*\.(?:ipv4|ipv6|mpls)\.[^.]*\.(?:IFNAME|ifname)\./.test(text);
  return settings
    .split(',')
    .filter((text) => !isKnown(text))
    .map(
      (text) =>
        `unrecognised network interface sysctl '${text}'; represent 'net.X.Y.ethN.Z=V' as 'net.X.Y.IFNAME.Z=V', 'X' must be 'ipv4', 'ipv6' or 'mpls'`,
    );
}

/**
 * Validates a container's settings on a network. Returns all errors in one text, or undefined. `network` is undefined
 * if it doesn't exist yet.
 */
export function endpointErrors(
  name: string,
  network: LocalNetwork | undefined,
  { IPAMConfig, Aliases, MacAddress, DriverOpts }: EndpointSettings,
  rules: Rules,
): string | undefined {
  const { IPv4Address: four, IPv6Address: six, LinkLocalIPs = [] } = IPAMConfig ?? {};
  const faults: string[] = [];
  if (predefined.has(name)) {
    const { givesAddressesAnywhere: isNew } = rules;
    if (four || six)
      faults.push(
        isNew
          ? 'user-specified IP address is supported on user-defined networks only'
          : 'user specified IP address is supported on user defined networks only',
      );
    if (Aliases?.length)
      faults.push(
        isNew
          ? 'network-scoped aliases are only supported for user-defined networks'
          : 'network-scoped alias is supported only for containers in user defined networks',
      );
  }
  if (four && isInvalid(four, 4)) faults.push(`invalid IPv4 address: ${four}`);
  if (six && isInvalid(six, 6)) faults.push(`invalid IPv6 address: ${six}`);
  for (const address of LinkLocalIPs ?? [])
    if (isInvalid(address, undefined)) faults.push(`invalid link-local IP address: ${address}`);
  if (network) {
    for (const fault of [addressError(network, four, false, rules), addressError(network, six, true, rules)])
      if (fault) faults.push(fault);
  }
  if (MacAddress && !/^(?:[\da-f]{2}([:-]))(?:[\da-f]{2}\1){4}[\da-f]{2}$/i.test(MacAddress))
    return `invalid MAC address ${MacAddress}`;
  faults.push(...sysctlErrors(DriverOpts?.['com.docker.network.endpoint.sysctls']));
  return faults.length > 0 ? `invalid endpoint settings:\n${joinErrors(faults)}` : undefined;
}

export function networkingErrors(
  networks: Readonly<Record<string, EndpointSettings | null>>,
  find: (name: string) => LocalNetwork | undefined,
  rules: Rules,
): string | undefined {
  const faults = Object.entries(networks).flatMap(([key, settings]) => {
    const name = key === 'default' ? 'bridge' : key;
    const fault = settings ? endpointErrors(name, find(name), settings, rules) : 'EndpointsConfig is nil';
    return fault === undefined ? [] : [`invalid config for network ${name}: ${fault}`];
  });
  return faults.length > 0 ? joinErrors(faults) : undefined;
}
