import { cidrsOverlap } from '../../../../network/ipam';
import { isAddress } from '../../dns/dns-client';
import { portNames } from '../port-names';
import type { End, Packet } from './packets';

export type Filter = (packet: Packet) => boolean;

/** An error in a pcap filter expression. */
export class FilterError extends Error {}

const unreadable = (): FilterError => new FilterError("can't parse filter expression: syntax error");

function portOf(word: string): number {
  const port = /^\d+$/.test(word) ? word : Object.entries(portNames).find(([, name]) => name === word)?.[0];
  if (port === undefined) throw new FilterError(`unknown port '${word}'`);
  return Number(port);
}

/** Returns a test for a packet's source or destination, such as `port 80` or `net 10.0.0.0/8`. */
function endTest(kind: string, value: string, addressesOf: (name: string) => readonly string[]): (end: End) => boolean {
  if (kind.startsWith('port')) {
    const [least = 0, most = least] = (kind === 'port' ? [value] : value.split('-')).map(portOf);
    return ({ port = -1 }) => port >= least && port <= most;
  }
  if (kind === 'net') {
    const [start = '', bits = 8 * start.split('.').length] = value.split('/');
    const first = `${start}.0.0.0`.split('.', 4).join('.');
    if (!isAddress(first) || !(Number(bits) <= 32)) throw new FilterError(`unknown network '${value}'`);
    return ({ address }) => cidrsOverlap(`${first}/${bits}`, `${address}/32`);
  }
  const addresses = addressesOf(value);
  if (addresses.length === 0) throw new FilterError(`unknown host '${value}'`);
  return ({ address }) => addresses.includes(address);
}

/**
 * Parses a pcap filter on protocols, hosts, networks and ports. `and` and `or` have equal precedence and group from the
 * left.
 */
export function readFilter(given: string, addressesOf: (name: string) => readonly string[]): Filter {
  const text = given.replace(/\b(?:ip )?proto (?:50|\\?esp)\b/g, 'esp');
  if (/[[<>=]|\b(?:ether|greater|less|proto|vlan|(?:broad|multi)cast)\b/.test(text))
    throw new FilterError(
      'the simulation filters only by tcp, udp, icmp, esp, src, dst, host, net, port and portrange',
    );
  const words = [...(text.match(/&&|\|\||[()!]|[^\s()!&|]+/g) ?? [])];
  const take = (pattern: RegExp) => (pattern.test(words[0] ?? '') ? words.shift() : undefined);
  // A bare value reuses the previous qualifiers, as in `port 80 or 443`.
  let before: readonly (string | undefined)[] = [];
  function single(): Filter {
    if (take(/^(?:not|!)$/)) {
      const inner = single();
      return (packet) => !inner(packet);
    }
    if (take(/^\($/)) {
      const inner = chain();
      if (!take(/^\)$/)) throw unreadable();
      return inner;
    }
    const own = [/^(?:arp|esp|icmp6?|ip6?|tcp|udp)$/, /^(?:src|dst)$/, /^(?:host|net|port|portrange)$/].map(take);
    if (own.some(Boolean)) before = own;
    const [protocol = 'ip', side, kind] = before;
    const isOfProtocol: Filter = (packet) => protocol === 'ip' || protocol === packet.protocol;
    if (own[0] && !side && !kind) return isOfProtocol;
    const value = take(/^(?!(?:and|or)$)\w/);
    if (value === undefined) throw unreadable();
    const fits = endTest(kind ?? 'host', value, addressesOf);
    return (packet) =>
      isOfProtocol(packet) && ((side !== 'dst' && fits(packet.from)) || (side !== 'src' && fits(packet.to)));
  }
  function chain(): Filter {
    let filter = single();
    for (;;) {
      const joint = take(/^(?:and|or|&&|\|\|)$/);
      if (!joint) return filter;
      const [left, right] = [filter, single()];
      filter = /^[a&]/.test(joint) ? (one) => left(one) && right(one) : (one) => left(one) || right(one);
    }
  }
  const filter = words.length === 0 ? () => true : chain();
  if (words.length > 0) throw unreadable();
  return filter;
}
