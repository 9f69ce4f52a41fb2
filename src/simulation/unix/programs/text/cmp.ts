import { bytesOf } from '../../../../formats/octets';
import { derive } from '../../derive';
import { isGnu } from '../../gnu';
import { readOptions, refuse, usage } from '../../options';
import type { Program } from '../../process';
import { readFileOrStdin } from '../given';
import { parseSizeArgument } from '../human';

const countOf = (word: string): number => parseSizeArgument(word) ?? Number(word);

/** `cmp [-ls] [-n COUNT] [-i SKIP[:SKIP]] FILE1 [FILE2 [SKIP1 [SKIP2]]]` compares two files byte by byte. */
export const cmp: Program = function* (process) {
  const long = { verbose: 'l', bytes: 'n', 'ignore-initial': 'i' };
  const options = readOptions(process.argv.slice(1), { flags: 'bls', values: 'in', long });
  const [first, second = '-', ...skips] = options.operands;
  if (first === undefined || options.wrong !== undefined)
    return usage(process, 'cmp [-ls] [-n NUM] FILE1 [FILE2]', options.wrong) && (isGnu(process) ? 2 : 1);
  const [skip = '0', otherSkip = skips.length > 0 ? '0' : skip] = options.value('i')?.split(':') ?? skips;
  const sizes = [skip, otherSkip, ...(options.values.get('n')?.slice(-1) ?? [])];
  const odd = sizes.find((word) => Number.isNaN(countOf(word)));
  if (odd !== undefined) return refuse(process, `the size '${odd}'`);
  const reader = options.has('s') ? derive(process, { stderr: () => {} }) : process;
  const [one, other] = [yield* readFileOrStdin(reader, first), yield* readFileOrStdin(reader, second)];
  if (one === undefined || other === undefined) return 2;
  if (one === other && skip === otherSkip) return 0;
  const [from, otherFrom, most] = sizes.map(countOf);
  const [a, b] = [bytesOf(one).subarray(from).subarray(0, most), bytesOf(other).subarray(otherFrom).subarray(0, most)];
  const size = Math.min(a.length, b.length);
  const octal = (byte: number) => byte.toString(8).padStart(3);
  let [line, list] = [1, ''];
  for (let at = 0; at < size; at++) {
    if (a[at] === b[at]) line += a[at] === 10 ? 1 : 0;
    else if (options.has('s')) return 1;
    else if (options.has('l'))
      list += `${String(at + 1).padStart(isGnu(process) ? String(size).length : 0)} ${octal(a[at]!)} ${octal(b[at]!)}\n`;
    else {
      process.stdout(`${first} ${second} differ: ${isGnu(process) ? 'byte' : 'char'} ${at + 1}, line ${line}\n`);
      return 1;
    }
  }
  if (list !== '') process.stdout(list);
  if (a.length === b.length) return list === '' ? 0 : 1;
  const lines = options.has('l') ? '' : a[size - 1] === 10 ? `, line ${line - 1}` : `, in line ${line}`;
  const place = !isGnu(process) ? '' : size === 0 ? ' which is empty' : ` after byte ${size}${lines}`;
  if (!options.has('s')) process.stderr(`cmp: EOF on ${a.length === size ? first : second}${place}\n`);
  return 1;
};
