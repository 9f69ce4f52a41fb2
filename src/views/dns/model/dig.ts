import { reverseName } from '../../../unix/programs/dns-client';
import { shellQuoted } from '../../../unix/programs/printf';
import { isAddress } from './typed';

/** An address is asked for as a pointer: `10.0.1.2` with type PTR becomes `2.1.0.10.in-addr.arpa` (as `dig -x`). */
export function questionName(name: string, type: string): string {
  return type === 'PTR' && isAddress(name) ? reverseName(name) : name;
}

/** What a person would type after `dig` for the same question. */
export function digArguments({ name, type }: { readonly name: string; readonly type: string }): string {
  if (questionName(name, type) !== name) return `-x ${name}`;
  return (type === 'A' ? [name] : [name, type]).map((word) => shellQuoted(word)).join(' ');
}
