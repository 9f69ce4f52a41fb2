/** A compact form of the subset of JSON Schema that Compose files need. */
export interface Schema {
  readonly types?: readonly TypeName[];
  /** Alternatives, of which exactly one must match. */
  readonly oneOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  /** The schemas of entries whose key matches a pattern, like `patternProperties`. */
  readonly named?: readonly (readonly [RegExp, Schema])[];
  readonly closed?: boolean;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly unique?: boolean;
  readonly choices?: readonly string[];
  readonly format?: 'ports' | 'duration';
  readonly minimum?: number;
}

export type TypeName = 'string' | 'number' | 'integer' | 'boolean' | 'null' | 'object' | 'array';

type Properties = NonNullable<Schema['properties']>;

export const anything: Schema = {};
export const string: Schema = { types: ['string'] };
export const number: Schema = { types: ['number'] };
export const integer: Schema = { types: ['integer'] };
export const boolean: Schema = { types: ['boolean'] };
export const duration: Schema = { types: ['string'], format: 'duration' };

export const anyOf = (...types: readonly TypeName[]): Schema => ({ types });
export const oneOf = (...oneOfThem: readonly Schema[]): Schema => ({ oneOf: oneOfThem });
export const list = (items: Schema): Schema => ({ types: ['array'], items });
export const set = (items: Schema): Schema => ({ types: ['array'], items, unique: true });

export const closed = (properties: Properties, more: Schema = {}): Schema => ({
  types: ['object'],
  properties,
  closed: true,
  ...more,
});

export const open = (properties: Properties, more: Schema = {}): Schema => ({
  types: ['object'],
  properties,
  ...more,
});

export const dictionary = (name: RegExp, entry: Schema, isClosed = true): Schema => ({
  types: ['object'],
  named: [[name, entry]],
  closed: isClosed,
});
