import { isPlainVariableName, missingEquals } from '../../formats/env-file';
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

type Variables = Readonly<Record<string, string>>;

export interface DotEnv {
  readonly variables: Variables;
  /** The error that stopped parsing, with its 1-based line number. */
  readonly refusal?: { readonly line: number; readonly why: string };
}

/** A parse error in a `.env` file. Unlike Compose's errors, it never quotes a value or a part of one. */
class Refusal extends Error {
  constructor(
    readonly line: number,
    readonly why: string,
  ) {
    super(`line ${line}: ${why}`);
  }
}

/**
 * A callback for each unset variable that a value refers to. If the name may be a part of a password, `message` is set,
 * and must be shown instead of the name.
 */
export type OnUnset = (name: string, message?: string) => void;

const quoteAdvice = 'if its dollar sign is meant literally, put the value in single quotes';

/** Expands the variables in a value. `subject` names the value in messages. */
function expanded(value: string, lookup: Lookup, line: number, subject: string, unset: OnUnset): string {
  let bare: Set<string> | undefined;
  const bareNames = () => (bare ??= new Set(value.match(/(?<=\$)\w+/g)));
  // Only the form `${UPPER_CASE}` is certainly a variable, and not part of a password.
  const isReference = (name: string) =>
    isPlainVariableName(name) && name === name.toUpperCase() && !bareNames().has(name);
  const usesUnset = `${subject} uses a variable that isn't set; ${quoteAdvice}`;
  try {
    return substitute(value, lookup, (name) =>
      unset(name, isReference(name) ? undefined : `line ${line}: ${usesUnset}`),
    );
  } catch (error) {
    if (error instanceof BadTemplate) throw new Refusal(line, `${subject} has an invalid template; ${quoteAdvice}`);
    if (error instanceof RangeError) throw new Refusal(line, `${subject} is too long or too deeply nested`);
    if (!(error instanceof MissingVariable)) throw error;
    const { variable } = error;
    throw new Refusal(line, isReference(variable) ? `required variable ${variable} is missing a value` : usesUnset);
  }
}

const whyInvalid = (name: string): string =>
  /\s/.test(name)
    ? `key cannot contain a space${missingEquals(name)}`
    : 'unexpected character in variable name; a value of several lines needs quotes';

const blankOrComment = /\s+|#.*/y;
const head = /(?:export[ \t]+)?([^=:\n]*)([=:]?)[ \t]*/y;

/** Parses the lines into `result`. Throws a Refusal at the first invalid line. */
function read(
  text: string,
  lookup: Lookup,
  result: Record<string, string>,
  earlier: Variables,
  unset: OnUnset = () => {},
): void {
  const own = lookupIn(result);
  const inherited = lookupIn(earlier);
  const known: Lookup = (name) => lookup(name) ?? own(name) ?? inherited(name);
  const source = text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  let [at, line] = [0, 1];
  const skipTo = (end: number) => {
    for (; at < end; at++) if (source[at] === '\n') line++;
  };
  const take = (pattern: RegExp) => {
    pattern.lastIndex = at;
    const found = pattern.exec(source);
    if (found) skipTo(pattern.lastIndex);
    return found;
  };
  /**
   * The line on which the last quoted value ended. If that value lacked its closing quote, the rest of this line is
   * really a part of another value.
   */
  let quotedUntil = 0;
  while (at < source.length) {
    if (take(blankOrComment)) continue;
    const [, key = '', sign] = take(head)!;
    const name = key.trimEnd();
    const isOwnLine = line > quotedUntil;
    if (isUtf16(key)) throw new Refusal(line, 'this is UTF-16 text; save the file as UTF-8');
    if (/[^\p{L}\p{N}_.\-[\]]/u.test(name))
      throw new Refusal(
        line,
        isOwnLine ? whyInvalid(name) : 'text follows a closing quote; is an earlier one missing?',
      );
    if (sign === '') {
      const value = lookup(name);
      if (value !== undefined) result[name] = value;
      continue;
    }
    const subject = isOwnLine && sign === '=' && isPlainVariableName(name) ? `the value of ${name}` : 'the value';
    const quote = source[at];
    if (quote !== '"' && quote !== "'") {
      const [value] = take(/[^\n]*/y)!;
      result[name] = expanded(value.split(' #')[0]!.trimEnd(), known, line, subject, unset);
      continue;
    }
    const end = endOfQuote(source, at);
    if (end < 0) throw new Refusal(line, `${subject} has no closing quote`);
    const inner = source.slice(at + 1, end - 1).replaceAll(`\\${quote}`, quote);
    result[name] = quote === '"' ? expanded(unescaped(inner), known, line, subject, unset) : inner;
    skipTo(end);
    quotedUntil = line;
  }
}

/**
 * Parses `KEY=value` lines like Compose: quoted values may span lines, `$NAME` is expanded except in single quotes, and
 * a bare key takes its value from `lookup`. `earlier` has the values of earlier files, over which the file's own lines
 * win. Throws at the first invalid line.
 */
export function parseDotEnv(text: string, lookup: Lookup, unset?: OnUnset, earlier: Variables = {}): Variables {
  const result: Record<string, string> = {};
  read(text, lookup, result, earlier, unset);
  return result;
}

/** Like `parseDotEnv`, but on an invalid line returns the error and the earlier variables instead of throwing. */
export function readDotEnv(text: string, lookup: Lookup, earlier: Variables = {}): DotEnv {
  const variables: Record<string, string> = {};
  try {
    read(text, lookup, variables, earlier);
    return { variables };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { variables, refusal: { line: error.line, why: error.why } };
  }
}
