import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { streamInputBytes } from '../given';

const escapes: Readonly<Record<number, string>> = {
  0: '\\0',
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
};

/** GNU od's column widths, by output type, for numbers of 1, 2, 4 and 8 bytes. */
const widths: Readonly<Record<string, readonly number[]>> = {
  x: [2, 4, 8, 16],
  o: [3, 6, 11, 22],
  u: [3, 5, 10, 20],
  d: [4, 6, 11, 20],
};

function cell(bytes: Uint8Array, type: string): string {
  const [byte = 0] = bytes;
  if (type === 'c')
    return (
      escapes[byte] ?? (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0'))
    ).padStart(3);
  const size = bytes.length;
  const unsigned = bytes.reduceRight((sum, one) => (sum << 8n) | BigInt(one), 0n);
  const width = widths[type]![Math.log2(size)]!;
  if (type === 'd') return String(BigInt.asIntN(size * 8, unsigned)).padStart(width);
  if (type === 'u') return String(unsigned).padStart(width);
  return unsigned.toString(type === 'x' ? 16 : 8).padStart(width, '0');
}

/**
 * `od [-cbxdov] [-A RADIX] [-t TYPE] [-N BYTES] [-j BYTES] [-w BYTES] [FILE]` prints bytes in octal or another format.
 */
export const od: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'cbxdovsi',
    values: 'AtNjw',
    long: { 'address-radix': 'A', format: 't', 'read-bytes': 'N' },
  });
  if (options.wrong !== undefined)
    return usage(process, 'od [-abcdfhilovxs] [-t TYPE] [-A RADIX] [-N SIZE] [FILE]...', options.wrong);
  const short = { c: 'c', b: 'o1', x: 'x2', o: 'o2', d: 'u2', s: 'd2', i: 'd4' };
  const chosen = Object.entries(short).find(([flag]) => options.has(flag))?.[1];
  const [, type = 'o', size] = /^([acdoux])(\d?)/.exec(options.value('t') ?? chosen ?? 'o2') ?? [];
  const wide = type === 'c' || type === 'a' ? 1 : Number(size || 4);
  const start = Number(options.value('j') ?? 0);
  const radix = options.value('A') ?? 'o';
  const address = (at: number): string =>
    radix === 'n'
      ? ''
      : (start + at).toString(radix === 'x' ? 16 : radix === 'd' ? 10 : 8).padStart(radix === 'x' ? 6 : 7, '0');
  const perLine = Number(options.value('w') ?? 16);
  let before = '';
  let starred = false;
  const span = { skip: start, most: Number(options.value('N') ?? Number.POSITIVE_INFINITY), unit: perLine };
  const length = yield* streamInputBytes(process, options.operands, span, (bytes, done) => {
    for (let at = 0; at < bytes.length; at += perLine) {
      const line = bytes.subarray(at, at + perLine);
      let cells = '';
      for (let index = 0; index < line.length; index += wide)
        cells += ` ${cell(line.subarray(index, index + wide), type === 'a' ? 'c' : type)}`;
      // Repeated lines are collapsed into a `*`.
      if (cells === before && !options.has('v')) {
        if (!starred) process.stdout('*\n');
        starred = true;
        continue;
      }
      [before, starred] = [cells, false];
      process.stdout(`${address(done + at)}${cells}\n`);
    }
  });
  if (length === undefined) return 1;
  if (radix !== 'n') process.stdout(`${address(length)}\n`);
  return 0;
};
