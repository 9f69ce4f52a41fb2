import { bytesOf, contentOf } from './octets';

/**
 * Decodes users' files: UTF-8 with or without a byte-order mark, and UTF-16 with one (as Windows PowerShell writes). An
 * invalid byte becomes the lone surrogate U+DC00 + byte, so that each format's parser can report its own error.
 */

const strays = /[\uDC80-\uDCFF]/u;

export interface ByteOrderMark {
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be';
  /** In bytes, and 0 for a file without a mark. */
  readonly length: number;
}

export function readByteOrderMark([first, second, third]: Uint8Array): ByteOrderMark {
  if (first === 0xff && second === 0xfe) return { encoding: 'utf-16le', length: 2 };
  if (first === 0xfe && second === 0xff) return { encoding: 'utf-16be', length: 2 };
  return { encoding: 'utf-8', length: first === 0xef && second === 0xbb && third === 0xbf ? 3 : 0 };
}

export function decodeTextFile(bytes: Uint8Array): string {
  const { encoding } = readByteOrderMark(bytes);
  return encoding === 'utf-8' ? decodeUtf8File(bytes) : new TextDecoder(encoding).decode(bytes);
}

/** Encodes a text as another file is encoded, with its byte-order mark. */
export function encodeTextLike(other: Uint8Array, text: string): Uint8Array {
  const { encoding, length } = readByteOrderMark(other);
  const marked = length > 0 ? `\ufeff${text}` : text;
  if (encoding === 'utf-8') return bytesOf(marked);

  const units = new DataView(new ArrayBuffer(marked.length * 2));
  for (let index = 0; index < marked.length; index++)
    units.setUint16(index * 2, marked.charCodeAt(index), encoding === 'utf-16le');
  return new Uint8Array(units.buffer);
}

/** Decodes a file as UTF-8 only, dropping a byte-order mark. */
export function decodeUtf8File(bytes: Uint8Array): string {
  const { encoding, length } = readByteOrderMark(bytes);
  return contentOf(encoding === 'utf-8' ? bytes.subarray(length) : bytes);
}

/** Returns the index of the first byte that wasn't valid UTF-8, if any. */
export function invalidByteIndex(text: string): number | undefined {
  // A surrogate pair is a valid character; only a lone surrogate marks an invalid byte.
  return strays.exec(text)?.index;
}

/**
 * Returns true if text decoded as UTF-8 is really UTF-16: it starts with that byte-order mark, or every other byte is
 * zero.
 */
export const isUtf16 = (text: string): boolean => /^(?:\udcff\udcfe|\udcfe\udcff|[^\0]\0|\0[^\0])/.test(text);

export const utf16WithoutBomError = 'the file is UTF-16 text without a byte-order mark; save it as UTF-8';

/**
 * Decodes a file that only Swarmscope reads, with any line endings. Throws with the position of the first invalid byte.
 */
export function decodeStrictText(bytes: Uint8Array): string {
  const text = decodeTextFile(bytes);
  if (isUtf16(text)) throw new Error(utf16WithoutBomError);
  const at = invalidByteIndex(text);
  if (at === undefined) return text.replace(/\r(?!\n)/g, '\n');
  const before = text.slice(0, at).split(/\r\n?|\n/);
  const octet = (text.charCodeAt(at) & 0xff).toString(16).toUpperCase();
  throw new Error(
    `line ${before.length}, column ${before.at(-1)!.length + 1}: the byte ${octet} isn't UTF-8 text; save the file as UTF-8`,
  );
}
