import { contentOf, joinBytes } from './octets';

/** How many bytes at the end begin a character whose rest is still to come. */
function unfinished(bytes: Uint8Array): number {
  for (let back = 1; back <= Math.min(3, bytes.length); back++) {
    const byte = bytes[bytes.length - back]!;
    if (byte >= 0xc2 && byte <= 0xf4) return back < (byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2) ? back : 0;
    if (byte < 0x80 || byte > 0xbf) return 0;
  }
  return 0;
}

/** Makes text of bytes that come in pieces, so that the same bytes can be made of it again. */
export class TextOfBytes {
  #rest = new Uint8Array();

  take(chunk: string | Uint8Array): string {
    if (typeof chunk === 'string') return this.end() + chunk;
    const bytes = joinBytes([this.#rest, chunk]);
    const whole = bytes.length - unfinished(bytes);
    this.#rest = bytes.slice(whole);
    return contentOf(bytes.subarray(0, whole));
  }

  /** What is left when nothing more comes. */
  end(): string {
    const rest = this.#rest;
    this.#rest = new Uint8Array();
    return contentOf(rest);
  }
}
