import { quoteIfNeeded } from '../../../formats/words';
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
