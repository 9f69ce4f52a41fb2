import type { Path } from '../yaml/values';
import { composeSchema, NEWEST } from './compose-schema';
import type { Schema, TypeName } from './schema';

/** Returns the keys that a format version allows in the mapping at a path. */
export function knownEntries(version: string, path: Path): string[] {
  const schema = composeSchema(version);
  if (!schema) return [];
  const places = path.reduce<Schema[]>((found, part) => found.flatMap((place) => step(place, part)), [schema]);
  return places.flatMap(alternatives).flatMap(({ properties }) => Object.keys(properties ?? {}));
}

/** Returns the oldest format version that allows a key, or undefined if none does. */
export function versionWith(path: Path, entry: string): string | undefined {
  for (let minor = 0; minor <= NEWEST; minor++) {
    if (knownEntries(`3.${minor}`, path).includes(entry)) return `3.${minor}`;
  }
  return undefined;
}

function alternatives(schema: Schema): Schema[] {
  return [schema, ...(schema.oneOf ?? []).flatMap(alternatives)];
}

function step(schema: Schema, part: string | number): Schema[] {
  return alternatives(schema).flatMap(({ properties, named, items }) => {
    if (typeof part === 'number') return items ? [items] : [];
    const property = properties && Object.hasOwn(properties, part) ? properties[part] : undefined;
    return property ? [property] : (named ?? []).filter(([names]) => names.test(part)).map(([, entry]) => entry);
  });
}

/**
 * Returns the keys and schemas allowed under a path of keys that omits list indexes. With `inItem`, returns those of an
 * item of the list there.
 */
export function entriesUnder(version: string, keys: readonly string[], inItem: boolean): [string, Schema][] {
  const schema = composeSchema(version);
  if (!schema) return [];
  const itemsOf = (places: readonly Schema[]) => places.flatMap((place) => step(place, 0));
  let places: Schema[] = [schema];
  for (const key of keys) {
    const below = places.flatMap((place) => step(place, key));
    places = below.length > 0 ? below : itemsOf(places).flatMap((place) => step(place, key));
  }
  const among = inItem ? itemsOf(places) : [...places, ...itemsOf(places)];
  return among.flatMap(alternatives).flatMap(({ properties }) => Object.entries(properties ?? {}));
}

/** Returns true if a schema allows only these types, or null. */
export function holdsOnly(schema: Schema, types: readonly TypeName[]): boolean {
  const all = alternatives(schema).flatMap((alternative) => alternative.types ?? []);
  return all.length > 0 && all.every((type) => type === 'null' || types.includes(type));
}
