/**
 * Go's error messages for invalid addresses (`net/netip`, `net`) and ports (Docker's `network.Port`). Each function
 * returns undefined for valid text. Newer engines and clients parse all addresses and ports this way.
 */

const quoted = (text: string) => JSON.stringify(text);

function addressError(text: string, why: string, at = ''): string {
  return `ParseAddr(${quoted(text)}): ${why}${at === '' ? '' : ` (at ${quoted(at)})`}`;
}

/** Returns Go's error for an invalid IPv4 address. `part` is the dotted portion of `text`. */
function ipv4ParseError(text: string, part: string): string | undefined {
  let dots = 0;
  let number = '';
  for (let index = 0; index < part.length; index++) {
    const char = part[index]!;
    if (/\d/.test(char)) {
      if (number === '0') return addressError(text, 'IPv4 field has octet with leading zero');
      number += char;
      if (Number(number) > 255) return addressError(text, 'IPv4 field has value >255');
    } else if (char === '.') {
      if (number === '' || index === part.length - 1)
        return addressError(text, 'IPv4 field must have at least one digit', part.slice(index));
      if (dots === 3) return addressError(text, 'IPv4 address too long');
      dots++;
      number = '';
    } else return addressError(text, 'unexpected character', part.slice(index));
  }
  return dots < 3 ? addressError(text, 'IPv4 address too short') : undefined;
}

function ipv6ParseError(text: string): string | undefined {
  const [whole = '', ...zone] = text.split('%');
  if (zone.length > 0 && zone.join('%') === '') return addressError(text, 'zone must be a non-empty string');
  let rest = whole;
  let fields = 0;
  let shortened = false;
  if (rest.startsWith('::')) {
    shortened = true;
    rest = rest.slice(2);
    if (rest === '') return undefined;
  }
  while (fields < 8) {
    const digits = /^[0-9a-fA-F]*/.exec(rest)![0];
    if (digits.length > 4) return addressError(text, 'each group must have 4 or less digits', rest);
    if (digits === '') return addressError(text, 'each colon-separated field must have at least one digit', rest);
    if (rest[digits.length] === '.') {
      if (!shortened && fields !== 6)
        return addressError(text, 'embedded IPv4 address must replace the final 2 fields of the address', rest);
      if (fields > 6)
        return addressError(text, 'too many hex fields to fit an embedded IPv4 at the end of the address', rest);
      const fault = ipv4ParseError(text, rest);
      if (fault) return fault;
      rest = '';
      fields += 2;
      break;
    }
    fields++;
    rest = rest.slice(digits.length);
    if (rest === '') break;
    if (rest[0] !== ':') return addressError(text, 'unexpected character, want colon', rest);
    if (rest.length === 1) return addressError(text, 'colon must be followed by more characters', rest);
    rest = rest.slice(1);
    if (rest[0] !== ':') continue;
    if (shortened) return addressError(text, 'multiple :: in address', rest);
    shortened = true;
    rest = rest.slice(1);
    if (rest === '') break;
  }
  if (rest !== '') return addressError(text, 'trailing garbage after address', rest);
  if (fields < 8) return shortened ? undefined : addressError(text, 'address string too short');
  return shortened ? addressError(text, 'the :: must expand to at least one field of zeros') : undefined;
}

/** Returns Go's error if the text isn't an address such as `10.0.0.1` or `fd00::1`. */
export function addressParseError(text: string): string | undefined {
  const [kind] = /[.:%]/.exec(text) ?? [];
  if (kind === '.') return ipv4ParseError(text, text);
  if (kind === ':') return ipv6ParseError(text);
  return addressError(text, kind === '%' ? 'missing IPv6 address' : 'unable to parse IP');
}

/** Returns Go's error if the text isn't a subnet such as `10.0.0.0/24`. */
export function prefixParseError(text: string): string | undefined {
  const error = (why: string) => `netip.ParsePrefix(${quoted(text)}): ${why}`;
  const slash = text.lastIndexOf('/');
  if (slash < 0) return error("no '/'");
  const [address, bits] = [text.slice(0, slash), text.slice(slash + 1)];
  const fault = addressParseError(address);
  if (fault) return error(fault);
  if (address.includes('%')) return error('IPv6 zones cannot be present in a prefix');
  if (!/^(?:\d|[1-9]\d*)$/.test(bits)) return error(`bad bits after slash: ${quoted(bits)}`);
  return Number(bits) > (address.includes(':') ? 128 : 32) ? error('prefix length out of range') : undefined;
}

/** Returns Go's error if the text isn't a MAC address of 6, 8 or 20 bytes, with colons, hyphens or dots. */
export function macParseError(text: string): string | undefined {
  const bytes = /^(?:[\da-f]{2}([:-])(?:[\da-f]{2}\1)*[\da-f]{2}|[\da-f]{4}(?:\.[\da-f]{4})+)$/i.test(text)
    ? text.replace(/[^\da-f]/gi, '').length / 2
    : 0;
  return [6, 8, 20].includes(bytes) ? undefined : `address ${text}: invalid MAC address`;
}

/** Returns Docker's error if the text isn't a port such as `80/tcp`. */
export function portParseError(text: string): string | undefined {
  if (text === '') return 'invalid port: value is empty';
  const [port = ''] = text.split('/');
  const error = (why: string) => `invalid port '${port}': ${why}`;
  if (port === '') return error('value is empty');
  if (!/^\d+$/.test(port)) return error('invalid syntax');
  return Number(port) > 65_535 ? error('value out of range') : undefined;
}
