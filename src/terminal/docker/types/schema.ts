import { isLargeInteger } from '../../../api/exact-integers';
import { goFields } from '../../../api/go-types';
import type { GoField } from '../../../formats/template';
import { GoBytes, GoDuration, GoNil, GoPointer, GoStruct, typedList, valueOfMissing } from '../../../formats/template';
import { engineTypes, newerTypes } from './engine-types';
import { Duration, Time } from './time';

/** A file mode that prints as in Go, such as `-r--r--r--`. */
class GoFileMode extends GoDuration {}

interface Field extends GoField {
  readonly type: string;
}

/** Decodes JSON values into the Go types of `engineTypes`. */
class GoSchema {
  readonly #structs = new Map<string, readonly Field[]>();

  constructor(private readonly texts: Readonly<Record<string, string>>) {}

  /** Resolves a type alias to its underlying type. */
  #plain(type: string): string {
    const text = this.texts[type];
    return text?.startsWith('= ') ? text.slice(2) : type;
  }

  /**
   * Decodes a parsed JSON value as Go would into a variable of `type`. A missing value becomes the type's zero value.
   */
  decode(value: unknown, type: string): unknown {
    if (type.startsWith('*'))
      return value === null || value === undefined ? new GoNil(type) : this.#pointer(value, type);
    if (type === 'string') return value ?? '';
    if (type === '[]byte') return new GoBytes((value as string | undefined) ?? '');
    if (type.startsWith('[')) {
      const of = type.slice(type.indexOf(']') + 1);
      if (!Array.isArray(value)) return new GoNil(type);
      return typedList(
        value.map((one) => this.decode(one, of)),
        type,
      );
    }
    if (type.startsWith('map[')) return this.#map(value, type);
    switch (type) {
      case 'any':
        return value ?? undefined;
      case 'bool':
        return value ?? false;
      case 'time.Time':
        return new Time((value as string | undefined) ?? '0001-01-01T00:00:00Z');
      case 'time.Duration':
        return new Duration(Number(value ?? 0));
      case 'fs.FileMode':
        return new GoFileMode(Number(value ?? 0), fileMode(Number(value ?? 0)));
      case 'struct':
        return new GoStruct('struct {}', [], []);
    }
    const plain = this.#plain(type);
    if (plain !== type) return this.decode(value, plain);
    if (isLargeInteger(value)) return BigInt(value);
    return type in this.texts ? this.#struct(value, type, type) : (value ?? 0);
  }

  #pointer(value: unknown, type: string): unknown {
    const of = type.slice(1);
    const plain = this.#plain(of);
    if (plain in this.texts) return this.#struct(value, plain, type);
    const target = this.decode(value, plain);
    return typeof target === 'object' ? target : new GoPointer(type, target);
  }

  #map(value: unknown, type: string): unknown {
    if (typeof value !== 'object' || value === null) return new GoNil(type);
    const of = type.slice(type.indexOf(']') + 1);
    const map = Object.fromEntries(Object.entries(value).map(([key, one]) => [key, this.decode(one, of)]));
    if (of !== 'any') Object.defineProperty(map, valueOfMissing, { value: this.decode(undefined, of) });
    return map;
  }

  #struct(value: unknown, type: string, typeName: string): GoStruct {
    const object = (value ?? {}) as Readonly<Record<string, unknown>>;
    const fields = this.#fields(type);
    const values = fields.map((field) =>
      this.decode(field.embedded && field.json === '' ? object : object[field.json], field.type),
    );
    return new GoStruct(typeName, fields, values);
  }

  #fields(type: string): readonly Field[] {
    let fields = this.#structs.get(type);
    if (!fields) {
      fields = goFields(this.texts[type]!).map(({ optional, ...field }) => ({
        ...field,
        optional: optional && field.type.startsWith('*') ? 'nil' : optional,
      }));
      this.#structs.set(type, fields);
    }
    return fields;
  }
}

function fileMode(mode: number): string {
  const letters = 'rwxrwxrwx';
  return `-${[...letters].map((letter, place) => ((mode >> (8 - place)) & 1 ? letter : '-')).join('')}`;
}

const schema = new GoSchema(engineTypes);
/** The schema of CLI 29, without the fields that engines of version 29 dropped. */
const newerSchema = new GoSchema({ ...engineTypes, ...newerTypes });

/** Converts an engine response to the Go value that `--format` templates see. `type` is a key of `engineTypes`. */
export function toGoValue(value: unknown, type: string, isNewer = false): unknown {
  return (isNewer ? newerSchema : schema).decode(value, type);
}
