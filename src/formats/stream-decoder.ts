import { contentOf, joinBytes } from './octets';

/** Returns the number of trailing bytes that begin an incomplete UTF-8 character. */
function unfinished(bytes: Uint8Array): number {
  for (let back = 1; back <= Math.min(3, bytes.length); back++) {
    const byte = bytes[bytes.length - back]!;
    if (byte >= 0xc2 && byte <= 0xf4) return back < (byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2) ? back : 0;
    if (byte < 0x80 || byte > 0xbf) return 0;
  }
  return 0;
}

/** Decodes a stream of byte chunks into text, losslessly. */
export class StreamDecoder {
  #rest = new Uint8Array();

  take(chunk: string | Uint8Array): string {
    if (typeof chunk === 'string') return this.end() + chunk;
    const bytes = joinBytes([this.#rest, chunk]);
    const whole = bytes.length - unfinished(bytes);
    this.#rest = bytes.slice(whole);
    return contentOf(bytes.subarray(0, whole));
  }

  /** Flushes the buffered bytes at the end of the stream. */
  end(): string {
    const rest = this.#rest;
    this.#rest = new Uint8Array();
    return contentOf(rest);
  }
}
