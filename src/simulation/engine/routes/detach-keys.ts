/** The default detach sequence: Ctrl-P, Ctrl-Q. */
export const defaultDetachKeys: readonly number[] = [16, 17];
const controls = '@abcdefghijklmnopqrstuvwxyz[\\]^_';

/**
 * Parses keys such as `ctrl-p,q` into bytes. Returns the default for an empty text, and undefined for an invalid one.
 */
export function parseDetachKeys(text: string | undefined): readonly number[] | undefined {
  if (!text) return defaultDetachKeys;
  const bytes = text.split(',').map((key) => {
    if (key.length === 1) return key.charCodeAt(0);
    if (key === 'DEL') return 127;
    return /^ctrl-.$/.test(key) ? controls.indexOf(key.at(-1)!) : -1;
  });
  return bytes.some((byte) => byte < 0 || byte > 127) ? undefined : bytes;
}

/** Detects the key sequence that detaches a client from a terminal and leaves the program running. */
export class DetachKeys {
  #found = 0;
  constructor(private readonly keys: readonly number[]) {}

  /**
   * Returns the bytes for the program, and whether the sequence is complete. A partial match is held back. A
   * mismatching key doesn't start a new match: on a real engine, Ctrl-P, Ctrl-P, Ctrl-Q doesn't detach.
   */
  pass(typed: Uint8Array): { readonly passed: Uint8Array; readonly left: boolean } {
    const passed: number[] = [];
    for (const byte of typed) {
      if (byte === this.keys[this.#found]) {
        if (++this.#found === this.keys.length) return { passed: Uint8Array.from(passed), left: true };
        continue;
      }
      passed.push(...this.keys.slice(0, this.#found), byte);
      this.#found = 0;
    }
    return { passed: Uint8Array.from(passed), left: false };
  }
}
