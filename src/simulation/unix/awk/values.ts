/** A text from outside that looks like a number: it compares as one, and prints as it came. */
export class Seen {
  constructor(
    readonly text: string,
    readonly number: number,
  ) {}
}

/** A value of awk; undefined is one that nothing was put into. */
export type Value = number | string | Seen | undefined;

const numeric = /^[ \t\r\n]*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?[ \t\r\n]*$/;
const leading = /^[ \t\r\n]*([-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/;

/** A text from outside. */
export function seen(text: string): Value {
  return numeric.test(text) ? new Seen(text, Number(text)) : text;
}

/** `inf`, `-inf` and `-nan`: what a division by zero gives. */
export const unusual = (value: number): string => (Number.isNaN(value) ? '-nan' : value > 0 ? 'inf' : '-inf');

export function numberOf(value: Value): number {
  if (typeof value === 'number') return value;
  if (value === undefined) return 0;
  if (typeof value === 'string') return Number(leading.exec(value)?.[1] ?? 0);
  return value.number;
}

/** `format`: how numbers that aren't whole become text. */
export function textOf(value: Value, format: (value: number) => string): string {
  if (typeof value === 'string') return value;
  if (value === undefined) return '';
  if (typeof value !== 'number') return value.text;
  if (Number.isSafeInteger(value)) return String(value || 0);
  return Number.isFinite(value) ? format(value) : unusual(value);
}

export function isTrue(value: Value): boolean {
  if (typeof value === 'string') return value !== '';
  return numberOf(value) !== 0;
}

/** Less than 0, 0 or more: as numbers when both are, else as texts. */
export function compare(left: Value, right: Value, format: (value: number) => string): number {
  if (typeof left !== 'string' && typeof right !== 'string') return numberOf(left) - numberOf(right);
  const [a, b] = [textOf(left, format), textOf(right, format)];
  return a < b ? -1 : a > b ? 1 : 0;
}
