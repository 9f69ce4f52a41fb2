// An unset variable leaves a part of a value unknown. Only this file knows how such a part is stored.
import type { Path } from '../yaml/values';

export interface UnsetVariable {
  readonly path: Path;
  readonly name: string;
  /** The reference as the file writes it, such as `${SITE}`. */
  readonly written: string;
}

export interface Value {
  readonly isKnown: boolean;
  /** The texts before, between and after the unknown parts. A known value has one. */
  readonly knownParts: readonly [string, ...string[]];
  /** The text for messages, with its variables in place of the unknown parts. */
  readonly written: string;
}

const prefix = 'unknown-part-';
const suffix = 'xqx';
const standIn = new RegExp(`${prefix}([a-z0-9-]*?)${suffix}`, 'g');

/** Returns the text that stands for an unset variable. Docker's parsers accept it within a name, an image or a path. */
export const standInFor = (variable: string): string => prefix + variable.toLowerCase().replaceAll('_', '-') + suffix;

/** `unset` has the variables as their file writes them. The first one with a name counts. */
export function readValue(text: string, unset: readonly UnsetVariable[] = []): Value {
  if (!text.includes(prefix)) return { isKnown: true, knownParts: [text], written: text };

  // `split` puts each variable's name between two known parts.
  const [first = '', ...others] = text.split(standIn).filter((_, index) => index % 2 === 0);
  const written = text.replace(
    standIn,
    (found, spelt: string) =>
      unset.find(({ name }) => standInFor(name) === found)?.written ??
      `\${${spelt.toUpperCase().replaceAll('-', '_')}}`,
  );
  return { isKnown: false, knownParts: [first, ...others], written };
}

/** True if a text has an unknown part, or if any text or key within a list or mapping has one. */
export function hasUnknownPart(value: unknown): boolean {
  if (typeof value === 'string') return value.includes(prefix);
  return typeof value === 'object' && value !== null && Object.entries(value).flat().some(hasUnknownPart);
}

/** Returns a mapping without the entries and list items that have an unknown part, at any depth. */
export function omitUnknown<T>(value: T): T {
  if (typeof value !== 'object' || !hasUnknownPart(value)) return value;
  if (Array.isArray(value)) return value.filter((item) => !hasUnknownPart(item)) as T;

  const kept = Object.entries(value as object).filter(
    ([key, item]) => !hasUnknownPart(key) && (typeof item !== 'string' || !hasUnknownPart(item)),
  );
  return Object.fromEntries(kept.map(([key, item]) => [key, omitUnknown(item)])) as T;
}
