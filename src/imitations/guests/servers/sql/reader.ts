import type { SqlValue } from './client';

export type Value = SqlValue;
export type ServerDialect = 'postgres' | 'mysql';
export type Dialect = ServerDialect | 'sqlite';

/** What a database refuses, with MySQL's number where there is one. */
export class SqlError extends Error {
  constructor(
    message: string,
    readonly code = '1064 (42000)',
  ) {
    super(message);
  }
}

interface Token {
  readonly kind: 'word' | 'quoted' | 'text' | 'number' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
}

const pattern =
  /\s+|--[^\n]*|\/\*[\s\S]*?\*\/|(?<text>'(?:[^'\\]|''|\\[\s\S])*')|(?<quoted>"(?:[^"\\]|""|\\.)*"|`[^`]*`)|(?<number>\d+(?:\.\d+)?)|(?<word>@{0,2}[A-Za-z_\u0080-\uffff][\w$\u0080-\uffff]*)|(?<sign><>|<=|>=|!=|\|\||::|[^\s])/gy;

/** In PostgreSQL a backslash means something only behind `E'`, and the body of a function stands between `$$`. */
const ofPostgres = `${/(?<body>\$(?<mark>\w*)\$(?<inner>[\s\S]*?)\$\k<mark>\$)/.source}|${pattern.source.replace('(?<text>', "(?<text>'(?:[^']|'')*'|[eE]")}`;

const patterns = { postgres: new RegExp(ofPostgres, 'gy'), mysql: new RegExp(`#[^\\n]*|${pattern.source}`, 'gy') };

/** MySQL runs what dumps write in comments with a version. Only these change anything here. */
const conditional = /\/\*!\d* ?(?:IF NOT EXISTS|DROP DATABASE|SET [^*]*FOREIGN_KEY_CHECKS)[^*]*\*\//g;
const blank = (text: string): string => ' '.repeat(text.length);

/** The lines from `DELIMITER $$` to the next such line. */
const delimited = /^([ \t]*delimiter +(\S+).*)((?:\r?\n(?![ \t]*delimiter ).*)*)/gim;

/** Statements with the usual end in place of a delimiter of their own. A semicolon ends none of those. All words keep their places. */
const withSemicolons = (source: string): string =>
  source.replace(delimited, (_, line: string, mark: string, statements: string) => {
    if (mark === ';') return blank(line) + statements;
    const ends = new RegExp(`'(?:[^'\\\\]|\\\\.)*'|-- .*|${mark.replace(/\W/g, '\\$&')}|;`, 'g');
    return (
      blank(line) + statements.replace(ends, (one) => (one === mark ? ';'.padEnd(one.length) : one === ';' ? ' ' : one))
    );
  });

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', 0: '\0' };

function tokensOf(source: string, dialect: Dialect): readonly Token[] {
  const tokens: Token[] = [];
  for (const match of source.matchAll(dialect === 'mysql' ? patterns.mysql : patterns.postgres)) {
    const [kind, text] = Object.entries(match.groups ?? {}).find(([, one]) => one !== undefined) ?? [];
    if (text === undefined) continue;
    const quote = text.at(-1)!;
    const bare = (): string => {
      const inner = text.slice(text.indexOf(quote) + 1, -1).replaceAll(quote + quote, quote);
      return dialect === 'mysql' || text[0] !== quote
        ? inner.replace(/\\([\s\S])/g, (_, one: string) => escapes[one] ?? one)
        : inner;
    };
    if (kind === 'text' || (kind === 'quoted' && quote === '"' && dialect === 'mysql'))
      tokens.push({ kind: 'text', text: bare(), at: match.index });
    else if (kind === 'body') tokens.push({ kind: 'text', text: match.groups!.inner!, at: match.index });
    else if (kind === 'quoted') tokens.push({ kind, text: bare(), at: match.index });
    else tokens.push({ kind: kind as Token['kind'], text, at: match.index });
  }
  return tokens;
}

