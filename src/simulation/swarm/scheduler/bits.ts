/** A bit set of node indexes: compact, ordered by index, and fast to intersect. */
export type Bits = Uint32Array;

export function hasBit(bits: Bits, index: number): boolean {
  return ((bits[index >>> 5] ?? 0) & (1 << (index & 31))) !== 0;
}

export function setBit(bits: Bits, index: number): void {
  bits[index >>> 5]! |= 1 << (index & 31);
}

export function clearBit(bits: Bits, index: number): void {
  bits[index >>> 5]! &= ~(1 << (index & 31));
}

/** Returns the position of the lowest set bit of a non-zero word. */
export function lowestBit(word: number): number {
  return 31 - Math.clz32(word & -word);
}

/** Returns the bit set, grown to at least `words` 32-bit words. */
export function growBits(bits: Bits, words: number): Bits {
  if (bits.length >= words) return bits;
  const larger = new Uint32Array(words);
  larger.set(bits);
  return larger;
}

/** Returns the first index from `start`, wrapping around, that is in both sets and not in `skip`, or -1. */
export function firstCommonBit(start: number, a: Bits, b: Bits, skip?: Bits): number {
  const words = Math.min(a.length, b.length);
  const from = start < words * 32 ? start : 0;
  const first = from >>> 5;
  const before = (1 << (from & 31)) - 1;
  for (let step = 0; step <= words; step++) {
    const word = (first + step) % words;
    let found = a[word]! & b[word]!;
    if (skip) found &= ~(skip[word] ?? 0);
    // The first word is visited twice: first its bits from `start` on, and last the bits before.
    if (step === 0) found &= ~before;
    else if (step === words) found &= before;
    if (found !== 0) return word * 32 + lowestBit(found);
  }
  return -1;
}

export function countBits(bits: Bits): number {
  let size = 0;
  for (const word of bits) for (let rest = word; rest !== 0; rest &= rest - 1) size++;
  return size;
}
