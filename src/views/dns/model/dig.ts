import type { DnsReply } from '../../../api';
import { quoteIfNeeded } from '../../../formats/words';
import type { Micros } from '../../../simulation/runtime';
import { digText } from '../../../simulation/unix/programs/dns/dig-text';
import { reverseName } from '../../../simulation/unix/programs/dns/dns-client';
import { isAddress } from './query-input';

/** Converts an address to its PTR name, like `dig -x`: `10.0.1.2` becomes `2.1.0.10.in-addr.arpa`. */
export function questionName(name: string, type: string): string {
  return type === 'PTR' && isAddress(name) ? reverseName(name) : name;
}

export function digArguments({ name, type }: { readonly name: string; readonly type: string }): string {
  if (questionName(name, type) !== name) return `-x ${quoteIfNeeded(name)}`;
  return (type === 'A' ? [name] : [name, type]).map(quoteIfNeeded).join(' ');
}

/** The panel's queries have no EDNS, so a larger reply has come over TCP. */
const maxUdpBytes = 512;

/** Returns what `dig` prints for a reply that arrived at the time `now`. */
export function showAsDig(question: Parameters<typeof digArguments>[0], reply: DnsReply, now: Micros): string {
  const isRetried = reply.size > maxUdpBytes;
  const args = isRetried ? `+noedns ${digArguments(question)}` : digArguments(question);
  return digText(reply, now, args, isRetried).trim();
}
