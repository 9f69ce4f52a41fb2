import { GoObject, GoStruct, GoValue, listType, shownInside } from './go-value';

/** What a value counts as in `if`, `with`, `and`, `or`, `not`: empty ones are false. */
export function isTrue(value: unknown): boolean {
  if (value instanceof GoValue) return value.isTrue;
  if (Array.isArray(value)) return value.length > 0;
  if (typeof value === 'object' && value !== null) return Object.keys(value).length > 0;
  return Boolean(value);
}

/** A map of Go, as opposed to lists and single values. */
export function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof GoValue);
}

/** Keys in the order in which Go goes through a map. */
export function sortedKeys(map: Readonly<Record<string, unknown>>): string[] {
  return Object.keys(map).sort();
}

/** Go's name for the type of a value, as its messages have it. */
export function typeName(value: unknown): string {
  if (value === null || value === undefined) return 'nil';
  if (value instanceof GoValue) return value.typeName;
  if (Array.isArray(value)) return listType(value) ?? '[]interface {}';
  if (isMap(value)) return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** A value as `print` and a plain action show it. */
export function show(value: unknown): string {
  if (value === undefined || value === null) return '<nil>';
  if (value instanceof GoValue) return value.show(show);
  if (Array.isArray(value)) return `[${value.map((one) => shownInside(one, show)).join(' ')}]`;
  if (isMap(value))
    return `map[${sortedKeys(value)
      .map((key) => `${key}:${show(value[key])}`)
      .join(' ')}]`;
  if (typeof value === 'number') return showNumber(value);
  return String(value);
}

/** Whole numbers as they are, others as %v prints a float64. */
function showNumber(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e21) return String(value);
  const exponent = Math.floor(Math.log10(Math.abs(value)));
  if (exponent >= -4 && exponent < 21) return String(value);
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}

/** A value in JSON as Go writes it: maps sorted by their keys, structs as they are declared. */
export function toJson(value: unknown, html = false): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return jsonText(value, html);
  if (Array.isArray(value)) return `[${value.map((one) => toJson(one, html)).join(',')}]`;
  // Objects with methods are written by themselves, with HTML escaped.
  if (value instanceof GoObject) return toJson(value.toJSON(), true);
  if (value instanceof GoStruct) return members(value.toJSON(), html);
  if (value instanceof GoValue) return toJson(value.toJSON(), html);
  if (isMap(value)) return members(Object.fromEntries(sortedKeys(value).map((key) => [key, value[key]])), html);
  return typeof value === 'number' ? showNumber(value) : String(value);
}

function members(object: Readonly<Record<string, unknown>>, html: boolean): string {
  return `{${Object.entries(object)
    .map(([key, one]) => `${jsonText(key, html)}:${toJson(one, html)}`)
    .join(',')}}`;
}

/** A text in JSON; with `html` what could end a script is escaped. */
function jsonText(text: string, html: boolean): string {
  return JSON.stringify(text).replace(
    html ? /[<>&\u2028\u2029]/g : /[\u2028\u2029]/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
