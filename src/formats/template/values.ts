import { formatNestedValue, GoObject, GoStruct, GoValue, listType } from './go-value';

/** Returns a value's truth in `if`, `with`, `and`, `or` and `not`. Empty values are false. */
export function isTrue(value: unknown): boolean {
  if (value instanceof GoValue) return value.isTrue;
  if (Array.isArray(value)) return value.length > 0;
  if (typeof value === 'object' && value !== null) return Object.keys(value).length > 0;
  return Boolean(value);
}

/** Returns true if a value represents a Go map. */
export function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof GoValue);
}

/** Returns a map's keys in the order in which Go templates iterate over them. */
export function sortedKeys(map: Readonly<Record<string, unknown>>): string[] {
  return Object.keys(map).sort();
}

/** Returns a value's Go type, as error messages name it. */
export function typeName(value: unknown): string {
  if (value === null || value === undefined) return 'nil';
  if (value instanceof GoValue) return value.typeName;
  if (Array.isArray(value)) return listType(value) ?? '[]interface {}';
  if (isMap(value)) return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** Formats a value as `print` and an action such as `{{.}}` do. */
export function formatGoValue(value: unknown): string {
  if (value === undefined || value === null) return '<nil>';
  if (value instanceof GoValue) return value.show(formatGoValue);
  if (Array.isArray(value)) return `[${value.map((one) => formatNestedValue(one, formatGoValue)).join(' ')}]`;
  if (isMap(value))
    return `map[${sortedKeys(value)
      .map((key) => `${key}:${formatGoValue(value[key])}`)
      .join(' ')}]`;
  if (typeof value === 'number') return showNumber(value);
  return String(value);
}

/** Formats an integer in full, and any other number as %v prints a float64. */
function showNumber(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e21) return String(value);
  const exponent = Math.floor(Math.log10(Math.abs(value)));
  if (exponent >= -4 && exponent < 21) return String(value);
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}

/** Serializes a value to JSON as Go does: map keys are sorted, and struct fields keep their declared order. */
export function toJson(value: unknown, html = false): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return jsonText(value, html);
  if (Array.isArray(value)) return `[${value.map((one) => toJson(one, html)).join(',')}]`;
  // Objects with methods serialize themselves in Go, which escapes HTML characters.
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

/** Quotes a string for JSON. With `html`, also escapes `<`, `>` and `&`. */
function jsonText(text: string, html: boolean): string {
  return JSON.stringify(text).replace(
    html ? /[<>&\u2028\u2029]/g : /[\u2028\u2029]/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
