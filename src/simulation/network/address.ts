/** Helpers for IP addresses in text form. IPv6 addresses are recognised by their colons. */

/** Strips the prefix length, if any, from a CIDR address. */
export function stripPrefixLength(cidr: string): string {
  const slash = cidr.indexOf('/');
  return slash < 0 ? cidr : cidr.slice(0, slash);
}

/** Returns the DNS record type for an address. */
export function addressRecordType(address: string): 'A' | 'AAAA' {
  return address.includes(':') ? 'AAAA' : 'A';
}

/** A byte-to-hex lookup table, because every container start formats a MAC address. */
const hexBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Derives a MAC as libnetwork does: `02:42` and the IPv4 bytes. For IPv6 it uses the hex digits of `fallback`. */
export function macOf(address: string, fallback: string): string {
  if (addressRecordType(address) === 'A')
    return address.split('.').reduce((mac, byte) => `${mac}:${hexBytes[Number(byte)]}`, '02:42');
  return `02:42:${fallback.slice(0, 8).match(/../g)!.join(':')}`;
}

const suffix4 = '.in-addr.arpa.';
const suffix6 = '.ip6.arpa.';

/** True if the name ends in a reverse-lookup suffix, in lower case only (DISC-15). */
export function isReverseName(name: string): boolean {
  return name.endsWith(suffix4) || name.endsWith(suffix6);
}

/** Parses a reverse name, with its final dot, into an address. Returns undefined if it is malformed. */
export function addressOfReverse(name: string): string | undefined {
  if (name.endsWith(suffix4)) {
    const bytes = name.slice(0, -suffix4.length).split('.').reverse();
    return bytes.length === 4 ? bytes.join('.') : undefined;
  }
  if (name.endsWith(suffix6)) {
    const nibbles = name.slice(0, -suffix6.length).split('.').reverse();
    if (nibbles.length !== 32 || nibbles.some((nibble) => !/^[0-9a-f]$/.test(nibble))) return undefined;
    return compressIPv6(nibbles.join(''));
  }
  return undefined;
}

/** Formats 32 hex digits as an IPv6 address, with the longest run of zeros compressed. */
function compressIPv6(digits: string): string {
  const groups = (digits.match(/.{4}/g) ?? []).map((group) => group.replace(/^0{1,3}/, ''));
  const text = groups.join(':');
  let longest = '';
  for (const match of text.matchAll(/\b0(?::0)+\b/g)) if (match[0].length > longest.length) longest = match[0];
  return longest === '' ? text : text.replace(longest, ':').replace(/:{3,}/, '::').replace(/^:$/, '::');
}
