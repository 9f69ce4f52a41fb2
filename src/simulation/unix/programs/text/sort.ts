import { whyUnread } from '../../files';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readAll } from '../../input';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { randomForShuffle } from '../chance';
import { readFileText } from '../given';
import { writeFile } from './tee';

/** The start or end of a sort key: a field, and a character within it. Character 0 means the end of the field. */
interface Place {
  readonly field: number;
  readonly character: number;
}

interface Key {
  readonly from: Place;
  readonly to: Place | undefined;
  /** The option letters that set this key's ordering. */
  readonly letters: string;
}

const months = 'JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC'.split(' ');
const units = ' KMGTPEZY';

const numberAt = (text: string): number => Number(/^\s*(-?\d*\.?\d+|-?\d+)/.exec(text)?.[1] ?? 0);

/** Parses a size for `sort -h`, so that `1.5K` sorts after `900`. */
function humanNumber(text: string): number {
  const [, number = '0', unit = ''] = /^\s*(-?\d*\.?\d+)\s*([KMGTPEZYk]?)/.exec(text) ?? [];
  return Number(number) * 1_024 ** Math.max(0, units.indexOf(unit.toUpperCase() || ' '));
}

const order = (a: number | string, b: number | string): number => (a < b ? -1 : a > b ? 1 : 0);

/**
 * Returns the sort rank of a non-digit in a version: `~` before the end of the string, and letters before other
 * characters.
 */
const rank = (sign: string | undefined): number =>
  sign === '~' ? -2 : sign === undefined ? -1 : /[a-z]/i.test(sign) ? sign.charCodeAt(0) : 256 + sign.charCodeAt(0);

/**
 * Compares two strings as versions: runs of digits compare as numbers, and a file suffix such as `.tar.gz` only breaks
 * ties.
 */
export function byVersion(a: string, b: string): number {
  const parts = (text: string) => text.match(/\d+|\D/g) ?? [];
  const isNumber = (part: string | undefined): part is string => part !== undefined && /\d/.test(part);
  const compared = (one: string, other: string): number => {
    const [left, right] = [parts(one), parts(other)];
    for (let index = 0; index < Math.max(left.length, right.length); index++) {
      const [first, second] = [left[index], right[index]];
      const found =
        isNumber(first) && isNumber(second)
          ? Number(first) - Number(second)
          : (isNumber(first) ? 0 : rank(first)) - (isNumber(second) ? 0 : rank(second));
      if (found !== 0) return found;
    }
    return 0;
  };
  const ending = /(?:\.[a-z~][a-z\d~]*)+$/i;
  return compared(a.replace(ending, ''), b.replace(ending, '')) || compared(a, b);
}

/** Returns the number or string that a key is sorted by. */
function rankOf(text: string, letters: string): number | string {
  const has = (letter: string) => letters.includes(letter);
  if (has('n')) return numberAt(text);
  if (has('g')) return Number.parseFloat(text) || 0;
  if (has('h')) return humanNumber(text);
  if (has('V')) return text;
  if (has('M')) return months.indexOf(text.trim().slice(0, 3).toUpperCase());
  let plain = has('b') ? text.trimStart() : text;
  if (has('d')) plain = plain.replace(/[^A-Za-z0-9\s]/g, '');
  if (has('i')) plain = plain.replace(/[^ -~]/g, '');
  return has('f') ? plain.toUpperCase() : plain;
}

function readKey(text: string): Key | undefined {
  const match = /^(\d+)(?:\.(\d+))?([bdfghinMRrV]*)(?:,(\d+)(?:\.(\d+))?([bdfghinMRrV]*))?$/.exec(text);
  if (!match || match[1] === '0') return undefined;
  const [, field, character = '1', letters = '', toField, toCharacter = '0', more = ''] = match;
  const to = toField === undefined ? undefined : { field: Number(toField), character: Number(toCharacter) };
  return { from: { field: Number(field), character: Number(character) }, to, letters: letters + more };
}

/** Returns the part of a line that a sort key selects. Without a separator, a field includes its leading blanks. */
function keyText(line: string, { from, to, letters }: Key, separator: string | undefined): string {
  const fields = separator === undefined ? (line.match(/\s*\S+/g) ?? []) : line.split(separator);
  const startOf = (field: number) =>
    fields.slice(0, field - 1).reduce((sum, one) => sum + one.length + (separator === undefined ? 0 : 1), 0);
  if (from.field > fields.length) return '';
  const blanks = (field: number) =>
    letters.includes('b') ? (/^\s*/.exec(fields[field - 1] ?? '')?.[0].length ?? 0) : 0;
  const start = startOf(from.field) + blanks(from.field) + from.character - 1;
  if (!to || to.field > fields.length) return line.slice(start);
  const last = fields[to.field - 1]!;
  return line.slice(start, startOf(to.field) + (to.character === 0 ? last.length : blanks(to.field) + to.character));
}

