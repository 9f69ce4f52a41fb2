import type { Content } from './far-bytes';
import { allOf, FarBytes, longestText } from './far-bytes';

const encoder = new TextEncoder();
const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Where bytes that are no text are put, so that they come back as they were: lone surrogates, as Python does it. */
const escapes = 0xdc00;

/** Characters that are put together at a time. */
const piece = 8_192;

/** A file's bytes as the text that the simulated file systems keep. */
export function contentOf(bytes: Uint8Array): string {
  try {
    return strict.decode(bytes);
  } catch {
    return escapedText(bytes);
  }
}

function escapedText(bytes: Uint8Array): string {
  const units = new Uint16Array(piece + 1);
  let text = '';
  let used = 0;
  for (let at = 0; at < bytes.length; ) {
    const length = characterAt(bytes, at);
    if (length === 0) units[used++] = escapes + bytes[at++]!;
    else if (length === 1) units[used++] = bytes[at++]!;
    else {
      let code = bytes[at]! & (0x7f >> length);
      for (let index = 1; index < length; index++) code = (code << 6) | (bytes[at + index]! & 0x3f);
      if (code > 0xffff) {
        units[used++] = 0xd7c0 + (code >> 10);
        units[used++] = 0xdc00 + (code & 0x3ff);
      } else units[used++] = code;
      at += length;
    }
    if (used >= piece) {
      text += String.fromCharCode.apply(null, units.subarray(0, used) as unknown as number[]);
      used = 0;
    }
  }
  return text + String.fromCharCode.apply(null, units.subarray(0, used) as unknown as number[]);
}

/** Bytes of the character that begins here in UTF-8; 0 when none does. */
function characterAt(bytes: Uint8Array, at: number): number {
  const lead = bytes[at]!;
  if (lead < 0x80) return 1;
  const length =
    lead >= 0xf0 && lead < 0xf5 ? 4 : lead >= 0xe0 && lead < 0xf0 ? 3 : lead >= 0xc2 && lead < 0xe0 ? 2 : 0;
  if (length === 0 || at + length > bytes.length) return 0;
  for (let index = at + 1; index < at + length; index++) if ((bytes[index]! & 0xc0) !== 0x80) return 0;
  const second = bytes[at + 1]!;
  const isGood =
    (lead !== 0xe0 || second >= 0xa0) &&
    (lead !== 0xed || second < 0xa0) &&
    (lead !== 0xf0 || second >= 0x90) &&
    (lead !== 0xf4 || second < 0x90);
  return isGood ? length : 0;
}

/** Content that may be either, as text. */
export function asText(content: string | Uint8Array | FarBytes): string {
  return typeof content === 'string' ? content : contentOf(allOf(content));
}

/** Bytes as a file system keeps them: as text unless they are many. */
export function keptOf(bytes: Uint8Array | FarBytes): Content {
  if (bytes.length <= longestText) return contentOf(allOf(bytes));
  return FarBytes.of(bytes);
}

/** The bytes of a file's text, also where text and bytes that are none were put together. */
export function bytesOf(content: string): Uint8Array {
  if (!/[\udc80-\udcff]/.test(content)) return encoder.encode(content);
  // Most of such contents are programs and archives: one byte for each letter, or little more.
  let bytes = new Uint8Array(content.length + 64);
  let used = 0;
  for (let at = 0; at < content.length; at++) {
    if (used + 4 > bytes.length) {
      const longer = new Uint8Array(Math.ceil(bytes.length * 1.5));
      longer.set(bytes);
      bytes = longer;
    }
    const code = content.codePointAt(at)!;
    if (code < 0x80 || (code >= 0xdc80 && code <= 0xdcff)) bytes[used++] = code;
    else {
      if (code > 0xffff) at++;
      used += writeCharacter(code >= 0xd800 && code < 0xe000 ? 0xfffd : code, bytes, used);
    }
  }
  return bytes.slice(0, used);
}

/** Writes a character that takes several bytes, and gives their number. */
function writeCharacter(code: number, bytes: Uint8Array, at: number): number {
  const length = code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
  bytes[at] = (0xf00 >> length) | (code >> (6 * (length - 1)));
  for (let index = 1; index < length; index++) bytes[at + index] = 0x80 | ((code >> (6 * (length - 1 - index))) & 0x3f);
  return length;
}

export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((total, part) => total + part.length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}
