import type { YamlValue } from './values';
import { isList, isMap } from './values';

const words: ReadonlyMap<string, YamlValue> = new Map<string, YamlValue>([
  ...['true', 'True', 'TRUE'].map((word) => [word, true] as const),
  ...['false', 'False', 'FALSE'].map((word) => [word, false] as const),
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
  ...['.nan', '.NaN', '.NAN'].map((word) => [word, Number.NaN] as const),
  ...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map((word) => [word, Number.POSITIVE_INFINITY] as const),
  ...['-.inf', '-.Inf', '-.INF'].map((word) => [word, Number.NEGATIVE_INFINITY] as const),
]);

const decimal = /^[-+]?(0|[1-9]\d*)$/;
const based = /^([-+]?)(?:0x([\da-f]+)|0b([01]+)|0o?([0-7]+))$/i;
const float = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i;
const date = /^(\d{4})-(\d{1,2})-(\d{1,2})(?:(?:[Tt]| )(\d{1,2}):(\d{1,2}):(\d{1,2})(\.\d+)?(Z|[-+]\d\d:\d\d)?)?$/;

/**
 * Resolves an unquoted scalar as Go's YAML parser does: `yes`, `on` and `22:22` are strings, `0644` is octal, and a
 * date becomes the string that Go prints for it.
 */
export function resolvePlain(text: string): YamlValue {
  const word = words.get(text);
  if (word !== undefined) return word;
  const first = text.charCodeAt(0);
  const mayBeNumber = (first >= 48 && first <= 57) || first === 43 || first === 45 || first === 46;
  if (!mayBeNumber) return text;
  return goDate(text) ?? number(text.replaceAll('_', '')) ?? text;
}

function number(text: string): number | bigint | undefined {
  if (decimal.test(text)) return whole(BigInt(text.replace(/^\+/, '')));
  const match = based.exec(text);
  if (match) {
    const [, sign, hex, binary, octal] = match;
    const value = BigInt(hex ? `0x${hex}` : binary ? `0b${binary}` : `0o${octal}`);
    return whole(sign === '-' ? -value : value);
  }
  const value = float.test(text) ? Number(text) : Number.NaN;
  return Number.isFinite(value) ? value : undefined;
}

function whole(value: bigint): number | bigint {
  const small = Number(value);
  return Number.isSafeInteger(small) ? small : value;
}

function goDate(text: string): string | undefined {
  const match = date.exec(text);
  if (!match) return undefined;
  const [, year, month, day, hour = '0', minute = '0', second = '0', fraction = '', zone = 'Z'] = match;
  const two = (part: string) => part.padStart(2, '0');
  const day8601 = `${year}-${two(month!)}-${two(day!)}`;
  const time = `${two(hour)}:${two(minute)}:${two(second)}`;
  const at = Date.parse(`${day8601}T${time}Z`);
  if (Number.isNaN(at) || new Date(at).getUTCDate() !== Number(day)) return undefined;
  const offset = zone === 'Z' ? '+0000 UTC' : `${zone.replace(':', '')} ${zone.replace(':', '')}`;
  return `${day8601} ${time}${fraction.replace(/0+$/, '').replace(/^\.$/, '')} ${offset}`;
}

/** Formats any value like Go's `%v`. */
export function goPrint(value: YamlValue): string {
  if (isList(value)) return `[${value.map(goPrint).join(' ')}]`;
  if (!isMap(value)) return goText(value);
  const entries = Object.keys(value).sort();
  return `map[${entries.map((key) => `${key}:${goPrint(value[key]!)}`).join(' ')}]`;
}

/**
 * Formats a scalar like Go's `fmt.Sprint`, for places that expect a string. Lists and mappings, which are invalid
 * there, yield "".
 */
export function goText(value: YamlValue): string {
  if (value === null) return '<nil>';
  if (typeof value === 'object') return '';
  if (typeof value !== 'number') return String(value);
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  const size = Math.abs(value);
  const text = size !== 0 && size < 1e-4 ? value.toExponential() : String(value);
  return text.replace(/e([-+])(\d)$/, 'e$10$2');
}
