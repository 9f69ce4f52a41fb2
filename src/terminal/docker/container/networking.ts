import { goQuote } from '../../../formats/template/literals';
import type { FlagValues } from '../flags/flag-values';
import type { NetworkOption } from '../flags/network';

const isOwn = (name: string) => !/^(default|bridge|host|none|container:.*)$/.test(name);
const macAddress = /^([\da-f]{2}([:-][\da-f]{2}){5}|[\da-f]{4}(\.[\da-f]{4}){2})$/i;

/**
 * The older flags that apply to the first network, each with its field in `--network` and its name in error messages.
 */
const doubles = [
  ['network-alias', 'aliases', 'per-network alias'],
  ['ip', 'ipv4', 'per-network IPv4 address'],
  ['ip6', 'ipv6', 'per-network IPv6 address'],
  ['mac-address', 'mac', 'per-network MAC address'],
  ['link-local-ip', 'linkLocal', 'per-network link-local IP addresses'],
] as const;

/**
 * Returns a new container's network mode and its endpoint settings for each network. Throws with Docker's error
 * message.
 */
export function networking(flags: FlagValues) {
  const given = [...flags.all<NetworkOption>('network'), ...flags.all<NetworkOption>('net')];
  const networks: readonly NetworkOption[] = given.length > 0 ? given : [{ target: 'default' }];
  const mode = networks[0]!.target;
  const endpoints: Record<string, object> = {};
  for (const [place, network] of networks.entries()) {
    const settings = endpoint(place === 0 ? withOldFlags(network, flags) : network, place === 0 ? flags : undefined);
    if (endpoints[network.target]) throw new Error(`network ${goQuote(network.target)} is specified multiple times`);
    // A single network without settings needs no endpoint entry: the engine adds it.
    const plain = Object.keys(settings).length === 0;
    if (given.length !== 1 || !plain) endpoints[network.target] = settings;
  }
  if (given.some(({ target }) => isOwn(target)) && given.some(({ target }) => !isOwn(target))) {
    const why = 'cannot attach both user-defined and non-user-defined network-modes';
    throw new Error(`conflicting options: ${why}`);
  }
  return { mode, endpoints, macAddress: (endpoints[mode] as { MacAddress?: string } | undefined)?.MacAddress };
}

function withOldFlags(network: NetworkOption, flags: FlagValues): NetworkOption {
  for (const [flag, field, name] of doubles) {
    const there = network[field];
    if (flags.changed(flag) && there !== undefined && there.length > 0) {
      throw new Error(`conflicting options: cannot specify both --${flag} and ${name}`);
    }
  }
  const aliases = [...flags.all('network-alias'), ...flags.all('net-alias')];
  return {
    ...network,
    ...(aliases.length > 0 && { aliases }),
    ...(flags.text('ip') !== '' && { ipv4: flags.text('ip') }),
    ...(flags.text('ip6') !== '' && { ipv6: flags.text('ip6') }),
    ...(flags.text('mac-address') !== '' && { mac: flags.text('mac-address') }),
    ...(flags.changed('link-local-ip') && { linkLocal: flags.all('link-local-ip') }),
  };
}

function endpoint(network: NetworkOption, flags: FlagValues | undefined): object {
  const { target, aliases = [], linkLocal = [], ipv4 = '', ipv6 = '', mac, driverOptions, gatewayPriority } = network;
  if (target.trim() === '') throw new Error('no name set for network');
  if (!isOwn(target) && aliases.length > 0) {
    throw new Error('network-scoped aliases are only supported for user-defined networks');
  }
  if (mac && !macAddress.test(mac)) throw new Error(`${mac} is not a valid mac address`);
  const links = isOwn(target) ? (flags?.all('link') ?? []) : [];
  return {
    ...(aliases.length > 0 && { Aliases: aliases }),
    ...(links.length > 0 && { Links: links }),
    ...(driverOptions && { DriverOpts: driverOptions }),
    ...((ipv4 !== '' || ipv6 !== '' || linkLocal.length > 0) && {
      IPAMConfig: {
        ...(ipv4 !== '' && { IPv4Address: ipv4 }),
        ...(ipv6 !== '' && { IPv6Address: ipv6 }),
        ...(linkLocal.length > 0 && { LinkLocalIPs: linkLocal }),
      },
    }),
    ...(mac && { MacAddress: mac }),
    ...(gatewayPriority && { GwPriority: gatewayPriority }),
  };
}
