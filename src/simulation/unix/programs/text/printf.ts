import { bytesOf, contentOf } from '../../../../formats/octets';
import { isGnu } from '../../gnu';
import type { Program } from '../../process';
import { ansiQuoted } from '../../shell/trace';

/** Represents one byte in a string. Bytes that form a UTF-8 character are combined later. */
const octet = (value: number): string => String.fromCharCode(value < 0x80 ? value : 0xdc00 + value);

/**
 * Expands the escapes of `echo -e` and `printf`, such as `\n`, `\t`, octal and hexadecimal. `stop` is true if the text
 * has `\c`.
 */
function unescaped(text: string, octalNeedsZero = false): { readonly text: string; readonly stop: boolean } {
  let result = '';
  for (let index = 0; index < text.length; index++) {
    const character = text[index]!;
    if (character !== '\\' || index + 1 >= text.length) {
      result += character;
      continue;
    }
    const code = text[++index]!;
    const single = {
      n: '\n',
      t: '\t',
      r: '\r',
      a: '\x07',
      b: '\b',
      f: '\f',
      v: '\v',
      e: '\x1b',
      E: '\x1b',
      '\\': '\\',
    }[code];
    if (code === 'c') return { text: joined(result), stop: true };
    const octal = (octalNeedsZero ? /^0([0-7]{0,3})/ : /^0?([0-7]{1,3})|^0/).exec(text.slice(index, index + 4));
    const hexadecimal = /^x([0-9a-fA-F]{1,2})/.exec(text.slice(index, index + 3));
    const unicode = /^(?:u([0-9a-fA-F]{1,4})|U([0-9a-fA-F]{1,8}))/.exec(text.slice(index, index + 9));
    if (single !== undefined) result += single;
    else if (octal) {
      result += octet(Number.parseInt(octal[1] || '0', 8) & 255);
      index += octal[0].length - 1;
    } else if (hexadecimal) {
      result += octet(Number.parseInt(hexadecimal[1]!, 16));
      index += hexadecimal[0].length - 1;
    } else if (unicode) {
      result += String.fromCodePoint(Number.parseInt(unicode[1] ?? unicode[2]!, 16));
      index += unicode[0].length - 1;
    } else result += `\\${code}`;
  }
  return { text: joined(result), stop: false };
}

const joined = (text: string): string => (/[\udc80-\udcff]/.test(text) ? contentOf(bytesOf(text)) : text);