/**
 * `sort [-bdfghMnrsuVzcC] [-k KEY]... [-t SEPARATOR] [-o FILE] [FILE...]` sorts lines by character code, as with
 * LC_ALL=C.
 */
export const sort: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'bdfghinMrRsuVzcCm',
    values: 'ktoST|',
    long: {
      ...{ 'numeric-sort': 'n', reverse: 'r', unique: 'u', key: 'k', 'field-separator': 't', output: 'o', stable: 's' },
      ...{ 'human-numeric-sort': 'h', 'version-sort': 'V', 'ignore-case': 'f', 'zero-terminated': 'z', check: 'c' },
      ...{ 'general-numeric-sort': 'g', 'month-sort': 'M', 'ignore-leading-blanks': 'b', 'dictionary-order': 'd' },
      ...{ merge: 'm', 'random-sort': 'R', parallel: '|' },
    },
  });
  if (options.wrong !== undefined && !isGnu(process))
    return usage(process, 'sort [-nrughMcszbdfiokt] [FILE]...', options.wrong);
  const complain = (text: string): number => {
    process.stderr(`sort: ${text}\n`);
    return 2;
  };
  if (options.wrong !== undefined) return complain(`${options.wrong}\nTry 'sort --help' for more information.`);
  const letters = [...'bdfghinMRrV'].filter((letter) => options.has(letter)).join('');
  const keys: Key[] = [];
  for (const text of options.values.get('k') ?? []) {
    const key = readKey(text);
    if (!key) return complain(`invalid number at field start: invalid count at start of ‘${text}’`);
    keys.push(key.letters === '' ? { ...key, letters } : key);
  }
  const given = options.value('t');
  const separator = given === '\\0' ? '\0' : given === '\\t' ? '\t' : given;
  if (separator !== undefined && separator.length !== 1) return complain(`multi-character tab ‘${separator}’`);
  const end = options.has('z') ? '\0' : '\n';
  let text = '';
  for (const file of options.operands.length > 0 ? options.operands : ['-']) {
    const content =
      file === '-'
        ? yield* readAll(process, process.turn ? undefined : 32e6)
        : readFileText(process.fs, normalizePath(file, process.cwd));
    if (content === undefined)
      return complain(
        `${isGnu(process) ? 'cannot read: ' : ''}${file}: ${whyUnread(process.fs, normalizePath(file, process.cwd))}`,
      );
    text += content === '' || content.endsWith(end) ? content : content + end;
  }
  const lines = text.split(end).slice(0, -1);
  // With `-R`, equal keys get the same random position.
  const next = randomForShuffle(process);
  const places = new Map<string, number>();
  const drawn = (key: string): number => places.get(key) ?? places.set(key, next() % 65_521).get(key)!;
  // Computes each line's keys only once. The comparison functions take line indexes.
  const comparisons = (keys.length > 0 ? keys : [undefined]).map((key) => {
    const how = key?.letters ?? letters;
    const texts = key ? lines.map((line) => keyText(line, key, separator)) : lines;
    const values = texts.map((one) => rankOf(one, how));
    const [isDrawn, isVersion, sign] = [
      how.includes('R'),
      how.includes('V') && !/[ngh]/.test(how),
      how.includes('r') ? -1 : 1,
    ];
    return (a: number, b: number): number =>
      sign *
      ((isDrawn && drawn(texts[a]!) - drawn(texts[b]!)) ||
        (isVersion ? byVersion(texts[a]!, texts[b]!) : order(values[a]!, values[b]!)));
  });
  const byKeys = (a: number, b: number): number => comparisons.reduce((found, compare) => found || compare(a, b), 0);
  const last = options.has('s') || options.has('u') ? 0 : options.has('r') ? -1 : 1;
  // Lines with equal keys are ordered by their whole text.
  const whole = (a: number, b: number): number => byKeys(a, b) || last * order(lines[a]!, lines[b]!);
  if (options.has('c') || options.has('C')) {
    const wrong = lines.findIndex((_, index) => {
      const found = index === 0 ? -1 : whole(index - 1, index);
      return found > 0 || (options.has('u') && found === 0);
    });
    if (wrong < 0) return 0;
    if (options.has('c') && !/quiet|silent/.test(options.value('c') ?? ''))
      process.stderr(`sort: ${options.operands[0] ?? '-'}:${wrong + 1}: disorder: ${lines[wrong]}\n`);
    return 1;
  }
  const sorted = [...lines.keys()].sort(whole);
  const shown = options.has('u')
    ? sorted.filter((line, index) => index === 0 || byKeys(sorted[index - 1]!, line) !== 0)
    : sorted;
  const result = shown.map((line) => lines[line] + end).join('');
  const output = options.value('o');
  if (output === undefined) process.stdout(result);
  else if (!writeFile(process, output, result)) return 2;
  return 0;
};
