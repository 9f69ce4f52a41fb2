import type { Der } from './der';
import { decoded, der, derChildren, derContent, hexPairs, oid, oidOf, sequence, set, tags, utf8 } from './der';
import { Failure } from './failure';

/**
 * The attributes of a distinguished name: OID, long name and, where they differ from the default, string type and
 * maximum length.
 */
const known: Readonly<Record<string, readonly [number: string, long: string, tag?: number, most?: number]>> = {
  C: ['2.5.4.6', 'countryName', tags.printable, 2],
  ST: ['2.5.4.8', 'stateOrProvinceName'],
  L: ['2.5.4.7', 'localityName'],
  O: ['2.5.4.10', 'organizationName', tags.utf8, 64],
  OU: ['2.5.4.11', 'organizationalUnitName', tags.utf8, 64],
  CN: ['2.5.4.3', 'commonName', tags.utf8, 64],
  emailAddress: ['1.2.840.113549.1.9.1', 'emailAddress', tags.ascii],
  DC: ['0.9.2342.19200300.100.1.25', 'domainComponent', tags.ascii],
  UID: ['0.9.2342.19200300.100.1.1', 'userId'],
  SN: ['2.5.4.4', 'surname'],
  GN: ['2.5.4.42', 'givenName'],
  serialNumber: ['2.5.4.5', 'serialNumber', tags.printable],
  street: ['2.5.4.9', 'streetAddress'],
  title: ['2.5.4.12', 'title'],
  description: ['2.5.4.13', 'description'],
  postalCode: ['2.5.4.17', 'postalCode'],
  name: ['2.5.4.41', 'name'],
  subjectAltName: ['2.5.29.17', 'X509v3 Subject Alternative Name'],
};

const partOf = (name: string) =>
  Object.entries(known).find(([short, [, long]]) => name === short || name === long)?.[1];
export const isNameAttribute = (name: string): boolean => partOf(name) !== undefined;

/**
 * Encodes one attribute of a distinguished name, such as `CN=localhost`. Without `-utf8`, openssl treats each byte as a
 * character.
 */
export function namePart(name: string, text: string, isUtf8 = true): Der {
  const [number, , tag = tags.utf8, most = 128] = partOf(name)!;
  const value = isUtf8 ? text : String.fromCharCode(...utf8(text));
  if (value.length > most || (most === 2 && value.length < 2))
    throw new Failure(`req: Error adding subject name attribute "/${name}=${text}"`);
  return sequence(oid(number), der(tag, utf8(value)));
}

/** Parses a subject such as `/C=US/O=Docker/CN=localhost`. Calls `warn` for each attribute that it skips. */
export function parseSubject(text: string, isUtf8 = true, warn: (text: string) => void = () => {}): Der {
  if (!text.startsWith('/'))
    throw new Failure(
      `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`,
    );
  const sets: Der[][] = [];
  for (const [, mark, name = '', written] of text.matchAll(/([/+])([^=]+)(?:=((?:\\.|[^/+\\])*))?/gs)) {
    if (written === undefined)
      throw new Failure(`req: Missing '=' after RDN type string '${name}' in subject name string`);
    if (!isNameAttribute(name)) warn(`req warning: Skipping unknown subject name attribute "${name}"\n`);
    else if (written === '') warn(`req warning: No value provided for subject name attribute "${name}", skipped\n`);
    else {
      if (mark === '/' || sets.length === 0) sets.push([]);
      sets.at(-1)!.push(namePart(name, written.replace(/\\(.)/gs, '$1'), isUtf8));
    }
  }
  return sequence(...sets.map((one) => set(...one)));
}

/** Decodes a distinguished name into pairs of short name and value, grouped by RDN. */
export const nameAttributes = (name: Der): (readonly [part: string, text: string])[][] =>
  derChildren(name).map((one) =>
    derChildren(one).map((field) => {
      const [number, value] = derChildren(field);
      const short = Object.keys(known).find((part) => known[part]![0] === oidOf(number));
      return [short ?? oidOf(number), decoded(derContent(value))] as const;
    }),
  );

/** Formats a distinguished name in a `-nameopt` style, by default as `C = US, CN = localhost`. */
export function nameText(name: Der, style = 'oneline'): string {
  const ascii = (text: string) => text.replace(/[^ -~]+/g, (other) => `\\${hexPairs(utf8(other), '\\')}`);
  const joined = (fields: ReturnType<typeof nameAttributes>, space: string, shown: (text: string) => string) =>
    fields.map((one) => one.map(([part, text]) => `${part}${space}=${space}${shown(text)}`).join(`${space}+${space}`));
  const fields = nameAttributes(name);
  const special = /[,+<>;]|^[# ]| $/g;
  const escaped = (text: string) => ascii(text.replace(/["\\]/g, '\\$&'));
  switch (style.toLowerCase()) {
    case 'oneline':
      return joined(fields, ' ', (text) => (text.match(special) ? `"${escaped(text)}"` : escaped(text))).join(', ');
    case 'rfc2253':
      return joined(fields.map((one) => one.reverse()).reverse(), '', (text) =>
        escaped(text).replace(special, '\\$&'),
      ).join(',');
    case 'compat':
      return joined(fields, '', (text) => text)
        .map((one) => `/${one}`)
        .join('');
    default:
      throw new Error(`-nameopt ${style} isn't simulated: oneline, RFC2253 and compat are`);
  }
}
