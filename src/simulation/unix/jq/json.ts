/** A JSON value. Objects are Maps, which keep their key order even for keys that look like numbers. */
export type Json = null | boolean | number | string | Json[] | JsonObject;
export type JsonObject = Map<string, Json>;

/** A JSON parse error, with the real jq's message. */
export class JsonError extends Error {}

const unfinished = Symbol('no value yet');

/** Parses a stream of JSON values, and reports error positions as jq's own parser does. */
export class JsonReader {
  #at = 0;
  #line = 1;
  #column = 0;
  #token = '';
  #next: Json | typeof unfinished = unfinished;
  /** The stack of unclosed arrays and objects, each with the key that still needs its value. */
  readonly #open: { readonly value: Json[] | JsonObject; key?: string }[] = [];

  constructor(private readonly text: string) {}

  /** The number of lines read up to the end of the last value. */
  get lines(): number {
    const end = this.text.indexOf('\n', this.#at - 1);
    const read = this.text.slice(0, end < 0 ? this.text.length : end + 1);
    return read.split('\n').length - 1;
  }

  /** Returns the next value, or undefined at the end. Throws `JsonError`. */
  next(): Json | undefined {
    while (this.#at < this.text.length) {
      const letter = this.text[this.#at++]!;
      this.#column++;
      if (letter === '\n') {
        this.#line++;
        this.#column = 0;
      }
      if (letter === '"') {
        this.#word();
        this.#put(this.#string());
      } else if (/[[\]{},: \t\r\n]/.test(letter)) {
        this.#word();
        // A top-level number or literal ends at the delimiter that follows it.
        if (this.#open.length === 0 && this.#next !== unfinished && /[\s[{]/.test(letter)) {
          if (/[[{]/.test(letter)) this.#back();
          return this.#taken();
        }
        this.#sign(letter);
      } else this.#token += letter;
      if (this.#open.length === 0 && this.#next !== unfinished) return this.#taken();
    }
    this.#word(true);
    if (this.#open.length > 0) this.#fail('Unfinished JSON term', true);
    return this.#next === unfinished ? undefined : this.#taken();
  }

  #back(): void {
    this.#at--;
    this.#column--;
  }

  #taken(): Json {
    const value = this.#next as Json;
    this.#next = unfinished;
    return value;
  }

  #fail(message: string, atEnd = false): never {
    const place = `line ${this.#line}, column ${this.#column}`;
    throw new JsonError(`${message} at ${atEnd ? 'EOF at ' : ''}${place}`);
  }

  #put(value: Json): void {
    if (this.#next !== unfinished) this.#fail('Expected separator between values');
    this.#next = value;
  }

  /** Parses the pending token as a number, `true`, `false` or `null`. */
  #word(atEnd = false): void {
    const word = this.#token;
    if (word === '') return;
    this.#token = '';
    const known: Readonly<Record<string, Json>> = { true: true, false: false, null: null, nan: Number.NaN };
    if (Object.hasOwn(known, word)) this.#put(known[word]!);
    else if (/^-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?$/.test(word)) this.#put(inRange(Number(word)));
    else this.#fail('Invalid numeric literal', atEnd);
  }

  #string(): string {
    const from = this.#at;
    for (; this.#at < this.text.length; this.#at++) {
      const letter = this.text[this.#at]!;
      this.#column++;
      if (letter === '\n') {
        this.#line++;
        this.#column = 0;
      }
      if (letter === '\\') {
        this.#at++;
        this.#column++;
      } else if (letter === '"') {
        const inner = this.text.slice(from, this.#at++);
        if (!inner.includes('\\')) return inner;
        try {
          // jq allows raw newlines in strings.
          return JSON.parse(`"${inner.replaceAll('\n', '\\n').replaceAll('\t', '\\t')}"`) as string;
        } catch {
          this.#fail('Invalid escape');
        }
      }
    }
    this.#fail('Unfinished string', true);
  }

  #sign(letter: string): void {
    const top = this.#open.at(-1);
    const next = this.#next;
    if (letter === '[' || letter === '{') {
      if (next !== unfinished) this.#fail('Expected separator between values');
      this.#open.push({ value: letter === '[' ? [] : new Map() });
    } else if (letter === ':') {
      if (!top) this.#fail("':' not as part of an object");
      if (next === unfinished) this.#fail("Expected string key before ':'");
      if (Array.isArray(top.value)) this.#fail("':' not as part of an object");
      if (top.key !== undefined) this.#fail("':' should follow a key");
      if (typeof next !== 'string') this.#fail('Object keys must be strings');
      top.key = this.#taken() as string;
    } else if (letter === ',') {
      if (next === unfinished) this.#fail("Expected value before ','");
      if (!top) this.#fail("',' not as part of an object or array");
      this.#add(top);
    } else if (letter === ']') {
      if (!top || !Array.isArray(top.value)) this.#fail("Unmatched ']'");
      if (next !== unfinished) this.#add(top);
      else if (top.value.length > 0) this.#fail('Expected another array element');
      this.#open.pop();
      this.#next = top.value;
    } else if (letter === '}') {
      if (!top || Array.isArray(top.value)) this.#fail("Unmatched '}'");
      if (next !== unfinished) this.#add(top);
      else if (top.value.size > 0 || top.key !== undefined) this.#fail('Expected another key-value pair');
      this.#open.pop();
      this.#next = top.value;
    }
  }

  #add(top: { readonly value: Json[] | JsonObject; key?: string }): void {
    if (Array.isArray(top.value)) top.value.push(this.#taken());
    else if (top.key === undefined) this.#fail('Objects must consist of key:value pairs');
    else {
      top.value.set(top.key, this.#taken());
      delete top.key;
    }
  }
}

const inRange = (value: number): number =>
  Number.isFinite(value) ? value : value > 0 ? Number.MAX_VALUE : -Number.MAX_VALUE;

/** Parses exactly one JSON value. Throws `JsonError`. */
export function parseJson(text: string): Json {
  const reader = new JsonReader(text);
  const value = reader.next();
  if (value === undefined) throw new JsonError('Expected JSON value');
  if (reader.next() !== undefined) throw new JsonError('Unexpected extra JSON values');
  return value;
}

/** Formats a number as jq does, with up to 17 significant digits. */
export function numberText(value: number): string {
  if (Number.isNaN(value)) return 'null';
  const [digits = '0', power = '0'] = inRange(value).toExponential().split('e');
  const significant = digits.replace(/[-.]/g, '');
  const point = Number(power) + 1;
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';
  const sign = value < 0 ? '-' : '';
  if (point <= -4 || point > significant.length + 15) {
    const exponent = `${point > 0 ? '+' : '-'}${String(Math.abs(point - 1)).padStart(2, '0')}`;
    return `${sign}${significant[0]}${significant.length > 1 ? `.${significant.slice(1)}` : ''}e${exponent}`;
  }
  if (point <= 0) return `${sign}0.${'0'.repeat(-point)}${significant}`;
  const whole = significant.slice(0, point).padEnd(point, '0');
  return sign + whole + (significant.length > point ? `.${significant.slice(point)}` : '');
}

const shortEscapes: Readonly<Record<string, string>> = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\b': '\\b',
  '\f': '\\f',
};

function quoted(text: string, ascii: boolean): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are escaped in JSON
  const inner = text.replace(/["\\\x00-\x1f\x7f]/g, (one) => {
    if (one === '"' || one === '\\') return `\\${one}`;
    return shortEscapes[one] ?? `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`;
  });
  if (!ascii) return `"${inner}"`;
  return `"${inner.replace(/[\x80-\uffff]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)}"`;
}

export interface JsonStyle {
  /** The indentation per level. Without it, the output is a single line. */
  readonly indent?: string;
  readonly sorted?: boolean;
  readonly ascii?: boolean;
  readonly colours?: boolean;
}

const colours = { null: '1;30', boolean: '0;39', number: '0;39', string: '0;32', array: '1;39', object: '1;39' };

/** Serializes a value as JSON. */
export function jsonText(value: Json, style: JsonStyle = {}, level = 0): string {
  const { indent, sorted, ascii = false } = style;
  const colour = (text: string, kind: string) => (style.colours ? `\x1b[${kind}m${text}\x1b[0m` : text);
  const line = (depth: number) => (indent === undefined ? '' : `\n${indent.repeat(depth)}`);
  if (value === null) return colour('null', colours.null);
  if (typeof value === 'boolean') return colour(String(value), colours.boolean);
  if (typeof value === 'number') return colour(numberText(value), colours.number);
  if (typeof value === 'string') return colour(quoted(value, ascii), colours.string);
  const list = Array.isArray(value);
  const [open, close] = list ? ['[', ']'] : ['{', '}'];
  if ((list ? value.length : value.size) === 0) return colour(`${open}${close}`, colours.array);
  const names = list ? [] : sorted ? [...value.keys()].sort(byCodePoint) : [...value.keys()];
  const items = list
    ? value.map((one) => jsonText(one, style, level + 1))
    : names.map(
        (name) =>
          (style.colours ? `\x1b[0m\x1b[34;1m${quoted(name, ascii)}\x1b[0m\x1b[1;39m` : quoted(name, ascii)) +
          `:${indent === undefined ? '' : ' '}${style.colours ? '\x1b[0m' : ''}${jsonText(value.get(name)!, style, level + 1)}`,
      );
  if (!style.colours) return open + items.map((item) => line(level + 1) + item).join(',') + line(level) + close;
  const parts = items.map((item, index) => `${index > 0 ? '\x1b[1;39m,' : ''}${line(level + 1)}${item}\x1b[0m`);
  return `\x1b[1;39m${open}${parts.join('')}\x1b[1;39m${line(level)}\x1b[1;39m${close}\x1b[0m`;
}

/** Compares strings in the order in which jq sorts keys. */
export function byCodePoint(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

export type JsonType = keyof typeof colours;

export function typeOf(value: Json): JsonType {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return value instanceof Map ? 'object' : (typeof value as JsonType);
}

const ranks = ['null', 'false', 'true', 'number', 'string', 'array', 'object'];
const rank = (value: Json): number => ranks.indexOf(typeof value === 'boolean' ? String(value) : typeOf(value));

/** Compares two values in jq's order: null, false, true, numbers, strings, arrays, objects. */
export function compareJson(a: Json, b: Json): number {
  if (rank(a) !== rank(b)) return rank(a) - rank(b);
  if (typeof a === 'number') return a < (b as number) ? -1 : a > (b as number) ? 1 : 0;
  if (typeof a === 'string') return byCodePoint(a, b as string);
  if (Array.isArray(a)) {
    const other = b as Json[];
    for (let index = 0; index < a.length && index < other.length; index++) {
      const order = compareJson(a[index]!, other[index]!);
      if (order !== 0) return order;
    }
    return a.length - other.length;
  }
  if (!(a instanceof Map)) return 0;
  const other = b as JsonObject;
  const names = [...a.keys()].sort(byCodePoint);
  const order = compareJson(names, [...other.keys()].sort(byCodePoint));
  if (order !== 0) return order;
  for (const name of names) {
    const ofKey = compareJson(a.get(name)!, other.get(name)!);
    if (ofKey !== 0) return ofKey;
  }
  return 0;
}
