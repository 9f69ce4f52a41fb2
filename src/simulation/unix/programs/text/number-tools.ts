import { readAll } from '../../input';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';

const letters = 'KMGTPE';

/** Parses a number with a unit, such as `1.5K` or `2Ki`. Returns undefined if it is invalid. */
function sized(text: string, unit: string): number | undefined {
  const [, number, letter = '', binary = ''] = /^(-?\d+(?:\.\d+)?)([KMGTPE]?)(i?)B?$/i.exec(text) ?? [];
  if (number === undefined) return undefined;
  const power = letters.indexOf(letter.toUpperCase()) + 1;
  const base = unit === 'iec' || unit === 'iec-i' || (unit === 'auto' && binary !== '') ? 1_024 : 1_000;
  return power === 0 || letter === '' ? Number(number) : Number(number) * base ** power;
}

/** Rounds a number with one of the methods of `numfmt --round`. */
function rounded(value: number, digits: number, way: string): number {
  const size = Number((Math.abs(value) * 10 ** digits).toPrecision(15));
  const grows = way === 'from-zero' || way === (value < 0 ? 'down' : 'up');
  return (Math.sign(value) * (way === 'nearest' ? Math.round : grows ? Math.ceil : Math.floor)(size)) / 10 ** digits;
}

/** Formats a number with a unit. Without a precision, a value below ten gets one decimal place. */
function unitText(value: number, unit: string, precision: number | undefined, way: string): string {
  if (unit === 'none')
    return precision === undefined ? String(value) : rounded(value, precision, way).toFixed(precision);
  const base = unit.startsWith('iec') ? 1_024 : 1_000;
  let [rest, power] = [value, 0];
  for (; Math.abs(rest) >= base && power < letters.length; power++) rest /= base;
  rest = rounded(rest, Math.min(precision ?? (Math.abs(rest) < 10 ? 1 : 0), 3 * power), way);
  if (Math.abs(rest) >= base && power < letters.length) [rest, power] = [rest / base, power + 1];
  const text = rest.toFixed(precision ?? (power > 0 && Math.abs(rest) < 10 ? 1 : 0));
  return power === 0 ? text : `${text}${letters[power - 1]}${unit === 'iec-i' ? 'i' : ''}`;
}

/**
 * `numfmt [--to=UNIT] [--from=UNIT] [--suffix=TEXT] [--field=LIST] [-d CHAR] [--header[=N]] [--invalid=MODE]
 * [--format=FORMAT] [NUMBER...]` converts numbers to and from units.
 */
export const numfmt: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'gH',
    values: 'tfsFpd%r<>!',
    long: {
      to: 't',
      from: 'f',
      suffix: 's',
      field: 'F',
      padding: 'p',
      delimiter: 'd',
      grouping: 'g',
      header: 'H',
      format: '%',
      round: 'r',
      invalid: '!',
      'from-unit': '<',
      'to-unit': '>',
    },
  });
  if (options.wrong !== undefined) return usage(process, 'numfmt [OPTION]... [NUMBER]...', options.wrong);
  const fields = (options.value('F') ?? '1').split(',');
  const odd = fields.find((range) => !/^(?:[1-9]\d*|\d*-\d*)$/.test(range));
  if (odd !== undefined) return usage(process, 'numfmt [OPTION]... [NUMBER]...', `invalid field value ‘${odd}’`);
  const isChosen = (field: number) =>
    fields.some((range) => {
      const [from, to = from] = range.split('-');
      return field >= Number(from) && (to === '' || field <= Number(to));
    });
  const lines = options.operands.length > 0 ? [...options.operands] : (yield* readAll(process)).split('\n');
  if (options.operands.length === 0) {
    if (lines.at(-1) === '') lines.pop();
    for (const line of lines.splice(0, options.has('H') ? Number(options.value('H') ?? 1) : 0))
      process.stdout(`${line}\n`);
  }
  const [, before = '', flags = '', width = options.value('p') ?? '', digits, behind = ''] =
    /^(.*?)%([-0']*)(\d+)?(?:\.(\d{1,2}))?f(.*)$/s.exec(options.value('%') ?? '') ?? [];
  const unitOf = (option: string) => sized(options.value(option)?.replace(/^(?!\d)/, '1') ?? '1', 'auto') ?? 1;
  const factor = unitOf('<') / unitOf('>');
  const precision = digits === undefined ? undefined : Number(digits);
  const [sign, suffix = '', onInvalid = 'abort'] = [options.value('d'), options.value('s'), options.value('!')];
  const own = precision ?? (options.values.has('>') && !options.values.has('t') ? 0 : undefined);
  let status = 0;
  for (const line of lines) {
    // One blank separates two fields. Further blanks belong to the second field.
    const cells = line.split(sign ?? /(?<=[^ \t])[ \t]/);
    for (const [at, cell] of cells.entries()) {
      if (!isChosen(at + 1)) continue;
      const word = cell.slice(0, cell.length - (cell.endsWith(suffix) ? suffix.length : 0)).trimStart();
      const value = sized(word, options.value('f') ?? 'none');
      if (value === undefined) {
        if (onInvalid !== 'ignore') process.stderr(`numfmt: invalid number: ‘${word}’\n`);
        if (onInvalid === 'abort') return 2;
        if (onInvalid === 'fail') status = 2;
        continue;
      }
      const shown = unitText(value * factor, options.value('t') ?? 'none', own, options.value('r') ?? 'from-zero');
      const filled = flags === '0' ? shown.replace(/[\d.]+/, (number) => number.padStart(Number(width), '0')) : shown;
      const side = flags.includes('-') || width.startsWith('-') ? 'padEnd' : 'padStart';
      // Pads the result so that a table's columns keep their width.
      const kept = sign === undefined && (at > 0 || /^[ \t]/.test(cell)) ? cell.length : 0;
      cells[at] = before + (filled + suffix)[side](Math.abs(Number(width)) || kept) + behind;
    }
    process.stdout(`${cells.join(sign ?? ' ')}\n`);
  }
  return status;
};

/** `factor [NUMBER...]` prints the prime factors of numbers. */
export const factor: Program = function* (process) {
  const given = process.argv.slice(1);
  for (const word of given.length > 0 ? given : (yield* readAll(process)).split(/\s+/).filter((one) => one !== '')) {
    let rest = Number(word);
    const found: number[] = [];
    for (let divisor = 2; divisor * divisor <= rest && divisor < 10_000_000; divisor++)
      for (; rest % divisor === 0; rest /= divisor) found.push(divisor);
    if (rest > 1) found.push(rest);
    process.stdout(`${word}:${found.map((one) => ` ${one}`).join('')}\n`);
  }
  return 0;
};
