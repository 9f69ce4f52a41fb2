import { inKeyOrder } from '../../../api';
import { isLargeInteger } from '../../../api/exact-integers';
import type { GoType } from './go-types';

/** The first type mismatch in a JSON value, with the message of Go's decoder. */
export class GoTypeError extends Error {}

type GoMap = Extract<GoType, { readonly kind: 'map' }>;

interface FieldLocation {
  /** The name of the struct that is being decoded, without its package. */
  readonly struct: string;
  /** The field names from the outermost value. Go 1.27 also includes list indexes and map keys. */
  readonly path: readonly string[];
}

/**
 * Decodes parsed JSON as Go does (API-10): field names match in any case, and unknown fields are dropped. Like Go, it
 * continues after a mismatch, and then throws a GoTypeError for the first. With `wholePaths`, errors have the full path
 * as in Go 1.27, starting at `root` or the type's name.
 */
export function decodeGo(value: unknown, type: GoType, wholePaths = false, root?: string): unknown {
  const decoder = new Decoder(wholePaths, root);
  const result = decoder.value(value, type, undefined);
  if (decoder.fault !== undefined) throw new GoTypeError(decoder.fault);
  return result === undefined && type.kind === 'struct' ? {} : result;
}

class Decoder {
  fault: string | undefined;

  constructor(
    private readonly wholePaths: boolean,
    private readonly root: string | undefined,
  ) {}

  /** Decodes one value. Returns undefined if Go would leave the variable unchanged. */
  value(value: unknown, type: GoType, place: FieldLocation | undefined): unknown {
    if (value === null)
      return type.kind === 'pointer' || type.kind === 'list' || type.kind === 'map' ? null : undefined;
    switch (type.kind) {
      case 'pointer':
        return this.value(value, type.of, place);
      case 'any':
        return value;
      case 'string':
      case 'bool':
        return typeof value === (type.kind === 'bool' ? 'boolean' : 'string')
          ? value
          : this.#mismatch(value, type, place);
      case 'float':
        return typeof value === 'number' ? value : this.#mismatch(value, type, place);
      case 'integer':
        return this.#integer(value, type, place);
      case 'text':
        return typeof value === 'string' ? readText(value, type) : this.#mismatch(value, type, place);
      case 'bytes':
        return this.#bytes(value, type, place);
      case 'words':
        return this.#words(value, place);
      case 'list':
        if (!Array.isArray(value)) return this.#mismatch(value, type, place);
        return value.map(
          (member, index) => this.value(member, type.of, this.#memberLocation(place, `${index}`)) ?? zero(type.of),
        );
      case 'map':
        return this.#map(value, type, place);
      case 'struct':
        return this.#struct(value, type, place);
    }
  }

  #integer(value: unknown, type: Extract<GoType, { kind: 'integer' }>, place: FieldLocation | undefined): unknown {
    if (typeof value !== 'number' && !isLargeInteger(value)) return this.#mismatch(value, type, place);
    if (Number.isInteger(Number(value))) {
      const whole = BigInt(value);
      // JavaScript rounds 2^63 - 1 to 2^63, so one above the upper bound is accepted.
      if (whole >= type.low && (whole <= type.high || whole === type.high + 1n)) return value;
    }
    return this.#mismatch(value, type, place, `number ${value}`);
  }

