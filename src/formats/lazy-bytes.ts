/** The maximum size in bytes of content that is stored as a string. */
export const longestText = 2 ** 20;

/** The maximum size in bytes of a request body that is kept in memory. */
export const longestInMemory = 16 * 2 ** 20;

/** The maximum size of an accepted archive, compressed or not. */
export const longestArchive = 256 * 2 ** 20;

/** The number of bytes read at a time. */
const piece = 2 ** 20;

/** Large content that may live in a host file. It is read on demand, in chunks where possible. */
export class LazyBytes {
  /** The content's SHA-256 (`sha256:` and 64 hex digits), once computed. */
  digest: string | undefined;

  constructor(
    readonly length: number,
    /** Reads a range of bytes, optionally into the buffer `into` to avoid an allocation. */
    readonly read: (from: number, to: number, into?: Uint8Array) => Uint8Array,
  ) {}

  static of(bytes: Uint8Array | LazyBytes): LazyBytes {
    return bytes instanceof LazyBytes ? bytes : new LazyBytes(bytes.length, (from, to) => bytes.subarray(from, to));
  }

  /** Returns content of all zeros that takes no memory. */
  static zeros(length: number): LazyBytes {
    return new LazyBytes(length, (from, to, into = new Uint8Array(to - from)) => into.subarray(0, to - from).fill(0));
  }

  /** Concatenates several contents lazily. */
  static joined(parts: readonly (Uint8Array | LazyBytes)[]): LazyBytes {
    const length = parts.reduce((total, part) => total + part.length, 0);
    return new LazyBytes(length, (from, to, into = new Uint8Array(to - from)) => {
      const bytes = into.subarray(0, to - from);
      let begin = 0;
      for (const part of parts) {
        const [first, last] = [Math.max(from, begin), Math.min(to, begin + part.length)];
        if (first < last) {
          const inside =
            part instanceof LazyBytes
              ? part.read(first - begin, last - begin)
              : part.subarray(first - begin, last - begin);
          bytes.set(inside, first - from);
        }
        begin += part.length;
      }
      return bytes;
    });
  }

  part(from: number, to: number): LazyBytes {
    return new LazyBytes(to - from, (first, last, into) => this.read(from + first, from + last, into));
  }

  all(): Uint8Array {
    return this.read(0, this.length);
  }

  *pieces(): Iterable<Uint8Array> {
    for (let at = 0; at < this.length; at += piece) yield this.read(at, Math.min(at + piece, this.length));
  }

  /** Yields the content in chunks that share one buffer, so each chunk overwrites the previous one. */
  *reusedPieces(): Iterable<Uint8Array> {
    const into = new Uint8Array(Math.min(piece, this.length));
    for (let at = 0; at < this.length; at += piece) yield this.read(at, Math.min(at + piece, this.length), into);
  }

  /** Feeds all bytes to a hash, and returns the hash. */
  into<H extends { update(piece: Uint8Array): unknown }>(hash: H): H {
    for (const piece of this.reusedPieces()) hash.update(piece);
    return hash;
  }

  /** Returns a fast checksum that distinguishes contents of the same length. */
  sum(): number {
    let sum = this.length | 0;
    for (const bytes of this.reusedPieces()) for (const byte of bytes) sum = Math.imul(sum ^ byte, 0x0100_0193);
    return sum >>> 0;
  }
}

/** A file's content: a string, or lazily read bytes if it is large. */
export type Content = string | LazyBytes;

export function materializeBytes(bytes: Uint8Array | LazyBytes): Uint8Array {
  return bytes instanceof LazyBytes ? bytes.all() : bytes;
}