/** Goes through a text of SQL, word by word. */
export class Reader {
  readonly #tokens: readonly Token[];
  #next = 0;
  readonly source: string;

  constructor(
    source: string,
    readonly dialect: Dialect,
  ) {
    this.source = (dialect === 'mysql' ? withSemicolons(source) : source).replace(conditional, (all) =>
      all.replace(/^\/\*!\d*|\*\/$/g, blank),
    );
    this.#tokens = tokensOf(this.source, dialect);
  }

  get #token(): Token {
    return this.#tokens[this.#next] ?? { kind: 'end', text: '', at: this.source.length };
  }

  get atEnd(): boolean {
    return this.#next >= this.#tokens.length;
  }

  /** Where the next word begins. */
  get at(): number {
    return this.#token.at;
  }

  /** The text between a place and the next word. */
  since(at: number): string {
    return this.source.slice(at, this.at).trim();
  }

  /** Takes words if they come next, in any case of their letters: `take('if not exists')`. */
  take(words: string): boolean {
    // Most tries fail at the first letter.
    if (this.#tokens[this.#next]?.text[0]?.toLowerCase()[0] !== words[0]) return false;
    const wanted = words.split(' ');
    const fits = wanted.every((word, index) => {
      const { kind, text } = this.#tokens[this.#next + index] ?? {};
      return (kind === 'word' || kind === 'sign') && text!.toLowerCase() === word;
    });
    if (fits) this.#next += wanted.length;
    return fits;
  }

  need(words: string): void {
    if (!this.take(words)) throw this.unknown();
  }

  /** Throws when a clause is left over. A statement asks that before it changes anything. */
  needEnd(): void {
    if (!this.atEnd && !this.sees(';')) throw this.unknown();
  }

  /** Whether a word comes next; it stays. */
  sees(word: string): boolean {
    const before = this.#next;
    const found = this.take(word);
    this.#next = before;
    return found;
  }

  seesName(pattern: RegExp): boolean {
    return pattern.test(this.#token.text.toLowerCase());
  }

  number(): number | undefined {
    return this.#token.kind === 'number' ? Number(this.#tokens[this.#next++]!.text) : undefined;
  }

  text(): string | undefined {
    return this.#token.kind === 'text' ? this.#tokens[this.#next++]!.text : undefined;
  }

  /** A name, in quotes or not. PostgreSQL writes those without quotes small. */
  name(): string {
    const { kind, text } = this.#token;
    if (kind !== 'word' && kind !== 'quoted') throw this.unknown();
    this.#next++;
    return kind === 'word' && this.dialect === 'postgres' ? text.toLowerCase() : text;
  }

  /** `a, b, c`, each read by a function. */
  list<Item>(read: () => Item): Item[] {
    const items = [read()];
    while (this.take(',')) items.push(read());
    return items;
  }

  /** Takes the first of several phrases that comes next. */
  takeAny(...phrases: readonly string[]): boolean {
    return phrases.some((words) => this.take(words));
  }

  /** Passes over the rest of an item of a list. */
  skipItem(): void {
    while (!this.atEnd && ![',', ')', ';'].some((sign) => this.sees(sign))) {
      if (this.sees('(')) this.skipBrackets();
      else this.skip();
    }
  }

  /** Passes over what stands in brackets, if they come next. */
  skipBrackets(): void {
    if (!this.take('(')) return;
    while (!this.atEnd && !this.take(')')) {
      if (this.sees('(')) this.skipBrackets();
      else this.skip();
    }
  }

  /** Passes over a word. */
  skip(): void {
    this.#next++;
  }

  /** Passes over the rest of a statement. */
  skipStatement(): void {
    while (!this.atEnd && !this.sees(';')) this.skip();
  }

  /** What is valid SQL elsewhere may not be known here: no syntax error is claimed. */
  unknown(): SqlError {
    const near = this.atEnd ? 'the end' : `"${this.#token.text}"`;
    return new SqlError(`the simulated database doesn't know this statement, from ${near} on`);
  }
}
