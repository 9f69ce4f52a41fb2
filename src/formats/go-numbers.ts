/** Parses and formats numbers as Go's strconv does, with its error messages. */
import { strconvError } from './template/literals';

const widest = 2n ** 63n;

function syntax(name: string, text: string): Error {
  return new Error(strconvError(name, text));
}

/**
 * Parses an integer like `strconv.ParseInt`, and throws its errors. Prefixes such as 0x apply unless `decimal` is set.
 */
export function parseGoInt(text: string, bits = 64, decimal = false): number {
  const value = wholeNumber(text.replace(/^[+-]/, ''), decimal);
  if (value === undefined) throw syntax('ParseInt', text);
  const signed = text.startsWith('-') ? -value : value;
  const most = widest >> BigInt(64 - bits);
  if (signed >= most || signed < -most) throw new Error(strconvError('ParseInt', text, 'value out of range'));
  return Number(signed);
}

/** Parses an unsigned integer like `strconv.ParseUint`, and throws its errors. */
export function parseGoUint(text: string, bits = 64, decimal = false): number {
  const value = wholeNumber(text, decimal);
  if (value === undefined) throw syntax('ParseUint', text);
  if (value >= 1n << BigInt(bits)) throw new Error(strconvError('ParseUint', text, 'value out of range'));
  return Number(value);
}

function wholeNumber(text: string, decimal: boolean): bigint | undefined {
  if (/^\d+$/.test(text) && (decimal || !/^0\d/.test(text))) return BigInt(text);
  if (decimal) return undefined;
  const plain = text.replaceAll('_', '').toLowerCase();
  if (/^0[0-7]+$/.test(plain)) return BigInt(`0o${plain.slice(1)}`);
  return /^(0x[\da-f]+|0o[0-7]+|0b[01]+|\d+)$/.test(plain) && !/^_|__|_$/.test(text) ? BigInt(plain) : undefined;
}

/** Parses a number like `strconv.ParseFloat`, and throws its errors. */
export function parseGoFloat(text: string): number {
  if (/^[+-]?(inf|infinity)$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  if (/^nan$/i.test(text)) return Number.NaN;
  if (!/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text)) throw syntax('ParseFloat', text);
  return Number(text);
}

/** Parses a boolean like `strconv.ParseBool`, and throws its errors. */
export function parseGoBool(text: string): boolean {
  if (['1', 't', 'T', 'true', 'TRUE', 'True'].includes(text)) return true;
  if (['0', 'f', 'F', 'false', 'FALSE', 'False'].includes(text)) return false;
  throw syntax('ParseBool', text);
}

/** Formats a number like Go's `%.Ng`. */
export function formatG(value: number, precision: number): string {
  if (value === 0 || !Number.isFinite(value)) return String(value);
  const [digits = '', exponent = '0'] = value.toExponential(precision - 1).split('e');
  const power = Number(exponent);
  if (power >= -4 && power < precision) return String(Number(value.toPrecision(precision)));
  return `${Number(digits)}e${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`;
}
