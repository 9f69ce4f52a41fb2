import { stripPrefixLength } from '../../../network/address';
import type { Link } from '../../machine';
import type { Process } from '../../process';

/** A network interface of a container. */
export interface Interface {
  readonly name: string;
  readonly index: number;
  /** The IPv4 address in CIDR notation. Empty if there is none. */
  readonly address: string;
  /** The IPv6 address in CIDR notation. Empty if there is none. */
  readonly address6: string;
  /** The service addresses that a load balancer has in addition to its own, in CIDR notation. */
  readonly moreAddresses?: readonly string[] | undefined;
  /**
   * The index of the interface's other end, the bridge that it is attached to, and its `ip -d` line. Absent for a
   * container's own interfaces.
   */
  readonly pair?: { readonly index: number; readonly bridge?: string; readonly details: string } | undefined;
  readonly isDown?: boolean | undefined;
  /** True for a bridge without ports, which has no carrier. */
  readonly isIdle?: boolean | undefined;
  readonly mac: string;
  readonly gateway: string;
  readonly mtu: number;
}

function shown(endpoint: Link & Pick<Interface, 'moreAddresses' | 'pair' | 'isDown' | 'isIdle'>): Interface {
  return {
    name: endpoint.interfaceName,
    index: endpoint.interfaceIndex,
    ...(endpoint.address.includes(':')
      ? { address: '', address6: endpoint.address }
      : { address: endpoint.address, address6: endpoint.address6 ?? '' }),
    moreAddresses: endpoint.moreAddresses,
    pair: endpoint.pair,
    isDown: endpoint.isDown,
    isIdle: endpoint.isIdle,
    mac: endpoint.macAddress,
    gateway: endpoint.gateway,
    mtu: endpoint.mtu,
  };
}

/** Returns a container's network interfaces except loopback, ordered by interface index. */
export function interfacesOf({ sandbox, machine }: Process): readonly Interface[] {
  if (machine?.links) return machine.links.map(shown);
  if (!sandbox) return [];
  const gateway = sandbox.gatewayEndpoint;
  const all = sandbox.endpoints.map(shown);
  if (gateway) all.push(shown(gateway));
  return all
    .filter(({ address, address6, pair }) => address !== '' || address6 !== '' || pair)
    .sort((a, b) => a.index - b.index);
}

/** Returns a subnet's network address, mask and broadcast address. */
export function subnetOf(address: string): {
  readonly network: string;
  readonly bits: number;
  readonly mask: string;
  readonly broadcast: string;
} {
  const [ip = '', bitsText = '32'] = address.split('/');
  const bits = Number(bitsText);
  const value = ip.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  const size = 2 ** (32 - bits);
  const first = Math.floor(value / size) * size;
  const dotted = (number: number) => [24, 16, 8, 0].map((shift) => Math.floor(number / 2 ** shift) % 256).join('.');
  return { network: dotted(first), bits, mask: dotted(2 ** 32 - size), broadcast: dotted(first + size - 1) };
}

/** Returns the IPv4 routes that follow from a process's interfaces: the default route first, then sorted by network. */
export function routesOf(process: Process): readonly {
  readonly network: string;
  readonly bits: number;
  readonly mask: string;
  readonly gateway: string | undefined;
  readonly device: string;
  readonly source: string;
}[] {
  const withAddress = interfacesOf(process).filter(({ address }) => address !== '');
  const own = withAddress.map(({ address, name }) => ({
    ...subnetOf(address),
    gateway: undefined,
    device: name,
    source: stripPrefixLength(address),
  }));
  own.sort((a, b) => (a.network < b.network ? -1 : a.network > b.network ? 1 : 0));
  const way = process.machine?.links?.[0] ?? process.sandbox?.defaultRoute;
  const first = way &&
    !way.address.includes(':') && {
      network: '0.0.0.0',
      bits: 0,
      mask: '0.0.0.0',
      gateway: way.gateway,
      device: way.interfaceName,
      source: stripPrefixLength(way.address),
    };
  return first ? [first, ...own] : own;
}

/** Returns the route that a packet to an address takes. */
export function routeFor(process: Process, address: string): ReturnType<typeof routesOf>[number] | undefined {
  const routes = routesOf(process);
  const own = routes.find(
    ({ bits, network, gateway }) => gateway === undefined && subnetOf(`${address}/${bits}`).network === network,
  );
  return own ?? routes.find(({ gateway }) => gateway !== undefined);
}