  #bytes(value: unknown, type: GoType, place: FieldLocation | undefined): unknown {
    if (typeof value !== 'string') return this.#mismatch(value, type, place);
    const wrong = base64ErrorOffset(value);
    if (wrong === undefined) return value;
    const why = `illegal base64 data at input byte ${wrong}`;
    if (this.wholePaths) this.#mismatch(value, type, place, 'string', `: ${why}`);
    this.fault ??= why;
    return undefined;
  }

  /** Decodes a list of strings; a single string counts as a list of one. */
  #words(value: unknown, place: FieldLocation | undefined): unknown {
    if (typeof value === 'string') return [value];
    if (Array.isArray(value) && value.every((member) => member === null || typeof member === 'string')) {
      return value.map((member) => member ?? '');
    }
    // Omit the field's path for Go 1.27, which adds none to the errors of the string-or-list type's own unmarshaller.
    return this.#mismatch(value, { kind: 'string', name: 'string' }, this.wholePaths ? undefined : place);
  }

  #map(value: unknown, type: GoMap, place: FieldLocation | undefined): unknown {
    if (typeof value !== 'object' || Array.isArray(value)) return this.#mismatch(value, type, place);
    return inKeyOrder(
      Object.entries(value as object).map(([key, member]) => {
        if (type.key.kind === 'text') readText(key, type.key);
        return [key, this.value(member, type.of, this.#memberLocation(place, key)) ?? zero(type.of)];
      }),
    );
  }

  #struct(value: unknown, type: Extract<GoType, { kind: 'struct' }>, place: FieldLocation | undefined): unknown {
    if (typeof value !== 'object' || Array.isArray(value)) return this.#mismatch(value, type, place);
    const result: Record<string, unknown> = {};
    const { exact, folded, through } = type.fields;
    const struct = type.name.slice(type.name.lastIndexOf('.') + 1);
    for (const [key, member] of Object.entries(value as object)) {
      const name = exact.has(key) ? key : folded.get(key.toLowerCase());
      if (name === undefined) continue;
      const read = this.value(member, exact.get(name)!, {
        struct: (this.wholePaths ? (place?.struct ?? this.root) : undefined) ?? struct,
        path: [...(place?.path ?? []), ...(through.get(name) ?? []), this.wholePaths ? key : name],
      });
      if (read !== undefined) result[name] = read;
    }
    return result;
  }

  #memberLocation(place: FieldLocation | undefined, member: string): FieldLocation | undefined {
    return place && this.wholePaths ? { ...place, path: [...place.path, member] } : place;
  }

  #mismatch(value: unknown, type: GoType, place: FieldLocation | undefined, what = kindOf(value), why = ''): undefined {
    // Go's error omits "Go struct field" if the path ends in a number, which it treats as a list index.
    const field = /^\d+$/.test(place?.path.at(-1) ?? '') ? '' : 'Go struct field ';
    const where = place ? `${field}${place.struct}.${place.path.join('.')}` : 'Go value';
    this.fault ??= `json: cannot unmarshal ${what} into ${where} of type ${type.name}${why}`;
    return undefined;
  }
}

/**
 * Validates a text-encoded value such as an address, which may be empty. An invalid value stops decoding at once, as in
 * Go.
 */
function readText(text: string, { fault }: Extract<GoType, { readonly kind: 'text' }>): string {
  const wrong = text === '' ? undefined : fault(text);
  if (wrong !== undefined) throw new GoTypeError(wrong);
  return text;
}

function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

function zero(type: GoType): unknown {
  switch (type.kind) {
    case 'string':
    case 'text':
      return '';
    case 'bool':
      return false;
    case 'integer':
    case 'float':
      return 0;
    case 'struct':
      return {};
    default:
      return null;
  }
}

/**
 * Returns the offset of the first invalid base64 byte as Go reports it, or undefined if the text is valid. Newlines are
 * skipped.
 */
function base64ErrorOffset(text: string): number | undefined {
  const next = (at: number) => at + /^[\r\n]*/.exec(text.slice(at))![0].length;
  let digits = 0;
  for (let at = next(0); at < text.length; at = next(at + 1)) {
    if (/[A-Za-z0-9+/]/.test(text[at]!)) {
      digits = (digits + 1) % 4;
      continue;
    }
    // Padding must end the text: two `=` after two digits, or one after three.
    if (text[at] !== '=' || digits < 2) return at;
    let end = next(at + 1);
    if (digits === 2) {
      if (end === text.length) return end;
      if (text[end] !== '=') return end - 1;
      end = next(end + 1);
    }
    return end < text.length ? end : undefined;
  }
  return digits === 0 ? undefined : text.length - digits;
}
