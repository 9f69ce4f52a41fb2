import { checkLimit, OverLimit } from '../limit';

/** A `bc` number: all its digits as an integer, and the number of digits after the decimal point. */
export interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

/** The maximum number of digits after the decimal point. */
const most = 1_000;
/** The maximum number of digits in a product or a power. */
const longest = 100_000;
const largest = 1n << BigInt(Math.ceil(longest * Math.log2(10)));
const smallest = -largest;

export const whole = (digits: number | bigint): Decimal => ({ digits: BigInt(digits), scale: 0 });
export const zero = whole(0);

/** Returns the digits of a number rescaled to `to` decimal places. Extra places are truncated. */
export function scaled({ digits, scale }: Decimal, to: number): bigint {
  return to >= scale ? digits * 10n ** BigInt(to - scale) : digits / 10n ** BigInt(scale - to);
}

export function add(left: Decimal, right: Decimal, sign: 1n | -1n = 1n): Decimal {
  const scale = Math.max(left.scale, right.scale);
  return { digits: scaled(left, scale) + sign * scaled(right, scale), scale };
}

/** Returns -1, 0 or 1 if `left` is less than, equal to or greater than `right`. */
export const compare = (left: Decimal, right: Decimal): number => {
  const { digits } = add(left, right, -1n);
  return digits < 0n ? -1 : digits > 0n ? 1 : 0;
};

export function multiply(left: Decimal, right: Decimal, scale: number): Decimal {
  const to = Math.min(left.scale + right.scale, Math.max(scale, left.scale, right.scale));
  const digits = left.digits * right.digits;
  if (digits > largest || digits < smallest) throw new OverLimit(longest, 'digits');
  return { digits: scaled({ digits, scale: left.scale + right.scale }, to), scale: to };
}

export function divide(left: Decimal, right: Decimal, scale: number): Decimal {
  if (right.digits === 0n) throw new Error('Divide by zero');
  return { digits: scaled(left, scale + right.scale + left.scale) / (right.digits * 10n ** BigInt(left.scale)), scale };
}

export function remainder(left: Decimal, right: Decimal, scale: number): Decimal {
  const to = Math.max(scale + right.scale, left.scale);
  const { digits } = divide(left, right, scale);
  return {
    digits: scaled(left, to) - scaled({ digits: digits * right.digits, scale: scale + right.scale }, to),
    scale: to,
  };
}

export function power(base: Decimal, by: Decimal, scale: number): Decimal {
  const exponent = Number(scaled(by, 0));
  if (Math.abs(exponent) > 10_000) throw new Error('exponent too large in raise');
  if (exponent < 0) return divide(whole(1), power(base, whole(-exponent), base.scale * -exponent), scale);
  checkLimit((String(scaled(base, 0)).length - 1) * exponent, longest, 'digits');
  const to = Math.min(base.scale * exponent, Math.max(scale, base.scale));
  return { digits: scaled({ digits: base.digits ** BigInt(exponent), scale: base.scale * exponent }, to), scale: to };
}

export function squareRoot(value: Decimal, scale: number): Decimal {
  if (value.digits < 0n) throw new Error('Square root of a negative number');
  const to = Math.max(scale, value.scale);
  return { digits: root(scaled(value, to * 2)), scale: to };
}

/** Returns the integer square root. */
export function root(value: bigint): bigint {
  if (value < 2n) return value;
  let guess = 1n << BigInt((value.toString(2).length + 1) >> 1);
  for (;;) {
    const next = (guess + value / guess) >> 1n;
    if (next >= guess) return guess;
    guess = next;
  }
}

/** Parses a number written in a base from 2 to 16. */
export function parseDecimal(text: string, base: number): Decimal {
  const [front = '', back = ''] = text.split('.');
  // A lone digit keeps its value. In a longer number, each digit is capped at base - 1.
  const digit = (one: string): bigint => BigInt(Math.min(Number.parseInt(one, 36), text.length === 1 ? 35 : base - 1));
  if (base === 10) return { digits: BigInt([...(front + back)].map(digit).join('') || '0'), scale: back.length };
  const value = [...(front + back)].reduce((sum, one) => sum * BigInt(base) + digit(one), 0n);
  return divide(whole(value), whole(BigInt(base) ** BigInt(back.length)), back.length);
}

/** Formats a number as `bc` prints it, without a zero before the decimal point. */
export function decimalText(value: Decimal, base: number): string {
  const isNegative = value.digits < 0n;
  const digits = isNegative ? -value.digits : value.digits;
  const unit = 10n ** BigInt(value.scale);
  let [front, rest] = [digits / unit, digits % unit];
  let text = '';
  const digit = (one: bigint): string =>
    base <= 16 ? one.toString(16).toUpperCase() : ` ${String(one).padStart(String(base - 1).length, '0')}`;
  for (; front > 0n; front /= BigInt(base)) text = digit(front % BigInt(base)) + text;
  if (value.scale > 0) {
    text += '.';
    if (base === 10) text += String(rest).padStart(value.scale, '0');
    else
      for (let weight = 1n; weight < unit; weight *= BigInt(base)) {
        rest *= BigInt(base);
        text += digit(rest / unit);
        rest %= unit;
      }
  }
  return digits === 0n ? '0' : `${isNegative ? '-' : ''}${text}`;
}

export const clampedScale = (scale: Decimal): number => Math.max(0, Math.min(most, Number(scaled(scale, 0))));
