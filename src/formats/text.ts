import { bytesOf, contentOf } from './octets';

/**
 * Decodes users' files: UTF-8 with or without a byte-order mark, and UTF-16 with one (as Windows PowerShell writes). An
 * invalid byte becomes the lone surrogate U+DC00 + byte, so that each format's parser can report its own error.
 */

const strays = /[\uDC80-\uDCFF]/;

export function decodeTextFile(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder('utf-16le').decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder('utf-16be').decode(bytes);
  return decodeUtf8File(bytes);
}

/** Encodes a text as another file is encoded, with its byte-order mark. */
export function encodeTextLike([first, second, third]: Uint8Array, text: string): Uint8Array {
  const marked = `\ufeff${text}`;
  const isLittleEndian = first === 0xff && second === 0xfe;
  if (!isLittleEndian && !(first === 0xfe && second === 0xff))
    return bytesOf(first === 0xef && second === 0xbb && third === 0xbf ? marked : text);

  const units = new DataView(new ArrayBuffer(marked.length * 2));
  for (let index = 0; index < marked.length; index++)
    units.setUint16(index * 2, marked.charCodeAt(index), isLittleEndian);
  return new Uint8Array(units.buffer);
}

/** Decodes a file as UTF-8 only, dropping a byte-order mark. */
export function decodeUtf8File(bytes: Uint8Array): string {
  const hasMark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  return contentOf(hasMark ? bytes.subarray(3) : bytes);
}

/** Returns the index of the first byte that wasn't valid UTF-8, if any. */
export function invalidByteIndex(text: string): number | undefined {
  // A surrogate pair is a valid character; only a lone surrogate marks an invalid byte.
  const at = strays.exec(text)?.index;
  if (at === undefined) return undefined;
  for (let index = at; index < text.length; index++) if (isStray(text, index)) return index;
  return undefined;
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

function isStray(text: string, index: number): boolean {
  const code = text.charCodeAt(index);
  if (code < 0xdc80 || code > 0xdcff) return false;
  const before = index === 0 ? 0 : text.charCodeAt(index - 1);
  return before < 0xd800 || before > 0xdbff;
}
