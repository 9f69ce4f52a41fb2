import { bytesToHex, concatBytes } from '@noble/hashes/utils.js';
import { fromBER, Integer, ObjectIdentifier } from 'asn1js';
import { attempt } from '../../../api/errors';
import { toBase64 } from '../../../simulation/runtime/base64';
import { pemBlocks, pemText } from '../../../simulation/swarm/ca/pem';

/**
 * A DER-encoded value: tag, length and content. Values are kept as bytes, so that signatures cover exactly what was
 * read.
 */
export type Der = Uint8Array;

export const tags = { boolean: 1, integer: 2, printable: 0x13, ascii: 0x16, utf8: 0x0c, wide: 0x1e, sequence: 0x30 };

export const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
export const decoded = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
export const isSameBytes = (one: Uint8Array, other: Uint8Array): boolean => bytesToHex(one) === bytesToHex(other);
/** Formats bytes as uppercase hexadecimal pairs, such as `0A:1B`, separated by `mark`. */
export const hexPairs = (bytes: Uint8Array, mark = ':'): string =>
  bytesToHex(bytes)
    .toUpperCase()
    .replace(/..(?=.)/g, `$&${mark}`);

/** Encodes a DER value with the given tag, skipping undefined parts. */
export function der(tag: number, ...inner: readonly (Uint8Array | undefined)[]): Der {
  const content = concatBytes(...inner.filter((one) => one !== undefined));
  const size: number[] = [];
  for (let rest = content.length; rest > 0; rest >>= 8) size.unshift(rest & 0xff);
  const length = content.length < 0x80 ? [content.length] : [0x80 + size.length, ...size];
  return concatBytes(Uint8Array.of(tag, ...length), content);
}

export const sequence = (...inner: readonly (Der | undefined)[]): Der => der(tags.sequence, ...inner);
export const set = (...inner: readonly Der[]): Der =>
  der(0x31, ...inner.toSorted((one, other) => (bytesToHex(one) < bytesToHex(other) ? -1 : 1)));
/** Encodes a context-specific tag such as `[0]`, with which certificates mark optional fields. */
export const contextTag = (number: number, ...inner: readonly Der[]): Der => der(0xa0 + number, ...inner);
export const octets = (bytes: Uint8Array): Der => der(4, bytes);
export const bits = (bytes: Uint8Array, unused = 0): Der => der(3, Uint8Array.of(unused), bytes);
export const oid = (value: string): Der => new Uint8Array(new ObjectIdentifier({ value }).toBER());
export const integer = (value: bigint | number): Der => new Uint8Array(Integer.fromBigInt(value).toBER());
export const derNull = der(5);
export const derTrue = der(tags.boolean, Uint8Array.of(0xff));

/** Returns the start and end offsets of the first DER value's content. Throws if the bytes are truncated or invalid. */
function span(bytes: Uint8Array | undefined): readonly [start: number, end: number] {
  const first = bytes?.[1] ?? 0x80;
  const start = 2 + (first < 0x80 ? 0 : first - 0x80);
  const end =
    start + (first < 0x80 ? first : (bytes?.subarray(2, start).reduce((sum, one) => sum * 256 + one, 0) ?? 0));
  if (!bytes || first === 0x80 || end > bytes.length) throw new Error("the file isn't valid DER");
  return [start, end];
}

export function derContent(value: Der | undefined): Uint8Array {
  const [start, end] = span(value);
  return value!.subarray(start, end);
}

export const bitsOf = (value: Der | undefined): Uint8Array => derContent(value).subarray(1);
export const bytesToBigInt = (bytes: Uint8Array): bigint => BigInt(`0x0${bytesToHex(bytes)}`);
export const numberOf = (value: Der | undefined): number => Number(bytesToBigInt(derContent(value)));
export const oidOf = (value: Der | undefined): string =>
  (fromBER(der(6, derContent(value))).result as ObjectIdentifier).valueBlock.toString();

/** Returns the children of a DER value. `places` is a path of child indexes to descend first. */
export function derChildren(value: Der | undefined, ...places: readonly number[]): Der[] {
  const found: Der[] = [];
  for (let rest = derContent(value); rest.length > 0; rest = rest.subarray(found.at(-1)!.length))
    found.push(rest.subarray(0, span(rest)[1]));
  return places.length > 0 ? derChildren(found[places[0]!], ...places.slice(1)) : found;
}

export const toPem = (label: string, bytes: Uint8Array): string => pemText({ label, body: toBase64(bytes) });

/** Returns a file's PEM blocks whose label matches. A DER file counts as a single block. */
export function pemOrDerBlocks(file: Uint8Array, label: RegExp): Der[] {
  if (file[0] === tags.sequence && attempt(() => span(file)[1]) === file.length) return [file];
  return pemBlocks(decoded(file)).flatMap((block) => (label.test(block.label) ? [block.bytes] : []));
}
