import type { Json } from './json';

export type Filter =
  | { readonly type: 'identity' }
  | { readonly type: 'literal'; readonly value: Json }
  | { readonly type: 'text'; readonly format: string | undefined; readonly parts: readonly (string | Filter)[] }
  | { readonly type: 'format'; readonly name: string }
  | { readonly type: 'index'; readonly of: Filter; readonly key: Filter }
  | { readonly type: 'slice'; readonly of: Filter; readonly from?: Filter; readonly to?: Filter }
  | { readonly type: 'each'; readonly of: Filter }
  | { readonly type: 'list'; readonly of?: Filter }
  | { readonly type: 'object'; readonly entries: readonly (readonly [key: Filter, value: Filter])[] }
  | { readonly type: 'minus'; readonly of: Filter }
  | { readonly type: 'pipe' | 'comma' | 'and' | 'or' | 'otherwise'; readonly left: Filter; readonly right: Filter }
  | { readonly type: 'binary'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly type: 'assign'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly type: 'if'; readonly condition: Filter; readonly yes: Filter; readonly no?: Filter }
  | { readonly type: 'try'; readonly body: Filter; readonly caught?: Filter }
  | {
      readonly type: 'reduce';
      readonly of: Filter;
      readonly as: readonly Shape[];
      readonly start: Filter;
      readonly step: Filter;
    }
  | {
      readonly type: 'foreach';
      readonly of: Filter;
      readonly as: readonly Shape[];
      readonly start: Filter;
      readonly step: Filter;
      readonly give?: Filter;
    }
  | { readonly type: 'as'; readonly of: Filter; readonly as: readonly Shape[]; readonly body: Filter }
  | { readonly type: 'define'; readonly definition: Definition; readonly body: Filter }
  | { readonly type: 'call'; readonly name: string; readonly words: readonly Filter[] }
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'label' | 'break'; readonly name: string; readonly body: Filter };

/** A destructuring pattern after `as`. */
export type Shape =
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'list'; readonly items: readonly Shape[] }
  | {
      readonly type: 'object';
      readonly entries: readonly { readonly key: Filter; readonly name?: string; readonly value?: Shape }[];
    };

export interface Definition {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: Filter;
}

/** A syntax error in a jq program. `spaces` is the padding that jq prints after the program's text. */
export class JqSyntaxError extends Error {
  constructor(
    message: string,
    readonly spaces = 0,
  ) {
    super(message);
  }
}

interface Token {
  readonly kind: 'number' | 'string' | 'field' | 'name' | 'variable' | 'format' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
  readonly parts?: readonly (string | Filter)[];
}

