import { bytesOf, contentOf } from '../../../../formats/octets';
import { normalizePath } from '../../files/file-system';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { readFileOrStdin } from '../given';

const units: Readonly<Record<string, number>> = {
  '': 1,
  k: 1_024,
  K: 1_024,
  M: 1_024 ** 2,
  m: 1_024 ** 2,
  G: 1_024 ** 3,
};

/** Returns the suffix of the nth output file: `aa`, `ab` and so on, or `00`, `01` with `digits`. */
function suffix(index: number, length: number, digits: boolean): string {
  if (digits) return String(index).padStart(length, '0');
  let [text, rest] = ['', index];
  for (let at = 0; at < length; at++, rest = Math.floor(rest / 26)) text = String.fromCharCode(97 + (rest % 26)) + text;
  return text;
}

/** `split [-l LINES | -b BYTES] [-d] [-a LENGTH] [FILE [PREFIX]]` splits a file into pieces. */
export const split: Program = function* (process) {
  const words = process.argv.slice(1).map((word) => word.replace(/^-(?=\d+$)/, '-l'));
  const options = readOptions(words, {
    flags: 'd',
    values: 'lbaS',
    long: { lines: 'l', bytes: 'b', 'numeric-suffixes': 'd', 'suffix-length': 'a', 'additional-suffix': 'S' },
  });
  if (options.wrong !== undefined) return usage(process, 'split [OPTIONS] [INPUT [PREFIX]]', options.wrong);
  const [file, prefix = 'x'] = options.operands;
  const text = yield* readFileOrStdin(process, file);
  if (text === undefined) return 1;
  const pieces: string[] = [];
  const [, number, unit = ''] = /^(\d+)([kKmMG]?)$/.exec(options.value('b') ?? '') ?? [];
  if (number !== undefined) {
    const [bytes, size] = [bytesOf(text), Math.max(1, Number(number) * units[unit]!)];
    for (let at = 0; at < bytes.length; at += size) pieces.push(contentOf(bytes.subarray(at, at + size)));
  } else {
    const [lines, size] = [text.split(/(?<=\n)/), Math.max(1, Number(options.value('l') ?? 1_000))];
    for (let at = 0; at < lines.length && text !== ''; at += size) pieces.push(lines.slice(at, at + size).join(''));
  }
  for (const [index, piece] of pieces.entries()) {
    const name = prefix + suffix(index, Number(options.value('a') ?? 2), options.has('d')) + (options.value('S') ?? '');
    process.fs.write(normalizePath(name, process.cwd), piece);
  }
  return 0;
};
