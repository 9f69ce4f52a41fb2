import { parseDuration } from '../../formats/duration';
import type { Amount, Place, ScenarioProblem } from '../scenario/scenario';
import { resolvePlain } from './scalars';
import type { SourceDocument } from './source';
import type { Path, YamlMap, YamlValue } from './values';
import { isList, isMap } from './values';

/** Stops the reading of one part of a scenario; the message says what was expected there. */
export class Unreadable extends Error {
  constructor(
    readonly path: Path,
    message: string,
  ) {
    super(message);
  }
}

/** One value of a scenario file with its way there: every reading says what it wants, or throws `Unreadable`. */
export class Value {
  constructor(
    /** Absent where nobody asks for a place. */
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

  at(key: string): Value {
    return new Value(this.document, [...this.path, key], isMap(this.value) ? this.value[key] : undefined);
  }

  /** The entries of a mapping; only the named keys may be in it, if any are named. */
  entries(...known: string[]): [string, Value][] {
    if (!isMap(this.value)) return this.fail('must be a mapping');
    const unknown = known.length > 0 ? Object.keys(this.value).find((key) => !known.includes(key)) : undefined;
    if (unknown !== undefined) {
      throw new Unreadable([...this.path, unknown], `"${unknown}" is not known here: ${known.join(', ')} are`);
    }
    return Object.keys(this.value).map((key) => [key, this.at(key)]);
  }

  /** The items of a list; a single value is a list of one. */
  items(): Value[] {
    if (!isList(this.value)) return [this];
    return this.value.map((item, index) => new Value(this.document, [...this.path, index], item));
  }

  /** A single value as a text; a mapping or a list has none. */
  get #plain(): string {
    return typeof this.value === 'object' ? '' : String(this.value ?? '');
  }

  get isMap(): boolean {
    return isMap(this.value);
  }

  text(): string {
    if (typeof this.value === 'string') return this.value;
    return typeof this.value === 'number' ? this.#written() : this.fail('must be a text');
  }

  flag(): boolean {
    if (this.value === undefined) return false;
    return typeof this.value === 'boolean' ? this.value : this.fail('must be true or false');
  }

  whole(low = 0, high = Number.MAX_SAFE_INTEGER): number {
    const value = /^\d+$/.test(this.#plain) ? Number(this.value) : this.value;
    if (typeof value === 'number' && Number.isInteger(value) && value >= low && value <= high) return value;
    return this.fail(`must be a whole number from ${low}${high === Number.MAX_SAFE_INTEGER ? '' : ` to ${high}`}`);
  }

  /** What a parser makes of the text; its refusal becomes one of this value. */
  read<T>(parse: (text: string) => T): T {
    const text = this.text();
    try {
      return parse(text);
    } catch (error) {
      return this.fail(`can't be read: ${(error as Error).message}`);
    }
  }

  /** An entry of a mapping whose keys are the names of its items. */
  named(name: string): Value {
    if (this.isPresent && !this.isMap) this.fail('must be a mapping');
    return new Value(this.document, this.path, { name, ...(this.value as YamlMap | null) });
  }

  oneOf<T extends string>(...words: T[]): T {
    const found = words.find((word) => word === this.#plain);
    return found ?? this.fail(`must be ${words.slice(0, -1).join(', ')} or ${words.at(-1)}`);
  }

  texts(): Record<string, string> {
    return Object.fromEntries(
      this.entries().map(([key, value]) => {
        if (value.isMap || isList(value.value)) return value.fail('must be a text');
        return [key, typeof value.value === 'string' ? value.value : value.isPresent ? value.#written() : ''];
      }),
    );
  }

  /** A value that isn't quoted, as the file has it: a tag `1.10` isn't the number 1.1. */
  #written(): string {
    const place = this.document?.locate(this.path).value;
    const text = place ? this.document!.text.slice(place.start, place.end) : '';
    return resolvePlain(text) === this.value ? text : String(this.value);
  }

  /** Milliseconds. */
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

/** Where a value stands: its key, if it has one. */
function placeOf(document: SourceDocument, path: Path): Place {
  const { key, value } = document.locate(path);
  return key ?? value;
}

/** Reads one part; what cannot be understood becomes a problem, and the rest goes on. */
export function attempt<T>(document: SourceDocument, problems: ScenarioProblem[], read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    problems.push({ place: placeOf(document, error.path), message: error.message });
    return undefined;
  }
}
