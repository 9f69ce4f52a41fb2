import { goFields } from '../../../api/go-types';
import { addressParseError, macParseError, portParseError, prefixParseError } from '../../../formats/go-addresses';

export type GoType =
  | { readonly kind: 'string' | 'bool' | 'float' | 'any' | 'bytes' | 'words'; readonly name: string }
  | { readonly kind: 'integer'; readonly name: string; readonly low: bigint; readonly high: bigint }
  | { readonly kind: 'pointer' | 'list'; readonly name: string; readonly of: GoType }
  | { readonly kind: 'map'; readonly name: string; readonly of: GoType; readonly key: GoType }
  | { readonly kind: 'text'; readonly name: string; readonly fault: (text: string) => string | undefined }
  | { readonly kind: 'struct'; readonly name: string; readonly fields: GoFields };

/** The fields of a struct, by exact name and by lower-case name. */
interface GoFields {
  readonly exact: ReadonlyMap<string, GoType>;
  readonly folded: ReadonlyMap<string, string>;
  /** For each field, the embedded structs on the way to it. Filled only if error messages name those structs. */
  readonly through: ReadonlyMap<string, readonly string[]>;
}

/** Validators for the strings that Go parses while decoding. Each returns an error message for invalid text. */
const texts: Readonly<Record<string, (text: string) => string | undefined>> = {
  address: addressParseError,
  prefix: prefixParseError,
  hardware: macParseError,
  port: portParseError,
};

const integers: Readonly<Record<string, readonly [bigint, bigint]>> = {
  int: [-(2n ** 63n), 2n ** 63n - 1n],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
  uint: [0n, 2n ** 64n - 1n],
  uint16: [0n, 2n ** 16n - 1n],
  uint32: [0n, 2n ** 32n - 1n],
  uint64: [0n, 2n ** 64n - 1n],
};

/**
 * Parses the type definitions of `src/api/go-types.ts` for the decoder. The type `words` is a string or a list of
 * strings.
 */
export class GoTypes {
  readonly #structs = new Map<string, GoType>();

  /** With `namesEmbedded`, errors name the embedded structs on the way to a field, as Go does since 1.24. */
  constructor(
    private readonly texts: Readonly<Record<string, string>>,
    private readonly namesEmbedded = false,
  ) {}

  read(name: string, of = name): GoType {
    if (of.startsWith('*')) return { kind: 'pointer', name, of: this.read(of.slice(1)) };
    if (of === '[]byte') return { kind: 'bytes', name: '[]uint8' };
    const [, brackets, member] = /^(\[\d*\]|map\[[\w.]+\])(.+)$/.exec(of) ?? [];
    if (member) {
      const [, key] = /^map\[(.+)\]$/.exec(brackets!) ?? [];
      const list = { name, of: this.read(member) };
      return key === undefined ? { kind: 'list', ...list } : { kind: 'map', ...list, key: this.read(key) };
    }
    if (of === 'words' || of === 'string' || of === 'bool' || of === 'any') return { kind: of, name };
    if (of === 'float32' || of === 'float64') return { kind: 'float', name };
    const fault = texts[of];
    if (fault) return { kind: 'text', name, fault };
    const range = integers[of];
    if (range) return { kind: 'integer', name, low: range[0], high: range[1] };
    const text = this.texts[of];
    if (text === undefined) throw new Error(`no such type: ${of}`);
    return text.startsWith('= ') ? this.read(name, text.slice(2)) : this.#struct(of, text);
  }

  #struct(name: string, text: string): GoType {
    const known = this.#structs.get(name);
    if (known) return known;
    const exact = new Map<string, GoType>();
    const folded = new Map<string, string>();
    // The struct is cached before its fields are read, because types may be recursive.
    const through = new Map<string, readonly string[]>();
    const made: GoType = { kind: 'struct', name, fields: { exact, folded, through } };
    this.#structs.set(name, made);
    this.#fill(exact, through, text, []);
    for (const field of exact.keys()) if (!folded.has(field.toLowerCase())) folded.set(field.toLowerCase(), field);
    return made;
  }

  #fill(
    into: Map<string, GoType>,
    through: Map<string, readonly string[]>,
    text: string,
    way: readonly string[],
  ): void {
    for (const { name, json, embedded, type } of goFields(text)) {
      if (embedded) this.#fill(into, through, this.texts[type]!, this.namesEmbedded ? [...way, name] : way);
      else {
        into.set(json, this.read(type));
        through.set(json, way);
      }
    }
  }
}
