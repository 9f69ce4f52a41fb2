import { second } from '../../runtime';
import { Expression } from '../library/expression';
import { checkLimit } from '../limit';
import { formattedTime } from '../programs/system/date';
import { utcTime } from '../programs/system/time-text';
import { formatPrintfFloat, padPrintfField } from '../programs/text/printf';
import type { Value } from './values';
import { awkText, nonFiniteText, numberOf, ofInput } from './values';

/** An associative array of awk, with a limit on its size. */
export class Table extends Map<string, Value> {
  override set(key: string, value: Value): this {
    checkLimit(this.size, 2e6, 'elements in an array');
    return super.set(key, value);
  }
}

/** Formats values for awk's `printf` and `sprintf`. */
export function formatted(format: string, values: readonly Value[], convert: (value: number) => string): string {
  let next = 0;
  const take = () => values[next++];
  return format.replace(
    /%(?:%|([-+ 0#']*)(\*|\d*)(?:\.(\*|\d*))?(?:hh|h|ll|l|q|j|z|t)?([a-zA-Z]))/g,
    (all, given: string = '', wide: string = '', exact: string | undefined, kind: string | undefined) => {
      if (kind === undefined) return '%';
      let flags = given;
      let width = wide === '*' ? numberOf(take()) : Number(wide || 0);
      if (width < 0) flags += '-';
      width = Math.min(10_000, Math.abs(width));
      const precision = exact === undefined ? undefined : exact === '*' ? numberOf(take()) : Number(exact || 0);
      const plain = flags.replace('0', '');
      if (kind === 's') return padPrintfField(awkText(take(), convert).slice(0, precision), plain, width);
      if (kind === 'c') {
        const value = take();
        return padPrintfField(
          typeof value === 'number' ? String.fromCodePoint(value) : (awkText(value, convert)[0] ?? ''),
          plain,
          width,
        );
      }
      if (!/[diouxXeEfFgG]/.test(kind)) return all;
      const value = numberOf(take());
      const sign = value < 0 || Object.is(value, -0) ? '' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
      if (!Number.isFinite(value)) return padPrintfField(sign + nonFiniteText(value), plain, width);
      if (/[efg]/i.test(kind))
        return padPrintfField(sign + formatPrintfFloat(kind, value, precision ?? 6), flags, width);
      const base = kind === 'o' ? 8 : /x/i.test(kind) ? 16 : 10;
      let digits = BigInt(Math.trunc(value)).toString(base);
      if (precision !== undefined) digits = digits.replace(/\w+/, (one) => one.padStart(precision, '0'));
      if (kind === 'X') digits = digits.toUpperCase();
      return padPrintfField(sign + digits, precision === undefined ? flags : plain, width);
    },
  );
}

/**
 * Splits a string into fields. A `separator` of one space matches any white space, another single character matches
 * itself, and a longer one is a regular expression.
 */
export function toFields(text: string, separator: string, keepsReturns = false): string[] {
  if (text === '') return [];
  if (separator === ' ' && keepsReturns) return text.match(/[^ \t\n]+/g) ?? [];
  if (separator === ' ') return text.trim() === '' ? [] : text.trim().split(/[ \t\n]+/);
  if (separator === '') return [...text];
  if (separator.length === 1 && separator !== '\\') return text.split(separator);
  const result: string[] = [];
  let from = 0;
  for (const { start, end } of Expression.of(separator, { escapesInLists: true }).all(text)) {
    if (end === start) continue;
    result.push(text.slice(from, start));
    from = end;
  }
  return [...result, text.slice(from)];
}

/** Replaces an array's content with the values, indexed from 1, and returns their number. */
export function fill(table: Table, values: readonly Value[]): number {
  table.clear();
  for (const [index, value] of values.entries()) table.set(String(index + 1), value);
  return values.length;
}

/**
 * Implements `sub`, `gsub` and `gensub`. Returns the new string and the number of replacements. With `which`, only the
 * match with that number is replaced.
 */
export function replaced(
  text: string,
  expression: Expression,
  replacement: string,
  { all, which, groups }: { readonly all: boolean; readonly which?: number; readonly groups?: boolean },
): { readonly text: string; readonly count: number } {
  let [result, from, count, found] = ['', 0, 0, 0];
  for (const match of expression.all(text)) {
    // Skip an empty match directly after the previous match.
    if (match.start === match.end && match.start === from && found > 0) continue;
    found++;
    if (which !== undefined && found !== which) continue;
    const put = replacement.replace(/\\\\&|\\&|&|\\(\d)|\\\\/g, (sign, group: string | undefined) => {
      if (sign === '&') return match.groups[0]!;
      if (sign === '\\&') return '&';
      if (sign === '\\\\&') return `\\${match.groups[0]}`;
      if (group !== undefined) return groups ? (match.groups[Number(group)] ?? '') : sign;
      return '\\';
    });
    result += text.slice(from, match.start) + put;
    from = match.end;
    count++;
    if (!all) break;
  }
  return { text: result + text.slice(from), count };
}

/** The built-in functions that depend only on their number and string arguments. */
export const plainFunctions: Readonly<
  Record<string, (values: readonly Value[], convert: (value: number) => string) => Value>
> = {
  sin: ([x]) => Math.sin(numberOf(x)),
  cos: ([x]) => Math.cos(numberOf(x)),
  atan2: ([y, x]) => Math.atan2(numberOf(y), numberOf(x)),
  exp: ([x]) => Math.exp(numberOf(x)),
  log: ([x]) => Math.log(numberOf(x)),
  sqrt: ([x]) => Math.sqrt(numberOf(x)),
  int: ([x]) => Math.trunc(numberOf(x)),
  tolower: ([text], convert) => awkText(text, convert).toLowerCase(),
  toupper: ([text], convert) => awkText(text, convert).toUpperCase(),
  index: ([text, part], convert) => awkText(text, convert).indexOf(awkText(part, convert)) + 1,
  substr: ([text, from, length], convert) => {
    const start = Math.round(numberOf(from));
    const end = length === undefined ? Number.POSITIVE_INFINITY : start + Math.round(numberOf(length));
    return awkText(text, convert).slice(Math.max(0, start - 1), Math.max(0, end - 1));
  },
  strtonum: ([text], convert) => {
    const word = awkText(text, convert).trim();
    return /^0x[\da-f]+$/i.test(word)
      ? Number(word)
      : /^0[0-7]+$/.test(word)
        ? Number.parseInt(word, 8)
        : numberOf(text);
  },
  and: ([a, b]) => Number(BigInt(numberOf(a)) & BigInt(numberOf(b))),
  or: ([a, b]) => Number(BigInt(numberOf(a)) | BigInt(numberOf(b))),
  xor: ([a, b]) => Number(BigInt(numberOf(a)) ^ BigInt(numberOf(b))),
  lshift: ([a, b]) => numberOf(a) * 2 ** numberOf(b),
  rshift: ([a, b]) => Math.floor(numberOf(a) / 2 ** numberOf(b)),
  compl: ([a]) => Number(BigInt.asUintN(53, ~BigInt(numberOf(a)))),
  mktime: ([text], convert) => {
    const [year = 0, month = 1, day = 1, hour = 0, minute = 0, seconds = 0] = awkText(text, convert)
      .split(' ')
      .map(Number);
    return utcTime(year, month - 1, day, hour, minute, seconds) / 1_000;
  },
  strftime: ([format, time], convert) => formattedTime(numberOf(time) * second, awkText(format, convert)),
  sprintf: ([format, ...values], convert) => formatted(awkText(format, convert), values, convert),
};

/** Sorts values or keys for `asort` and `asorti`, with numbers before strings. */
export function sortedList(values: readonly Value[], convert: (value: number) => string): Value[] {
  const rank = (value: Value) => (typeof value === 'string' ? 1 : 0);
  return [...values].sort((a, b) => {
    if (rank(a) !== rank(b)) return rank(a) - rank(b);
    if (rank(a) === 0) return numberOf(a) - numberOf(b);
    return awkText(a, convert) < awkText(b, convert) ? -1 : 1;
  });
}

export { ofInput };
