// Parses addresses as Go's `net` does. ipaddr.js alone would also take `10.1`, `0x7f.0.0.1` and `fe80::1%eth0`.
import ipaddr from 'ipaddr.js';
import { addressParseError } from './go-addresses';

export type IpAddress = ipaddr.IPv4 | ipaddr.IPv6;

/** Any address of a subnet, and the length of its prefix. */
export type Subnet = [IpAddress, number];

export function parseIp(text: string): IpAddress | undefined {
  if (!text.includes(':')) return ipaddr.IPv4.isValidFourPartDecimal(text) ? ipaddr.IPv4.parse(text) : undefined;

  return text.includes('%') || addressParseError(text) ? undefined : ipaddr.IPv6.parse(text);
}

/** Returns an address as Go's `netip` prints it, with its zone, or undefined if the text isn't an address. */
export function canonicalIp(text: string): string | undefined {
  if (addressParseError(text)) return undefined;
  if (!text.includes(':')) return text;

  const [host = '', ...zone] = text.split('%');
  // ipaddr.js would read `::1.2.3.4` as `::ffff:1.2.3.4`.
  const address = ipaddr.IPv6.parse(host.replace(/^::(?=\d+\.)/, '0::'));
  const short = address.isIPv4MappedAddress() ? `::ffff:${address.toIPv4Address()}` : address.toRFC5952String();
  return [short, ...zone].join('%');
}

const cidr = /^(.+)\/(\d{1,3})$/;

export function parseSubnet(text: string): Subnet | undefined {
  const [, host = '', bits] = cidr.exec(text) ?? [];
  const address = parseIp(host);
  return address && Number(bits) <= (address.kind() === 'ipv4' ? 32 : 128) ? [address, Number(bits)] : undefined;
}

export const isInSubnet = (address: IpAddress, subnet: Subnet): boolean =>
  address.kind() === subnet[0].kind() && address.match(subnet);
