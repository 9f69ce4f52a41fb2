import { parseDuration } from '../../formats/duration';
import { resolvePlain } from './scalars';
import type { SourceDocument } from './source';
import type { Path, YamlMap, YamlValue } from './values';
import { isList, isMap } from './values';

/** Offsets into the text of the file. */
export interface Place {
  readonly start: number;
  readonly end: number;
}

/** An error in a scenario, a lesson or a cluster's description. */
export interface ReadProblem {
  readonly place: Place;
  readonly message: string;
}

/** A number to compare with: `3`, `>= 2`, `< 5`. */
export interface Amount {
  readonly relation: '=' | '>=' | '<=' | '>' | '<';
  readonly number: number;
}

/** Thrown when a value in a file can't be read. The message says what was expected. */
export class Unreadable extends Error {
  constructor(
    readonly path: Path,
    message: string,
  ) {
    super(message);
  }
}

/** A YAML value with its path. Each accessor returns the expected type, or throws `Unreadable`. */
export class ValueReader {
  constructor(
    /** The source document, or undefined if no positions are needed. */
    private readonly document: SourceDocument | undefined,
    readonly path: Path,
    readonly value: YamlValue | undefined,
  ) {}

  get place(): Place {
    return placeOf(this.document!, this.path);
  }

  get isPresent(): boolean {
    return this.value !== undefined && this.value !== null;
  }

  at(key: string): ValueReader {
    return new ValueReader(this.document, [...this.path, key], isMap(this.value) ? this.value[key] : undefined);
  }

  /** Returns a mapping's entries. If `known` lists any keys, other keys are refused. */
  entries(...known: string[]): [string, ValueReader][] {
    if (!isMap(this.value)) return this.fail('must be a mapping');
    const unknown = known.length > 0 ? Object.keys(this.value).find((key) => !known.includes(key)) : undefined;
    if (unknown !== undefined) {
      throw new Unreadable([...this.path, unknown], `"${unknown}" is not known here: use ${known.join(', ')}`);
    }
    return Object.keys(this.value).map((key) => [key, this.at(key)]);
  }

  /** Returns a list's items. A single value counts as a list of one. */
  items(): ValueReader[] {
    if (!isList(this.value)) return [this];
    return this.value.map((item, index) => new ValueReader(this.document, [...this.path, index], item));
  }

  /** The scalar as a trimmed string, or an empty string for a mapping or list. */
  get #plain(): string {
    return typeof this.value === 'object' ? '' : String(this.value ?? '').trim();
  }

  get isMap(): boolean {
    return isMap(this.value);
  }

  /** True for a number, with or without quotes. */
  get isNumber(): boolean {
    return typeof this.value === 'number' || /^[-+]?[\d.]+$/.test(this.#plain);
  }

  text(): string {
    if (typeof this.value === 'string') return this.value;
    return typeof this.value === 'number' ? this.#written() : this.fail('must be a string');
  }

  flag(): boolean {
    if (this.value === undefined) return false;
    if (/^(?:true|yes|on)$/i.test(this.#plain)) return true;
    return /^(?:false|no|off)$/i.test(this.#plain) ? false : this.fail('must be true or false');
  }

  whole(low = 0, high = Number.MAX_SAFE_INTEGER): number {
    const value = /^\d+$/.test(this.#plain) ? Number(this.value) : this.value;
    if (typeof value === 'number' && Number.isInteger(value) && value >= low && value <= high) return value;
    return this.fail(`must be a whole number from ${low}${high === Number.MAX_SAFE_INTEGER ? '' : ` to ${high}`}`);
  }

  /** Parses the value's text with a callback, and reports the callback's error at this value. */
  read<T>(parse: (text: string) => T): T {
    const text = this.text();
    try {
      return parse(text);
    } catch (error) {
      return this.fail(`can't be read: ${(error as Error).message}`);
    }
  }

  /** Returns this mapping with a `name` entry added, for items that are listed by name. */
  named(name: string): ValueReader {
    if (this.isPresent && !this.isMap) this.fail('must be a mapping');
    return new ValueReader(this.document, this.path, { name, ...(this.value as YamlMap | null) });
  }

  /** Returns the keyword that the value matches, ignoring case, because `docker node ls` prints `Ready` and `Drain`. */
  oneOf<T extends string>(...words: T[]): T {
    const text = (typeof this.value === 'number' ? this.#written() : this.#plain).toLowerCase();
    const found = words.find((word) => word.toLowerCase() === text);
    return found ?? this.fail(`must be ${words.slice(0, -1).join(', ')} or ${words.at(-1)}`);
  }

  texts(): Record<string, string> {
    return Object.fromEntries(
      this.entries().map(([key, value]) => {
        if (value.isMap || isList(value.value)) return value.fail('must be a string');
        return [key, typeof value.value === 'string' ? value.value : value.isPresent ? value.#written() : ''];
      }),
    );
  }

  /** Returns an unquoted scalar as written in the file: the tag `1.10` isn't the number 1.1. */
  #written(): string {
    const place = this.document?.locate(this.path).value;
    const text = place ? this.document!.text.slice(place.start, place.end) : '';
    return resolvePlain(text) === this.value ? text : String(this.value);
  }

  /** Reads a duration and returns it in milliseconds. */
  duration(): number {
    try {
      return parseDuration(this.text()) / 1e6;
    } catch {
      return this.fail('must be a duration such as 30s or 1m30s');
    }
  }

  amount(): Amount {
    const [, relation = '=', number] = /^(>=|<=|>|<|=)?\s*(\d+)$/.exec(this.#plain) ?? [];
    if (number === undefined) return this.fail('must be a number, or one with >=, <=, > or < before it');
    return { relation: relation as Amount['relation'], number: Number(number) };
  }

  fail(message: string): never {
    const name = this.path.at(-1);
    throw new Unreadable(this.path, typeof name === 'string' ? `"${name}" ${message}` : message);
  }
}

/** Returns the range of a value's key, or of the value if it has no key. */
function placeOf(document: SourceDocument, path: Path): Place {
  const { key, value } = document.locate(path);
  return key ?? value;
}

/** Runs a read callback. An `Unreadable` error becomes an entry of `problems`, so that the caller can continue. */
export function readOrReport<T>(document: SourceDocument, problems: ReadProblem[], read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    problems.push({ place: placeOf(document, error.path), message: error.message });
    return undefined;
  }
}
