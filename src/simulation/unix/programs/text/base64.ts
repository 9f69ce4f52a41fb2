import { contentOf } from '../../../../formats/octets';
import { fromBase64, toBase64 } from '../../../runtime/base64';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { readFileOrStdin, streamInputBytes } from '../given';

/** A binary-to-text encoding, such as Base64. */
interface Code {
  readonly name: string;
  /** The number of bytes in a full group, and the number of characters that encode them. */
  readonly group: readonly [bytes: number, letters: number];
  readonly garbage: RegExp;
  /** Matches the longest prefix of a text that can be decoded. */
  readonly readable: RegExp;
  encode(bytes: Uint8Array): string;
  decode(text: string): Uint8Array;
}

/** Builds `base64` or `base32`, which encode or decode with the options `[-d] [-w COLUMNS] [FILE]`. */
const coder = ({ name, group, garbage, readable, encode, decode }: Code): Program =>
  function* (process) {
    const options = readOptions(process.argv.slice(1), {
      flags: 'dDi',
      values: 'w',
      long: { decode: 'd', wrap: 'w', 'ignore-garbage': 'i' },
    });
    const fail = (why: string) => usage(process, `${name} [-d] [-w COL] [FILE]`, why);
    const [file, extra] = options.operands;
    if (options.wrong !== undefined) return fail(options.wrong);
    if (extra !== undefined) return fail(`extra operand ‘${extra}’`);
    if (options.has('d') || options.has('D')) {
      const text = yield* readFileOrStdin(process, file);
      if (text === undefined) return 1;
      const plain = text.replace(options.has('i') ? garbage : /\s/g, '');
      const good = readable.exec(plain)![0];
      process.stdout(contentOf(decode(good)));
      if (good === plain && plain.length % group[1] === 0) return 0;
      process.stderr(`${name}: invalid input\n`);
      return 1;
    }
    const width = Number(options.value('w') ?? 76);
    if (!(width >= 0)) return fail(`invalid wrap size: ‘${options.value('w')}’`);
    const size = yield* streamInputBytes(process, file, { unit: group[0] * (width || 1) }, (bytes) => {
      const encoded = encode(bytes);
      if (width === 0) return process.stdout(encoded);
      // Writes many lines at once, because each write to a file is expensive.
      let lines = '';
      for (let at = 0; at < encoded.length; at += width) {
        lines += `${encoded.slice(at, at + width)}\n`;
        if (lines.length < 1e6 && at + width < encoded.length) continue;
        process.stdout(lines);
        lines = '';
      }
    });
    return size === undefined ? 1 : 0;
  };

export const base64 = coder({
  name: 'base64',
  group: [3, 4],
  garbage: /[^A-Za-z0-9+/=]/g,
  readable: /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{3}=?|[A-Za-z0-9+/]{2}(?:==)?)?/,
  encode: toBase64,
  decode: fromBase64,
});

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Regroups numbers of `from` bits into numbers of `to` bits. The last one is padded with zeros. */
function regrouped(numbers: Uint8Array, from: number, to: number): Uint8Array {
  return new Uint8Array(Math.ceil((numbers.length * from) / to)).map((_, at) => {
    let value = 0;
    for (let bit = at * to; bit < (at + 1) * to; bit++)
      value = (value << 1) | (((numbers[Math.floor(bit / from)] ?? 0) >> (from - 1 - (bit % from))) & 1);
    return value;
  });
}

export const base32 = coder({
  name: 'base32',
  group: [5, 8],
  garbage: /[^A-Z2-7=]/g,
  readable: /^[A-Z2-7]*={0,6}/,
  encode: (bytes) =>
    contentOf(regrouped(bytes, 8, 5).map((value) => letters.charCodeAt(value))).padEnd(
      Math.ceil(bytes.length / 5) * 8,
      '=',
    ),
  decode(text) {
    const values = Uint8Array.from(text.replaceAll('=', ''), (letter) => letters.indexOf(letter));
    return regrouped(values, 5, 8).subarray(0, Math.floor((values.length * 5) / 8));
  },
});