const keywords = new Set(
  'def if then elif else end as reduce foreach try catch label and or not __loc__ import include'.split(' '),
);
keywords.delete('not');
const pattern =
  /(?:\s+|#[^\n]*)*(?:(\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?)|(\.[A-Za-z_]\w*)|(\$[A-Za-z_]\w*(?:::\w+)*)|(@[A-Za-z0-9_]+)|([A-Za-z_]\w*(?:::\w+)*)|(\?\/\/=?|\/\/=|\|=|\+=|-=|\*=|\/=|%=|==|!=|<=|>=|\/\/|\.\.|[-+*/%<>=|,.:;()[\]{}?$"])|$|)/y;

class Parser {
  #at = 0;
  #token!: Token;
  #last = 0;

  constructor(private readonly text: string) {
    this.#go();
  }

  whole(): Filter {
    if (this.#token.kind === 'end') return { type: 'identity' };
    const filter = this.#pipe();
    if (!this.#is('$end')) this.#wrong();
    return filter;
  }

  /** Parses a text that consists only of definitions, such as jq's built-ins. */
  definitions(): Definition[] {
    const all: Definition[] = [];
    while (this.#takes('def')) all.push(this.#definition());
    return all;
  }

  #go(): void {
    this.#last = this.#token?.at ?? 0;
    pattern.lastIndex = this.#at;
    const match = pattern.exec(this.text)!;
    this.#at = pattern.lastIndex;
    const [, number, field, variable, format, name, sign] = match;
    const text = number ?? field ?? variable ?? format ?? name ?? sign;
    if (text === undefined) {
      if (this.#at < this.text.length) {
        this.#token = { kind: 'sign', text: 'INVALID_CHARACTER', at: this.#at };
        this.#wrong();
      }
      this.#token = { kind: 'end', text: '$end', at: this.#last };
      return;
    }
    const at = this.#at - text.length;
    if (sign === '"') {
      this.#token = { kind: 'string', text: 'QQSTRING_START', at, parts: this.#string() };
      return;
    }
    const kind = number
      ? 'number'
      : field
        ? 'field'
        : variable
          ? 'variable'
          : format
            ? 'format'
            : name
              ? 'name'
              : 'sign';
    this.#token = { kind, text, at };
  }

  /** Parses a string after its opening quote, including `\( )` interpolations. */
  #string(): (string | Filter)[] {
    const parts: (string | Filter)[] = [];
    let text = '';
    while (this.#at < this.text.length) {
      const letter = this.text[this.#at++]!;
      if (letter === '"') {
        parts.push(text);
        return parts;
      }
      if (letter !== '\\') {
        text += letter;
        continue;
      }
      const code = this.text[this.#at++];
      if (code === '(') {
        parts.push(text);
        text = '';
        this.#go();
        parts.push(this.#pipe());
        if (!this.#is(')')) this.#wrong();
        continue;
      }
      const unicode = code === 'u' ? /^[\da-fA-F]{4}/.exec(this.text.slice(this.#at))?.[0] : undefined;
      const simple = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f', '/': '/', '\\': '\\', '"': '"' }[code ?? ''];
      if (unicode) {
        text += String.fromCharCode(Number.parseInt(unicode, 16));
        this.#at += 4;
      } else if (simple !== undefined) text += simple;
      else {
        this.#token = { kind: 'sign', text: 'INVALID_CHARACTER', at: this.#at - 2 };
        this.#wrong();
      }
    }
    this.#token = { kind: 'end', text: '$end', at: this.#last };
    this.#wrong();
  }

  #is(text: string): boolean {
    return this.#token.text === text && this.#token.kind !== 'string';
  }

  #takes(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#go();
    return true;
  }

  #expect(text: string): void {
    if (!this.#takes(text)) this.#wrong();
  }

  #wrong(): never {
    const { kind, text, at } = this.#token;
    const names = {
      number: 'LITERAL',
      field: 'FIELD',
      name: 'IDENT',
      variable: "'$'",
      format: 'FORMAT',
      sign: `'${text}'`,
    };
    const shown =
      keywords.has(text) || text === 'INVALID_CHARACTER' ? text : ((names as Record<string, string>)[kind] ?? text);
    const expected = /^(?:IDENT|FIELD|LITERAL)$/.test(shown) ? ', expecting $end' : '';
    throw new JqSyntaxError(`syntax error, unexpected ${shown}${expected} (Unix shell quoting issues?)`, at);
  }

  #name(): string {
    const { kind, text } = this.#token;
    if (kind !== 'name') this.#wrong();
    this.#go();
    return text;
  }

  #variable(): string {
    const { kind, text } = this.#token;
    if (kind !== 'variable') this.#wrong();
    this.#go();
    return text.slice(1);
  }

  // Parsing filters, from lowest to highest precedence

  #pipe(): Filter {
    if (this.#takes('def')) {
      const definition = this.#definition();
      return { type: 'define', definition, body: this.#pipe() };
    }
    if (this.#takes('label')) {
      const name = this.#variable();
      this.#expect('|');
      return { type: 'label', name, body: this.#pipe() };
    }
    const left = this.#comma();
    if (!this.#takes('|')) return left;
    return { type: 'pipe', left, right: this.#pipe() };
  }

  #definition(): Definition {
    const name = this.#name();
    const parameters: string[] = [];
    if (this.#takes('(')) {
      do parameters.push(this.#token.kind === 'variable' ? `$${this.#variable()}` : this.#name());
      while (this.#takes(';'));
      this.#expect(')');
    }
    this.#expect(':');
    const body = this.#pipe();
    this.#expect(';');
    return { name, parameters, body };
  }

  #comma(): Filter {
    let left = this.#otherwise();
    while (this.#takes(',')) left = { type: 'comma', left, right: this.#otherwise() };
    return left;
  }

  #otherwise(): Filter {
    const left = this.#assigned();
    return this.#takes('//') ? { type: 'otherwise', left, right: this.#otherwise() } : left;
  }

  #assigned(): Filter {
    const left = this.#either();
    const operator = this.#token.text;
    if (this.#token.kind !== 'sign' || !/^(?:\/\/|[|+\-*/%])?=$/.test(operator)) return left;
    this.#go();
    return { type: 'assign', operator, left, right: this.#otherwise() };
  }

  #either(): Filter {
    let left = this.#both();
    while (this.#takes('or')) left = { type: 'or', left, right: this.#both() };
    return left;
  }

  #both(): Filter {
    let left = this.#compared();
    while (this.#takes('and')) left = { type: 'and', left, right: this.#compared() };
    return left;
  }

  #compared(): Filter {
    const left = this.#sum();
    const operator = this.#token.text;
    if (this.#token.kind !== 'sign' || !/^(?:[=!<>]=|[<>])$/.test(operator)) return left;
    this.#go();
    return { type: 'binary', operator, left, right: this.#sum() };
  }

  #sum(): Filter {
    return this.#operations(['+', '-'], () => this.#operations(['*', '/', '%'], () => this.#postfix()));
  }

  /** Reads operands with these signs between them, and joins them from the left. */
  #operations(signs: readonly string[], readOperand: () => Filter): Filter {
    let left = readOperand();
    while (this.#token.kind === 'sign' && signs.includes(this.#token.text)) {
      const operator = this.#token.text;
      this.#go();
      left = { type: 'binary', operator, left, right: readOperand() };
    }
    return left;
  }

  #postfix(): Filter {
    if (this.#takes('-')) return { type: 'minus', of: this.#postfix() };
    if (this.#takes('try')) {
      const body = this.#postfix();
      return { type: 'try', body, ...(this.#takes('catch') && { caught: this.#postfix() }) };
    }
    let filter = this.#term();
    for (;;) {
      if (this.#takes('?')) filter = { type: 'try', body: filter };
      else if (this.#token.kind === 'field') filter = this.#field(filter);
      else if (this.#takes('.')) {
        if (this.#token.kind === 'string') filter = { type: 'index', of: filter, key: this.#text() };
        else if (!this.#is('[')) this.#wrong();
      } else if (this.#takes('[')) filter = this.#bracket(filter);
      else if (this.#is('?//')) {
        // In `.a?//1`, the token `?//` is really `?` followed by `//`.
        this.#token = { ...this.#token, text: '//' };
        filter = { type: 'try', body: filter };
      } else if (this.#takes('as')) {
        const as = this.#shapes();
        this.#expect('|');
        return { type: 'as', of: filter, as, body: this.#pipe() };
      } else return filter;
    }
  }

  #field(of: Filter): Filter {
    const name = this.#token.text.slice(1);
    this.#go();
    return { type: 'index', of, key: { type: 'literal', value: name } };
  }

  #bracket(of: Filter): Filter {
    if (this.#takes(']')) return { type: 'each', of };
    const from = this.#is(':') ? undefined : this.#pipe();
    if (!this.#takes(':')) {
      this.#expect(']');
      return { type: 'index', of, key: from! };
    }
    const to = this.#is(']') ? undefined : this.#pipe();
    this.#expect(']');
    return { type: 'slice', of, ...(from && { from }), ...(to && { to }) };
  }

  #text(format?: string): Filter {
    const parts = this.#token.parts ?? this.#wrong();
    this.#go();
    if (parts.every((part) => typeof part === 'string')) return { type: 'literal', value: parts.join('') };
    return { type: 'text', format, parts };
  }

  #term(): Filter {
    const { kind, text } = this.#token;
    if (kind === 'number') {
      this.#go();
      return { type: 'literal', value: Number(text) };
    }
    if (kind === 'string') return this.#text();
    if (kind === 'format') {
      this.#go();
      return (this.#token as Token).kind === 'string' ? this.#text(text) : { type: 'format', name: text };
    }
    if (kind === 'variable') {
      this.#go();
      if (text !== '$__loc__') return { type: 'variable', name: text.slice(1) };
      const line = this.text.slice(0, this.#last).split('\n').length;
      return {
        type: 'literal',
        value: new Map<string, Json>([
          ['file', '<top-level>'],
          ['line', line],
        ]),
      };
    }
    if (kind === 'field') return this.#field({ type: 'identity' });
    if (this.#takes('..')) return { type: 'call', name: 'recurse', words: [] };
    if (this.#takes('.')) {
      if ((this.#token as Token).kind === 'string')
        return { type: 'index', of: { type: 'identity' }, key: this.#text() };
      return { type: 'identity' };
    }
    if (this.#takes('(')) {
      const filter = this.#pipe();
      this.#expect(')');
      return filter;
    }
    if (this.#takes('[')) {
      if (this.#takes(']')) return { type: 'list' };
      const of = this.#pipe();
      this.#expect(']');
      return { type: 'list', of };
    }
    if (this.#takes('{')) return this.#object();
    if (this.#takes('if')) return this.#condition();
    if (this.#takes('reduce') || this.#is('foreach')) return this.#fold(text === 'reduce');
    if (kind !== 'name' || keywords.has(text)) this.#wrong();
    this.#go();
    if (text === 'break') return { type: 'break', name: this.#variable(), body: { type: 'identity' } };
    const words: Filter[] = [];
    if (this.#takes('(')) {
      do words.push(this.#pipe());
      while (this.#takes(';'));
      this.#expect(')');
    }
    return { type: 'call', name: text, words };
  }

  #fold(reduces: boolean): Filter {
    if (!reduces) this.#go();
    const of = this.#source();
    this.#expect('as');
    const as = this.#shapes();
    this.#expect('(');
    const start = this.#pipe();
    this.#expect(';');
    const step = this.#pipe();
    const give = !reduces && this.#takes(';') ? this.#pipe() : undefined;
    this.#expect(')');
    return reduces
      ? { type: 'reduce', of, as, start, step }
      : { type: 'foreach', of, as, start, step, ...(give && { give }) };
  }

  /** Parses the source term of `reduce` or `foreach` with its suffixes, and stops before `as`. */
  #source(): Filter {
    let filter = this.#term();
    for (;;) {
      if (this.#takes('?')) filter = { type: 'try', body: filter };
      else if (this.#token.kind === 'field') filter = this.#field(filter);
      else if (this.#takes('[')) filter = this.#bracket(filter);
      else if (!this.#takes('.')) return filter;
    }
  }

  /** Parses a conditional after its `if` or `elif` keyword. */
  #condition(): Filter {
    const condition = this.#pipe();
    this.#expect('then');
    const yes = this.#pipe();
    if (this.#takes('elif')) return { type: 'if', condition, yes, no: this.#condition() };
    const no = this.#takes('else') ? this.#pipe() : undefined;
    this.#expect('end');
    return { type: 'if', condition, yes, ...(no && { no }) };
  }

  #object(): Filter {
    const entries: (readonly [Filter, Filter])[] = [];
    while (!this.#takes('}')) {
      const { kind, text } = this.#token;
      let key: Filter;
      let value: Filter | undefined;
      if (kind === 'variable') {
        value = this.#term();
        key = { type: 'literal', value: text.slice(1) };
      } else if (kind === 'name') {
        this.#go();
        key = { type: 'literal', value: text };
      } else if (this.#takes('(')) {
        key = this.#pipe();
        this.#expect(')');
      } else if (kind === 'string' || kind === 'format') key = this.#term();
      else if (kind === 'number') this.#wrong();
      else this.#wrong();
      if (this.#takes(':')) {
        value = this.#entry();
        while (this.#takes('|')) value = { type: 'pipe', left: value, right: this.#entry() };
      }
      entries.push([key, value ?? { type: 'index', of: { type: 'identity' }, key }]);
      if (!this.#is('}')) this.#expect(',');
    }
    return { type: 'object', entries };
  }

  /** Parses the value of an object entry, up to the next comma. */
  #entry(): Filter {
    return this.#otherwise();
  }

  #shapes(): Shape[] {
    const all = [this.#shape()];
    while (this.#takes('?//')) all.push(this.#shape());
    return all;
  }

  #shape(): Shape {
    const isName = this.#token.kind === 'variable';
    if (isName) return { type: 'name', name: this.#variable() };
    if (this.#takes('[')) {
      const items: Shape[] = [];
      do items.push(this.#shape());
      while (this.#takes(','));
      this.#expect(']');
      return { type: 'list', items };
    }
    this.#expect('{');
    const entries: { key: Filter; name?: string; value?: Shape }[] = [];
    do {
      const { kind, text } = this.#token;
      if (kind === 'variable') {
        this.#go();
        const key: Filter = { type: 'literal', value: text.slice(1) };
        entries.push({ key, name: text.slice(1), ...(this.#takes(':') && { value: this.#shape() }) });
        continue;
      }
      let key: Filter;
      if (kind === 'name') {
        this.#go();
        key = { type: 'literal', value: text };
      } else key = this.#term();
      this.#expect(':');
      entries.push({ key, value: this.#shape() });
    } while (this.#takes(','));
    this.#expect('}');
    return { type: 'object', entries };
  }
}

/** Parses a jq program. Throws `JqSyntaxError`. */
export function parseJq(text: string): Filter {
  return new Parser(text).whole();
}

export function parseDefinitions(text: string): Definition[] {
  return new Parser(text).definitions();
}
