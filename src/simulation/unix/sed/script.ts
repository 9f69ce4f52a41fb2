import { contentOf } from '../../../formats/octets';
import { GapError } from '../gap';
import { Expression, ExpressionError, endOfList, fromBasic, hasPerlGroup, withoutPerl } from '../library/expression';

/** A sed address: the condition that selects the lines for a command. */
export type Address =
  | { readonly type: 'line'; readonly number: number }
  | { readonly type: 'step'; readonly first: number; readonly step: number }
  | { readonly type: 'last' }
  /** A regex address. Without an expression, the last one used applies. */
  | { readonly type: 'fits'; readonly expression: Expression | undefined }
  | { readonly type: 'more'; readonly count: number }
  | { readonly type: 'multiple'; readonly of: number };

export interface Replacement {
  readonly expression: Expression | undefined;
  readonly text: string;
  readonly all: boolean;
  readonly which: number;
  readonly prints: boolean;
  /** True if the result is run as a command and replaced by its output (the `e` flag). */
  readonly runs: boolean;
  /** True if `^` and `$` must match at each line of the pattern space (the `M` flag). */
  readonly byLines: boolean;
  readonly file: string | undefined;
}

export interface Command {
  readonly name: string;
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly not: boolean;
  /** The text of `a`, `i` or `c`, a label, or a file name. */
  readonly text: string;
  readonly replacement?: Replacement;
  /** The character mapping of the `y` command. */
  readonly characters?: ReadonlyMap<string, string>;
  /** For a `{` command, the index of the first command after the block. */
  end?: number;
}

/** An error in a sed script, with its position and reason. */
export class SedError extends Error {}

const controls: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\x07', f: '\f', v: '\v' };

/** Matches a run of GNU byte escapes (`\x41`, `\o101`, `\d065`), or any other single escape. */
const byteEscapes = /((?:\\(?:x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3}))+)|\\[\s\S]/g;

/** Decodes a run of byte escapes. Bytes that form a UTF-8 character become that character. */
const textOfBytes = (row: string): string =>
  contentOf(
    Uint8Array.from(row.slice(1).split('\\'), (one) =>
      Number.parseInt(one.slice(1), one[0] === 'x' ? 16 : one[0] === 'o' ? 8 : 10),
    ),
  );

/** Escapes ASCII characters such as `&`, so that they are literal in a replacement. */
const asEscapes = (text: string): string =>
  text.replace(/[^\x80-\uffff]/g, (one) => `\\x${one.charCodeAt(0).toString(16).padStart(2, '0')}`);

/** Parses a sed script. */
class Reader {
  #at = 0;
  readonly #commands: Command[] = [];
  readonly #open: number[] = [];

  constructor(
    private readonly text: string,
    private readonly extended: boolean,
    private readonly title: string,
    /** Alpine's C library supports `\d`, but GNU's doesn't. */
    private readonly isGnu: boolean,
  ) {}

