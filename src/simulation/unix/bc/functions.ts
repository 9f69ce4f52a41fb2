import type { Decimal } from './numbers';
import { root, scaled } from './numbers';

/** The fixed-point format of the math library: numbers are integers in units of 10^-places. */
interface Ground {
  readonly one: bigint;
}

/** Sums a series, computing each term from the previous one, until a term is zero. */
function series(first: bigint, next: (part: bigint, count: bigint) => bigint): bigint {
  let sum = 0n;
  for (let [part, count] = [first, 1n]; part !== 0n; part = next(part, count++)) sum += part;
  return sum;
}

const exponential = (value: bigint, { one }: Ground): bigint => {
  // Reduce the argument with e^x = (e^(x/2^k))^(2^k).
  const halvings = Math.max(0, (value < 0n ? -value : value).toString(2).length - one.toString(2).length + 4);
  let result = series(one, (part, count) => (part * (value >> BigInt(halvings))) / (one * count));
  for (let step = 0; step < halvings; step++) result = (result * result) / one;
  return result;
};

const logarithm = (value: bigint, { one }: Ground): bigint => {
  let [near, doublings] = [value, 0n];
  for (; near * 10n < one * 9n || near * 10n > one * 11n; doublings++) near = root(near * one);
  const ratio = ((near - one) * one) / (near + one);
  const square = (ratio * ratio) / one;
  let power = ratio;
  const sum = series(ratio, (_, count) => {
    power = (power * square) / one;
    return power / (2n * count + 1n);
  });
  return (2n * sum) << doublings;
};

const arctangent = (value: bigint, { one }: Ground): bigint => {
  let near = value;
  for (let step = 0; step < 4; step++) near = (near * one) / (one + root(one * one + near * near));
  const square = (near * near) / one;
  let power = near;
  const sum = series(near, (_, count) => {
    power = (-power * square) / one;
    return power / (2n * count + 1n);
  });
  return sum * 16n;
};

const sine = (value: bigint, ground: Ground): bigint => {
  const turn = 8n * arctangent(ground.one, ground);
  const near = value % turn;
  const square = (near * near) / ground.one;
  return series(near, (part, count) => (-part * square) / (ground.one * (2n * count) * (2n * count + 1n)));
};

const works: Readonly<Record<string, (value: bigint, ground: Ground) => bigint>> = {
  e: exponential,
  l: logarithm,
  a: arctangent,
  s: sine,
  c: (value, ground) => sine(value + 2n * arctangent(ground.one, ground), ground),
};

/** Returns a math function of `bc -l` (`s`, `c`, `a`, `l` or `e`), or undefined for any other name. */
export function mathFunction(name: string): ((value: Decimal, scale: number) => Decimal) | undefined {
  const work = Object.hasOwn(works, name) ? works[name] : undefined;
  if (!work) return undefined;
  return (value, scale) => {
    // The logarithm of zero or a negative number is 1 - 10^scale.
    if (name === 'l' && value.digits <= 0n)
      return { digits: (1n - 10n ** BigInt(scale)) * 10n ** BigInt(scale), scale };
    // A large power of e has more integer digits, so it needs extra precision.
    const places = scale + 10 + (name === 'e' ? Math.ceil(Math.abs(Number(scaled(value, 0))) / 2) : 0);
    if (places > 20_000) throw new Error('the number is too large');
    const ground = { one: 10n ** BigInt(places) };
    return { digits: scaled({ digits: work(scaled(value, places), ground), scale: places }, scale), scale };
  };
}
