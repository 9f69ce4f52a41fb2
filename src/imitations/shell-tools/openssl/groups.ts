/** The bit sizes of RFC 7919's Diffie-Hellman groups, each with the offset that makes its modulus a safe prime. */
const groups = [
  [2_048, 560_316n],
  [3_072, 2_625_351n],
  [4_096, 5_736_041n],
  [6_144, 15_705_020n],
  [8_192, 10_965_728n],
] as const;

/** Returns Euler's number times 2 to the given power, rounded down. */
function eulerShifted(power: bigint): bigint {
  const spare = 32n;
  let sum = 0n;
  for (let term = 1n << (power + spare), count = 1n; term > 0n; term /= count++) sum += term;
  return sum >> spare;
}

/**
 * Returns the prime of the smallest standard group with at least `wanted` bits, or of the largest group. Generating a
 * new one would take minutes.
 */
export function safePrime(wanted: number): bigint {
  const [size, offset] = groups.find(([bits]) => bits >= wanted) ?? groups.at(-1)!;
  const bits = BigInt(size);
  return (1n << bits) - (1n << (bits - 64n)) + ((eulerShifted(bits - 130n) + offset) << 64n) - 1n;
}