  #fail(message: string): never {
    throw new SedError(`${this.title}, char ${Math.min(this.#at, this.text.length)}: ${message}`);
  }

  whole(): Command[] {
    for (;;) {
      this.#skip(/[\s;]/);
      if (this.#at >= this.text.length) break;
      this.#command();
    }
    if (this.#open.length > 0) throw new SedError(`${this.title}, char 0: unmatched \`{'`);
    return this.#commands;
  }

  #skip(what: RegExp): void {
    while (this.#at < this.text.length && what.test(this.text[this.#at]!)) this.#at++;
  }

  #command(): void {
    const from = this.#address(false);
    let to: Address | undefined;
    this.#skip(/[ \t]/);
    if (from && this.text[this.#at] === ',') {
      this.#at++;
      this.#skip(/[ \t]/);
      to = this.#address(true) ?? this.#fail("unexpected `,'");
    }
    this.#skip(/[ \t]/);
    const not = this.text[this.#at] === '!';
    while (/[!\s]/.test(this.text[this.#at] ?? '')) this.#at++;
    const name = this.text[this.#at++];
    if (name === undefined) this.#fail('missing command');
    const put = (rest: Partial<Command> = {}): void => {
      this.#commands.push({ name, from, to, not, text: '', ...rest });
    };
    if (name === '#') {
      this.#line();
      return;
    }
    if (name === '{') {
      this.#open.push(this.#commands.length);
      put();
      return;
    }
    if (name === '}') {
      const begin = this.#open.pop() ?? this.#fail("unexpected `}'");
      this.#commands[begin]!.end = this.#commands.length;
    } else if (/[aic]/.test(name)) put({ text: this.#added() });
    else if (/[:btT]/.test(name)) {
      this.#skip(/[ \t]/);
      const label = /^[^\s;}]*/.exec(this.text.slice(this.#at))![0];
      this.#at += label.length;
      put({ text: label });
      // A space also ends a label, and the next command may follow it directly.
      return;
    } else if (/[erRwW]/.test(name)) put({ text: this.#line().trim() });
    else if (name === 's') put({ replacement: this.#replacement() });
    else if (name === 'y') put({ characters: this.#characters() });
    else if (/[qQlL]/.test(name)) {
      const code = /^[ \t]*(\d*)/.exec(this.text.slice(this.#at))!;
      this.#at += code[0].length;
      put({ text: code[1]! });
    } else if (/[=dDgGhHnNpPxz]/.test(name)) put();
    else if (name === 'F') throw new GapError(`${this.title}, char ${this.#at}: the command \`F' isn't simulated`);
    else this.#fail(`unknown command: \`${name}'`);
    this.#skip(/[ \t]/);
    const next = this.text[this.#at];
    if (next !== undefined && !/[\n;}#]/.test(next)) {
      this.#at++;
      this.#fail('extra characters after command');
    }
  }

  #line(): string {
    const end = this.text.indexOf('\n', this.#at);
    const line = this.text.slice(this.#at, end < 0 ? undefined : end);
    this.#at += line.length;
    return line;
  }

  /**
   * Parses the text of `a`, `i` or `c`: the rest of the line, or the lines after a backslash, which keep their spaces.
   */
  #added(): string {
    const begin = /^[ \t]*(?:\\(?:[ \t]*\n)?)?/.exec(this.text.slice(this.#at))![0];
    const isLast = this.#at + begin.length >= this.text.length;
    if (isLast && !begin.endsWith('\\')) this.#fail("expected \\ after `a', `c' or `i'");
    this.#at += begin.length;
    // `$a\` only adds a missing newline at the end.
    if (isLast) return '';
    let text = '';
    for (; this.#at < this.text.length && this.text[this.#at] !== '\n'; this.#at++) {
      if (this.text[this.#at] === '\\') {
        text += `\\${this.text[++this.#at] ?? ''}`;
      } else text += this.text[this.#at];
    }
    const plain = this.#withBytes(text, (bytes) => bytes.replaceAll('\\', '\\\\'));
    return `${plain.replace(/\\(.?)/gs, (_, next: string) => controls[next] ?? next)}\n`;
  }

  /** Decodes byte escapes, which only GNU sed supports. */
  #withBytes(text: string, written = (bytes: string) => bytes): string {
    return this.isGnu
      ? text.replace(byteEscapes, (all, row?: string) => (row ? written(textOfBytes(row)) : all))
      : text;
  }

  #address(second: boolean): Address | undefined {
    const rest = this.text.slice(this.#at);
    const number = /^(\d+)(?:~(\d+))?/.exec(rest);
    if (number) {
      this.#at += number[0].length;
      if (number[2] !== undefined) return { type: 'step', first: Number(number[1]), step: Number(number[2]) };
      return { type: 'line', number: Number(number[1]) };
    }
    const more = second ? /^([+~])(\d+)/.exec(rest) : null;
    if (more) {
      this.#at += more[0].length;
      return more[1] === '+' ? { type: 'more', count: Number(more[2]) } : { type: 'multiple', of: Number(more[2]) };
    }
    if (rest[0] === '$') {
      this.#at++;
      return { type: 'last' };
    }
    if (rest[0] !== '/' && rest[0] !== '\\') return undefined;
    if (rest[0] === '\\') this.#at++;
    const source = this.#until(this.text[this.#at++]!, true) ?? this.#fail('unterminated address regex');
    const ignoreCase = this.text[this.#at] === 'I';
    if (ignoreCase) this.#at++;
    return { type: 'fits', expression: this.#expression(source, ignoreCase) };
  }

  #expression(source: string, ignoreCase: boolean): Expression | undefined {
    if (source === '') return undefined;
    // A decoded character keeps its regex meaning: `\x2e` matches any character.
    const plain = this.#withBytes(source);
    const extended = this.extended ? plain : fromBasic(plain);
    if (this.isGnu && hasPerlGroup(extended)) throw new ExpressionError();
    return Expression.of(this.isGnu ? withoutPerl(extended) : extended, { ignoreCase });
  }

  /** Reads up to an unescaped delimiter. Returns undefined if the line ends first. */
  #until(end: string, isExpression: boolean): string | undefined {
    let text = '';
    for (; this.#at < this.text.length; this.#at++) {
      const letter = this.text[this.#at]!;
      if (letter === '\n') return undefined;
      if (letter === '\\') {
        const next = this.text[++this.#at] ?? '';
        // GNU sed drops the backslash before a delimiter, even if that character is then special in the expression.
        if (next === end) text += !isExpression && end === '&' ? '\\&' : end;
        else text += isExpression && next === 'n' ? '\n' : `\\${next}`;
        continue;
      }
      const last = isExpression && letter === '[' ? endOfList(this.text, this.#at, false) : -1;
      if (last >= 0) {
        // In a bracket expression, a backslash is literal unless it forms a control character such as `\t`. A range up
        // to `\xff` includes all non-ASCII characters.
        text += this.#withBytes(this.text.slice(this.#at, last + 1))
          .replace(/(?:\udc80|([^\x80-\uffff]))-\udcff/g, (_, first = '\x80') => `${first}-\uffff\u{10000}-\u{10ffff}`)
          .replace(/\\([\s\S])/g, (whole, next: string) => controls[next] ?? whole);
        this.#at = last;
        continue;
      }
      if (letter === end) {
        this.#at++;
        return text;
      }
      text += letter;
    }
    return undefined;
  }

  #replacement(): Replacement {
    const end = this.text[this.#at++] ?? '';
    const source = this.#until(end, true);
    const text = source === undefined ? undefined : this.#until(end, false);
    if (text === undefined) this.#fail("unterminated `s' command");
    let [all, which, prints, ignoreCase, runs, byLines] = [false, 1, false, false, false, false];
    let file: string | undefined;
    for (let flag = this.text[this.#at]; flag !== undefined && /[gpiImMe\dw ]/.test(flag); flag = this.text[this.#at]) {
      this.#at++;
      if (flag === 'g') all = true;
      else if (flag === 'p') prints = true;
      else if (/i/i.test(flag)) ignoreCase = true;
      else if (flag === 'e') runs = true;
      else if (/m/i.test(flag)) byLines = /[$^]/.test(source!);
      else if (flag === 'w') file = this.#line().trim();
      else if (/\d/.test(flag)) {
        const digits = /^\d*/.exec(this.text.slice(this.#at))![0];
        which = Number(flag + digits);
        this.#at += digits.length;
      }
    }
    const next = this.text[this.#at];
    if (next !== undefined && !/[\s;}#]/.test(next)) {
      this.#at++;
      this.#fail("unknown option to `s'");
    }
    const expression = this.#expression(source!, ignoreCase);
    return { expression, text: this.#withBytes(text, asEscapes), all, which, prints, runs, byLines, file };
  }

  #characters(): ReadonlyMap<string, string> {
    const end = this.text[this.#at++] ?? '';
    const plain = (text: string) => [
      ...this.#withBytes(text).replace(/\\(.)/g, (_, one: string) =>
        one === '\\' ? '\\' : (controls[one] ?? `\\${one}`),
      ),
    ];
    const from = this.#until(end, false);
    const to = from === undefined ? undefined : this.#until(end, false);
    if (to === undefined) this.#fail("unterminated `y' command");
    const [letters, others] = [plain(from!), plain(to)];
    if (letters.length !== others.length) this.#fail("strings for `y' command are different lengths");
    return new Map(letters.map((letter, index) => [letter, others[index]!]));
  }
}

/** Parses a sed script. Throws `SedError`. */
export function parseSed(text: string, extended: boolean, title: string, isGnu: boolean): Command[] {
  return new Reader(text, extended, title, isGnu).whole();
}

/**
 * Builds the replacement for a match, expanding groups, `&` and the case conversions `\U`, `\L`, `\u`, `\l` and `\E`.
 */
export function replacementText(template: string, groups: readonly (string | undefined)[]): string {
  let result = '';
  let all: 'U' | 'L' | '' = '';
  let one: 'u' | 'l' | '' = '';
  const put = (text: string): void => {
    let shown = all === 'U' ? text.toUpperCase() : all === 'L' ? text.toLowerCase() : text;
    if (one !== '' && shown !== '') {
      shown = (one === 'u' ? shown[0]!.toUpperCase() : shown[0]!.toLowerCase()) + shown.slice(1);
      one = '';
    }
    result += shown;
  };
  for (const [sign] of template.matchAll(/\\x[\da-fA-F]{2}|\\[\s\S]|&|[^\\&]+/g)) {
    const key = sign[1] ?? '';
    if (sign === '&') put(groups[0] ?? '');
    else if (!sign.startsWith('\\') || sign.length === 1) put(sign);
    else if (sign.length > 2) put(String.fromCharCode(Number.parseInt(sign.slice(2), 16)));
    else if (/\d/.test(key)) put(groups[Number(key)] ?? '');
    else if (key === 'U' || key === 'L') all = key;
    else if (key === 'u' || key === 'l') one = key;
    else if (key === 'E') all = '';
    else put(controls[key] ?? key);
  }
  return result;
}
