import { checkLimit, OverLimit } from '../limit';

/** A number of `bc`: all its digits, and how many of them stand behind the point. */
export interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

/** Digits behind the point that are allowed. */
const most = 1_000;
/** Digits of a product or a power. */
const longest = 100_000;
const largest = 1n << BigInt(Math.ceil(longest * Math.log2(10)));
const smallest = -largest;

export const whole = (digits: number | bigint): Decimal => ({ digits: BigInt(digits), scale: 0 });
export const zero = whole(0);

/** The digits of a number with as many behind the point: the others are cut off. */
export function scaled({ digits, scale }: Decimal, to: number): bigint {
  return to >= scale ? digits * 10n ** BigInt(to - scale) : digits / 10n ** BigInt(scale - to);
}

export function add(left: Decimal, right: Decimal, sign: 1n | -1n = 1n): Decimal {
  const scale = Math.max(left.scale, right.scale);
  return { digits: scaled(left, scale) + sign * scaled(right, scale), scale };
}

/** Below, at or above zero as the left one is less, the same or more. */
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

/** The whole square root. */
export function root(value: bigint): bigint {
  if (value < 2n) return value;
  let guess = 1n << BigInt((value.toString(2).length + 1) >> 1);
  for (;;) {
    const next = (guess + value / guess) >> 1n;
    if (next >= guess) return guess;
    guess = next;
  }
}

/** Digits of a number that stands in a base from 2 to 16. */
export function read(text: string, base: number): Decimal {
  const [front = '', back = ''] = text.split('.');
  // A single digit counts in full, and one of several is at most the highest of its base.
  const digit = (one: string): bigint => BigInt(Math.min(Number.parseInt(one, 36), text.length === 1 ? 35 : base - 1));
  if (base === 10) return { digits: BigInt([...(front + back)].map(digit).join('') || '0'), scale: back.length };
  const value = [...(front + back)].reduce((sum, one) => sum * BigInt(base) + digit(one), 0n);
  return divide(whole(value), whole(BigInt(base) ** BigInt(back.length)), back.length);
}

/** As `bc` prints it: without a zero before the point. */
export function shown(value: Decimal, base: number): string {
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

export const limited = (scale: Decimal): number => Math.max(0, Math.min(most, Number(scaled(scale, 0))));
