/** The wire format of Protocol Buffers, without schemas: callers name fields by their numbers. */

/** A protobuf message to encode. An array repeats its field, and numbers must be non-negative integers. */
export interface Fields {
  readonly [field: number]: Value | readonly Value[] | undefined;
}
type Value = number | string | Uint8Array | Fields;

const [varying, eightBytes, delimited, fourBytes] = [0, 1, 2, 5];

function varint(value: number): Uint8Array {
  const bytes: number[] = [];
  let rest = value;
  for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push((rest % 128) + 128);
  return Uint8Array.of(...bytes, rest);
}

export function encode(fields: Fields): Buffer {
  const parts: Uint8Array[] = [];
  for (const [field, values] of Object.entries(fields)) {
    for (const value of [values ?? []].flat() as Value[]) {
      if (typeof value === 'number') {
        parts.push(varint(Number(field) * 8 + varying), varint(value));
        continue;
      }
      const bytes =
        typeof value === 'string' ? Buffer.from(value) : value instanceof Uint8Array ? value : encode(value);
      parts.push(varint(Number(field) * 8 + delimited), varint(bytes.length), bytes);
    }
  }
  return Buffer.concat(parts);
}

/** Converts a string map to the value of a protobuf map field. */
export const pairs = (map: Readonly<Record<string, string>>): Fields[] =>
  Object.entries(map).map(([key, value]) => ({ 1: key, 2: value }));

const malformed = () => new Error('cannot parse invalid wire-format data');
const nothing = Buffer.alloc(0);
/** The maximum number of fields in a message. No build needs more. */
const mostFields = 65_536;

/** A decoded protobuf message. A missing field, or one of another type, reads as its zero value. */
export class Message {
  readonly #fields: (readonly [field: number, value: bigint | Buffer])[] = [];

  /** Throws if the bytes aren't a valid message. */
  constructor(bytes: Buffer) {
    let at = 0;
    const take = (length: number): Buffer => {
      if (length > bytes.length - at) throw malformed();
      at += length;
      return bytes.subarray(at - length, at);
    };
    const number = (): bigint => {
      let value = 0n;
      for (let shift = 0n; shift < 70n && at < bytes.length; shift += 7n) {
        const byte = bytes[at++]!;
        value |= BigInt(byte & 127) << shift;
        if (byte < 128) return value;
      }
      throw malformed();
    };
    while (at < bytes.length) {
      const tag = Number(number());
      const [field, type] = [Math.floor(tag / 8), tag % 8];
      if (field === 0 || this.#fields.length === mostFields) throw malformed();
      if (type === varying) this.#fields.push([field, number()]);
      else if (type === delimited) this.#fields.push([field, take(Number(number()))]);
      else if (type === eightBytes || type === fourBytes) take(type === eightBytes ? 8 : 4);
      else throw malformed();
    }
  }

  #all(field: number): Buffer[] {
    return this.#fields.flatMap(([candidate, value]) =>
      candidate === field && typeof value !== 'bigint' ? [value] : [],
    );
  }

  has(field: number): boolean {
    return this.#fields.some(([candidate]) => candidate === field);
  }

  number(field: number): number {
    const [, value] = this.#fields.findLast(([candidate]) => candidate === field) ?? [];
    return typeof value === 'bigint' ? Number(BigInt.asIntN(64, value)) : 0;
  }

  bytes(field: number): Buffer {
    return this.#all(field).at(-1) ?? nothing;
  }

  text(field: number): string {
    return this.bytes(field).toString();
  }

  message(field: number): Message {
    return new Message(this.bytes(field));
  }

  messages(field: number): Message[] {
    return this.#all(field).map((bytes) => new Message(bytes));
  }

  /** Reads a field that is a map of strings. */
  map(field: number): Map<string, string> {
    return new Map(this.messages(field).map((pair) => [pair.text(1), pair.text(2)]));
  }
}
