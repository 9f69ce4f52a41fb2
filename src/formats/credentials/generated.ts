// Finds words that look generated, as passwords and tokens do. They need no name before them.

import { isWordy } from './harmless';
import type { Span } from './span';

/** Matches Docker IDs, short hashes, memory addresses, durations, times and interface names. */
const technical =
  /^(?:[a-z\d]{25}|[\da-f]{1,15}|[\dA-F]{1,15}|0x[\da-fA-F]+|(?:\d+(?:[mnu]?s|[mhd]))+|[\d_-]+T[\d_-]+Z?|veth[\da-f]+)$/;

/** Matches text that marks the following hexadecimal word as a hash or an ID. */
const beforeHash =
  /(?:sha\d*|md5|hash|digest|checksum|commit|revision|migration|changeset|identified by|containers?|sandbox|endpoint|overlay2|moby|layer|id)\W{1,3}$/i;

/** Splits an identifier: `Log4j2Impl` into `Log`, `4`, `j`, `2` and `Impl`. */
const parts = /IPv|[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g;
/** Matches a common short word of identifiers, an abbreviation, a number, or pronounceable letters. */
const meaningful =
  /^(?:IPv|I[dDPnsO]|By|To|O[frn]|D[bB]|https?|xml|sql|ssl|tls|tcp|dns|g?rpc|jdbc|[A-Z]{3,5}|\d{3,}|(?=.*[aeiouy])(?!.*(?:[^aeiouy]{5}|q[^ul]|[jvz][^aeiouy]|[^aeiounb][jzx]))[a-z]{3,})$/;
const isMeaningful = (part: string): boolean => meaningful.test(part) || meaningful.test(part.toLowerCase());

/** Returns true if a word alternates between cases and digits so often that few of its parts are meaningful. */
function looksGenerated(word: string): boolean {
  if (word.length < 8 || new Set(word).size < 5 || technical.test(word) || !/[a-z]/i.test(word)) return false;
  if (/^(?=.*\d)[\da-f-]{16,}$/i.test(word)) return true;
  const found = word.match(parts) ?? [];
  const { length } = found.join('');
  const meant = found.filter(isMeaningful).join('').length / length;
  const numbers = found.filter((part) => /\d/.test(part)).length;
  if (numbers === 0) return found.length >= 5 && length / found.length < 3.2 && meant < 0.7;
  if (numbers >= 4 || (numbers >= 2 && length >= 16 && meant < 0.75)) return true;
  return found.length >= 5 ? meant < 0.65 : meant < (found.length === 4 ? 0.5 : length >= 12 ? 0.3 : 0);
}

/** Returns true for an ordinary word or number. Ignores two leading hex digits, which may be the rest of `%2F`. */
const isPlain = (piece: string): boolean =>
  isWordy(piece.replace(/^[2-7][\dA-F]/, '')) || /^(?:\d+|[A-Z]+\d+|\d+[a-z]{1,2})$/.test(piece);

/** Yields one span per generated word, even if `-`, `_` or `/` split it, as in base64 and UUIDs. */
export function* generatedWords(text: string): Generator<Span> {
  for (const { 0: run, index } of text.matchAll(
    /[A-Za-z\d](?:[\w+/!#$%@^*~-]|&(?!\w{1,40}=)){7,}(?:={1,2}(?![\w=]))?/g,
  )) {
    const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i.exec(run);
    const odd = [...run.matchAll(/[^/_%@-]+/g)].filter(([piece]) => !isPlain(piece));
    const groups: [number, number][] = uuid ? [[uuid.index, uuid.index + 36]] : [];
    for (const { 0: piece, index: start } of odd) {
      const last = groups.at(-1);
      if (uuid && start >= uuid.index && start < uuid.index + 36) continue;
      // A short piece between two random-looking pieces only looks ordinary by chance, so merge all three.
      if (last && start > last[1] && start - last[1] <= 5) last[1] = start + piece.length;
      else groups.push([start, start + piece.length]);
    }
    for (const [start, end] of groups) {
      const word = run.slice(start, end);
      const before = text.slice(Math.max(0, index + start - 16), index + start);
      const isHash = /^[\da-f-]+$/.test(word) && beforeHash.test(before);
      const isID = word.split(/[/_@-]/).every((piece) => /^(?:[a-z\d]{25}|[\da-f]{12})$/.test(piece));
      if (!isHash && !isID && looksGenerated(word)) yield [index + start, index + end];
    }
  }
}
