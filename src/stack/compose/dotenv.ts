import { isUtf16 } from '../../formats/text';
import { BadTemplate, MissingVariable, substitute } from './substitute';
import type { Lookup } from './template';
import { lookupIn } from './template';

const escapes: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

function unescaped(text: string): string {
  return text.replace(
    /\\(?:([abfnrtv"\\])|(\$)|0(\d{1,3}))/g,
    (whole, letter?: string, dollar?: string, octal?: string) => {
      if (dollar) return '$$';
      if (octal) return String.fromCharCode(Number.parseInt(octal, 8));
      return letter === undefined ? whole : (escapes[letter] ?? letter);
    },
  );
}

/** Returns the offset after a quoted value's closing quote, or -1 if it is unterminated. */
function endOfQuote(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === '\\') at++;
    else if (text[at] === text[start]) return at + 1;
  }
  return -1;
}

export interface DotEnv {
  readonly variables: Readonly<Record<string, string>>;
  /** The error that stopped parsing, with its 1-based line number. */
  readonly refusal?: { readonly line: number; readonly why: string };
}

/** A parse error in a `.env` file. The message is Compose's, which doesn't always include the line number. */
class Refusal extends Error {
  constructor(
    readonly line: number,
    readonly why: string,
    message = `line ${line}: ${why}`,
  ) {
    super(message);
  }
}

/** A callback for each unset variable that a value refers to. */
export type OnUnset = (name: string) => void;

function expanded(value: string, lookup: Lookup, line: number, unset: OnUnset): string {
  try {
    return substitute(value, lookup, unset);
  } catch (error) {
    let why = (error as Error).message;
    if (error instanceof BadTemplate) why = `Invalid template: ${JSON.stringify(why)}`;
    else if (error instanceof MissingVariable)
      why = `required variable ${error.variable} is missing a value${why === '' ? '' : `: ${why}`}`;
    throw new Refusal(line, why, why);
  }
}

/** Parses the lines into `result`. Throws a Refusal at the first invalid line. */
function read(text: string, lookup: Lookup, result: Record<string, string>, unset: OnUnset = () => {}): void {
  const own = lookupIn(result);
  const known: Lookup = (name) => lookup(name) ?? own(name);
  const source = text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  const line = (at: number) => source.slice(0, at).split('\n').length;
  let at = 0;
  for (;;) {
    at += /^(?:\s+|#.*)*/.exec(source.slice(at))![0].length;
    if (at >= source.length) return;
    const rest = source.slice(at);
    const [whole = '', key = '', sign] = /^(?:export[ \t]+)?([^=:\n]*)([=:]?)/.exec(rest)!;
    const wrong = /[^\p{L}\p{N}_.\-[\]\s]/u.exec(key)?.[0];
    if (isUtf16(key)) throw new Refusal(line(at), 'this is UTF-16 text; save the file as UTF-8');
    if (wrong !== undefined) {
      const shown = JSON.stringify(rest.split('\n')[0]);
      throw new Refusal(line(at), `unexpected character ${JSON.stringify(wrong)} in variable name ${shown}`);
    }
    const name = key.trimEnd();
    if (/\s/.test(name)) throw new Refusal(line(at), 'key cannot contain a space');
    at += whole.length;
    if (sign === '') {
      const value = lookup(name);
      if (value !== undefined) result[name] = value;
      continue;
    }
    at += /^[ \t]*/.exec(source.slice(at))![0].length;
    const quote = source[at];
    if (quote !== '"' && quote !== "'") {
      const end = source.indexOf('\n', at);
      const value = source.slice(at, end < 0 ? source.length : end);
      result[name] = expanded(value.split(' #')[0]!.trimEnd(), known, line(at), unset);
      at += value.length;
      continue;
    }
    const end = endOfQuote(source, at);
    if (end < 0) throw new Refusal(line(at), `unterminated quoted value ${source.slice(at).split('\n')[0]}`);
    const inner = source.slice(at + 1, end - 1).replaceAll(`\\${quote}`, quote);
    result[name] = quote === '"' ? expanded(unescaped(inner), known, line(at), unset) : inner;
    at = end;
  }
}

/**
 * Parses `KEY=value` lines like Compose: quoted values may span lines, `$NAME` is expanded except in single quotes, and
 * a bare key takes its value from `lookup`. Throws Compose's errors.
 */
export function parseDotEnv(text: string, lookup: Lookup, unset?: OnUnset): Readonly<Record<string, string>> {
  const result: Record<string, string> = {};
  read(text, lookup, result, unset);
  return result;
}

/** Like `parseDotEnv`, but on an invalid line returns the error and the earlier variables instead of throwing. */
export function readDotEnv(text: string, lookup: Lookup): DotEnv {
  const variables: Record<string, string> = {};
  try {
    read(text, lookup, variables);
    return { variables };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { variables, refusal: { line: error.line, why: error.why } };
  }
}
