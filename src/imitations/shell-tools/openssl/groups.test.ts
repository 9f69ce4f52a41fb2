import { expect, it } from 'vitest';
import { safePrime } from './groups';

/** Runs Fermat's primality test. OpenSSL's own test always runs 128 rounds, which takes seconds. */
function isPrime(number: bigint): boolean {
  let power = 1n;
  for (const bit of (number - 1n).toString(2)) power = (power * power * (bit === '1' ? 3n : 1n)) % number;
  return power === 1n;
}

it.each([
  [1_024, 2_048],
  [4_096, 4_096],
])('openssl dhparam %i uses a safe prime of %i bits', (wanted, bits) => {
  const prime = safePrime(wanted);
  expect(prime.toString(2)).toHaveLength(bits);
  expect([prime, (prime - 1n) / 2n, prime + 2n].map(isPrime)).toEqual([true, true, false]);
});
