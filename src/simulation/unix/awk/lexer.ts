/** A syntax error in an awk program. */
export class AwkSyntaxError extends Error {
  constructor(
    readonly token: string,
    readonly line: number,
  ) {
    super(`syntax error at or near ${token}`);
  }
}

export interface Token {
  readonly kind: 'number' | 'text' | 'pattern' | 'name' | 'call' | 'word' | 'sign' | 'end line' | 'end';
  readonly text: string;
  readonly line: number;
}

const keywords = new Set(
  'BEGIN END function func if else while for do break continue next nextfile exit return delete in getline print printf'.split(
    ' ',
  ),
);

/** The functions that every awk has, plus the gawk functions that scripts commonly use. */
export const builtinNames: ReadonlySet<string> = new Set(
  (
    'length substr index split sub gsub match sprintf sin cos atan2 exp log sqrt int rand srand tolower toupper system close fflush ' +
    'gensub strftime systime mktime asort asorti strtonum and or xor lshift rshift compl'
  ).split(' '),
);

const signs = /^(?:\*\*=|\*\*|[-+*/%^!=<>]=|&&|\|\||\+\+|--|>>|!~|\|&|[-+*/%^!<>|?:~$=,;(){}[\]])/;
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '"': '"',
  '/': '/',
  '\\': '\\',
};

/** Resolves backslash escapes as awk does in programs and in command-line assignments. */
export function unescaped(text: string): string {
  return text.replace(/\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|\n|([\s\S]))/g, (all, octal, hexadecimal, letter) => {
    if (octal) return String.fromCharCode(Number.parseInt(octal, 8));
    if (hexadecimal) return String.fromCharCode(Number.parseInt(hexadecimal, 16));
    if (letter === undefined) return '';
    return escapes[letter] ?? all;
  });
}

/** Splits an awk program into tokens. */
export class Lexer {
  #at = 0;
  #line = 1;

  constructor(private readonly text: string) {}

  /** Returns the next token. If `value` is true, an operand may start here, so `/` starts a regular expression. */
  next(value: boolean): Token {
    this.#skip();
    const line = this.#line;
    const token = (kind: Token['kind'], text: string, length = text.length): Token => {
      this.#at += length;
      return { kind, text, line };
    };
    const rest = this.text.slice(this.#at, this.#at + 400);
    if (rest === '') return token('end', 'end of file', 0);
    if (rest[0] === '\n') {
      this.#line++;
      return token('end line', '\n');
    }
    const number = /^(?:0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/.exec(rest)?.[0];
    if (number) return token('number', number);
    const name = /^[A-Za-z_]\w*/.exec(rest)?.[0];
    if (name) {
      if (keywords.has(name) || builtinNames.has(name)) return token('word', name);
      return token(this.text[this.#at + name.length] === '(' ? 'call' : 'name', name);
    }
    if (rest[0] === '"') return this.#quoted('"', 'text', line);
    if (rest[0] === '/' && value) return this.#quoted('/', 'pattern', line);
    const sign = signs.exec(rest)?.[0];
    if (!sign) throw new AwkSyntaxError(rest[0]!, line);
    return token('sign', sign);
  }

  #skip(): void {
    for (;;) {
      const found = /^(?:[ \t\r]+|\\\r?\n|#[^\n]*)/.exec(this.text.slice(this.#at, this.#at + 4_000))?.[0];
      if (!found) return;
      if (found.startsWith('\\')) this.#line++;
      this.#at += found.length;
    }
  }

  #quoted(end: string, kind: 'text' | 'pattern', line: number): Token {
    let at = this.#at + 1;
    let list = false;
    for (; at < this.text.length; at++) {
      const letter = this.text[at]!;
      if (letter === '\\') at++;
      else if (letter === '\n') break;
      else if (kind === 'pattern' && letter === '[') list = true;
      else if (kind === 'pattern' && letter === ']') list = false;
      else if (letter === end && !list) {
        const inner = this.text.slice(this.#at + 1, at);
        this.#at = at + 1;
        return { kind, text: kind === 'text' ? unescaped(inner) : inner.replaceAll('\\/', '/'), line };
      }
    }
    throw new AwkSyntaxError(this.text.slice(this.#at, this.#at + 20).split('\n')[0]!, line);
  }
}
