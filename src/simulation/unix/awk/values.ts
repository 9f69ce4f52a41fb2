/** An input string that looks like a number. It compares as a number but prints unchanged. */
export class Seen {
  constructor(
    readonly text: string,
    readonly number: number,
  ) {}
}

/** An awk value. Undefined means uninitialized. */
export type Value = number | string | Seen | undefined;

const numeric = /^[ \t\r\n]*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?[ \t\r\n]*$/;
const leading = /^[ \t\r\n]*([-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/;

/** Converts an input string to an awk value, marking it as numeric if it looks like a number. */
export function ofInput(text: string): Value {
  return numeric.test(text) ? new Seen(text, Number(text)) : text;
}

/** Formats a non-finite number, such as the result of a division by zero, as `inf`, `-inf` or `-nan`. */
export const nonFiniteText = (value: number): string => (Number.isNaN(value) ? '-nan' : value > 0 ? 'inf' : '-inf');

export function numberOf(value: Value): number {
  if (typeof value === 'number') return value;
  if (value === undefined) return 0;
  if (typeof value === 'string') return Number(leading.exec(value)?.[1] ?? 0);
  return value.number;
}

/** Converts an awk value to a string. `format` converts numbers that aren't integers. */
export function awkText(value: Value, format: (value: number) => string): string {
  if (typeof value === 'string') return value;
  if (value === undefined) return '';
  if (typeof value !== 'number') return value.text;
  if (Number.isSafeInteger(value)) return String(value || 0);
  return Number.isFinite(value) ? format(value) : nonFiniteText(value);
}

export function isTrue(value: Value): boolean {
  if (typeof value === 'string') return value !== '';
  return numberOf(value) !== 0;
}

/**
 * Compares two values as numbers if both are numeric, otherwise as strings. Returns a negative number, 0 or a positive
 * number.
 */
export function compare(left: Value, right: Value, format: (value: number) => string): number {
  if (typeof left !== 'string' && typeof right !== 'string') return numberOf(left) - numberOf(right);
  const [a, b] = [awkText(left, format), awkText(right, format)];
  return a < b ? -1 : a > b ? 1 : 0;
}