const conversion = /%(?:%|([-+ 0#']*)(\*|\d*)(?:\.(\*|\d*))?(?:(?:hh|h|ll|l|q|j|z|t)(?=[a-zA-Z]))?(\([^)]*\)T|.))/gs;
const widest = 10_000;

export function padPrintfField(text: string, flags: string, width: number): string {
  if (flags.includes('-')) return text.padEnd(width);
  return flags.includes('0') && /^[+-]?[\da-f.]/i.test(text)
    ? (/^[+-]/.exec(text)?.[0] ?? '') + text.replace(/^[+-]/, '').padStart(width - (/^[+-]/.test(text) ? 1 : 0), '0')
    : text.padStart(width);
}

/** Parses an integer argument of printf. Returns undefined if it is invalid. */
function integer(word: string): bigint | undefined {
  if (/^["']/.test(word)) return BigInt(word.codePointAt(1) ?? 0);
  const text = word.trim();
  if (text === '') return 0n;
  if (/^[+-]?0[0-7]+$/.test(text))
    return text.startsWith('-') ? -BigInt(`0o${text.slice(2)}`) : BigInt(`0o${text.replace(/^\+?0/, '')}`);
  if (/^[+-]?(?:0|[1-9]\d*)$/.test(text)) return BigInt(text.replace('+', ''));
  if (/^0x[\da-f]+$/i.test(text)) return BigInt(text);
  return undefined;
}

/** Formats a number with a fixed precision, rounding halves to the even digit as C does. */
function fixed(value: number, precision: number): string {
  const text = value.toFixed(precision);
  const exact = value.toFixed(100);
  const cut = exact.length - 100 + precision;
  const isHalf = /^50*$/.test(exact.slice(cut));
  const down = exact.slice(0, precision === 0 ? cut - 1 : cut);
  return isHalf && Math.abs(value) < 1e21 && /[02468]\.?$/.test(down) ? down : text;
}

function exponent(text: string): string {
  return text.replace(/e([+-])(\d)$/, 'e$10$2');
}

export function formatPrintfFloat(kind: string, value: number, precision: number): string {
  if (!Number.isFinite(value)) return String(value).toLowerCase().replace('infinity', 'inf');
  if (/f/i.test(kind)) return fixed(value, Math.min(precision, 100));
  if (/e/i.test(kind)) return exponent(value.toExponential(Math.min(precision, 100)));
  const digits = Math.min(100, Math.max(1, precision));
  const power = value === 0 ? 0 : Math.floor(Math.log10(Math.abs(value)));
  if (power < -4 || power >= digits) return exponent(value.toExponential(digits - 1).replace(/\.?0+e/, 'e'));
  const text = fixed(value, Math.min(100, Math.max(0, digits - 1 - power)));
  return text.includes('.') ? text.replace(/\.?0+$/, '') : text;
}

/** Quotes a string so that a shell reads it back unchanged, with backslashes as bash's `%q` does. */
export function shellQuoted(word: string): string {
  if (word === '') return "''";
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these need `$'...'`
  if (/[\x00-\x1f\x7f]/.test(word)) return ansiQuoted(word);
  return word.replace(/[^\w@%+=:./-]/gu, (one) => (one > '\x7f' ? one : `\\${one}`));
}

/**
 * Formats as `printf` does, and also returns the arguments that weren't valid numbers. With `takesBeginning`, `1.5G`
 * counts as 1.5, unlike in BusyBox. `timeText` formats the seconds of `%(FORMAT)T`, which are -1 if the argument is
 * missing.
 */
export function formatPrintf(
  format: string,
  words: readonly string[],
  isBash = false,
  takesBeginning = isBash,
  timeText?: (seconds: number, format: string) => string,
): { readonly text: string; readonly bad: readonly string[]; readonly wrong?: string | undefined } {
  const bad: string[] = [];
  let wrong: string | undefined;
  const values = words.toReversed();
  // Bash's printf format also expands `\"`, `\'` and `\?`, unlike `echo -e` and `%b`.
  const plain = unescaped(isBash ? format.replace(/\\(["'?])|\\./gs, (all, sign?: string) => sign ?? all) : format);
  let text = '';
  let stop = plain.stop;
  let taken: boolean;
  /** The length of the format text after a `%b` whose `\c` has ended the output. */
  let unwritten = 0;
  do {
    taken = false;
    const next = (): string | undefined => {
      taken = true;
      return values.pop();
    };
    text += plain.text.replace(
      conversion,
      (all, flags: string = '', wide: string = '', exact: string | undefined, kind: string | undefined, at: number) => {
        if (unwritten > 0) return all;
        if (kind === undefined) return '%';
        let signs = flags;
        let width = wide === '*' ? Number(next() ?? 0) : Number(wide || 0);
        if (width < 0) signs += '-';
        width = Math.min(widest, Math.abs(width) || 0);
        const precision =
          exact === undefined ? undefined : Math.min(widest, exact === '*' ? Number(next() ?? 0) : Number(exact || 0));
        const word = next();
        // Field widths count bytes, not characters.
        const filled = (text: string): string =>
          padPrintfField(text, signs.replace('0', ''), width && width - bytesOf(text).length + text.length);
        if (kind === 's') return filled((word ?? '').slice(0, precision));
        if (kind === 'c') return padPrintfField((word ?? '').slice(0, 1), signs.replace('0', ''), width);
        if (kind === 'b') {
          const inner = unescaped(word ?? '', false);
          if (inner.stop) [stop, unwritten] = [true, plain.text.length - at - all.length];
          return filled(inner.text);
        }
        if (kind === 'q') return filled(shellQuoted(word ?? ''));
        const whole = (): bigint => {
          const value = integer(word ?? '');
          if (value === undefined) bad.push(word!);
          return value ?? integer(/^[+-]?(?:0[0-7]*|\d+)/.exec(word!)?.[0] ?? '')!;
        };
        if (kind.length > 1 && timeText)
          return filled(timeText(word === undefined ? -1 : Number(whole()), kind.slice(1, -2)).slice(0, precision));
        if (/^[feg]/i.test(kind)) {
          const value = Number((word ?? '0').trim() || 0);
          if (Number.isNaN(value)) bad.push(word!);
          const plainNumber = formatPrintfFloat(
            kind,
            Number.isNaN(value) ? (takesBeginning && Number.parseFloat(word!)) || 0 : value,
            precision ?? 6,
          );
          const number = /[EG]/.test(kind) ? plainNumber.toUpperCase() : plainNumber;
          return padPrintfField(signs.includes('+') && !number.startsWith('-') ? `+${number}` : number, signs, width);
        }
        if (/^[diuxXo]/.test(kind)) {
          const value = whole();
          const base = kind === 'o' ? 8 : /x/i.test(kind) ? 16 : 10;
          const shown = kind === 'd' || kind === 'i' ? value : BigInt.asUintN(64, value);
          let number = shown.toString(base);
          if (precision !== undefined) number = number.replace(/\d+/, (digits) => digits.padStart(precision, '0'));
          if (kind === 'X') number = number.toUpperCase();
          if (signs.includes('#') && base === 16 && value !== 0n) number = `0${kind}${number}`;
          if (signs.includes('#') && base === 8 && !number.startsWith('0')) number = `0${number}`;
          if (signs.includes('+') && value >= 0n && base === 10) number = `+${number}`;
          else if (signs.includes(' ') && value >= 0n && base === 10) number = ` ${number}`;
          return padPrintfField(number, precision === undefined ? signs : signs.replace('0', ''), width);
        }
        wrong ??= kind[0];
        return all;
      },
    );
  } while (values.length > 0 && taken && !stop);
  text = text.slice(0, text.length - unwritten);
  return wrong === undefined ? { text, bad } : { text: text.slice(0, text.indexOf('%')), bad, wrong };
}

/** Returns the output of dash's `echo`, which supports only `-n` and always expands escapes. */
export function dashEchoOutput(words: readonly string[]): string {
  const isOpen = words[0] === '-n';
  // dash doesn't support the escapes `\x` and `\u`.
  const { text, stop } = unescaped(
    words
      .slice(isOpen ? 1 : 0)
      .join(' ')
      .replace(/\\[\\uUx]/g, (one) => (one === '\\\\' ? one : `\\${one}`)),
    true,
  );
  return isOpen || stop ? text : `${text}\n`;
}

/** Returns the output of `echo` for its arguments. */
export function echoOutput(words: readonly string[]): string {
  let rest = words;
  let end = '\n';
  let escapes = false;
  while (rest[0] !== undefined && /^-[neE]+$/.test(rest[0])) {
    if (rest[0].includes('n')) end = '';
    for (const letter of rest[0]) if (letter === 'e' || letter === 'E') escapes = letter === 'e';
    rest = rest.slice(1);
  }
  const text = rest.join(' ');
  if (!escapes) return text + end;
  const result = unescaped(text, true);
  return result.stop ? result.text : result.text + end;
}

export const echo: Program = ({ argv, stdout }) => {
  stdout(echoOutput(argv.slice(1)));
  return 0;
};

export const printf: Program = (process) => {
  const { stdout, stderr } = process;
  const [, format, ...values] = process.argv;
  if (format === undefined) {
    stderr('BusyBox multi-call binary.\n\nUsage: printf FORMAT [ARG]...\n');
    return 1;
  }
  const { text, bad } = formatPrintf(format, values, false, isGnu(process));
  for (const word of bad) stderr(`printf: invalid number '${word}'\n`);
  stdout(text);
  return bad.length > 0 ? 1 : 0;
};
