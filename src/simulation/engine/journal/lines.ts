import { stateEnd } from './format';

/** A journal's lines without their newlines. Each iteration starts at the first line. */
export type Lines = Iterable<string> | LineFile;

/** Lines that arrive asynchronously. Reading them in batches is much faster. */
export interface LineFile extends AsyncIterable<string> {
  batches?(): AsyncIterable<readonly string[]>;
}

/** Iterates over a journal's lines in batches. A source without batches yields one line at a time. */
export function batchesOf(lines: Lines): AsyncIterable<readonly string[]> {
  const many = (lines as LineFile).batches?.();
  return many ?? { [Symbol.asyncIterator]: () => each(lines) };
}

async function* each(lines: Lines): AsyncGenerator<readonly string[]> {
  for await (const line of lines) yield [line];
}

/** Creates a `LineFile` from a source of batches. */
export function lineFile(batches: () => AsyncIterable<readonly string[]>): LineFile {
  return { batches, [Symbol.asyncIterator]: () => flat(batches()) };
}

async function* flat(batches: AsyncIterable<readonly string[]>): AsyncGenerator<string> {
  for await (const batch of batches) yield* batch;
}

/** A cursor that reads a journal's lines once. */
export class LineCursor {
  readonly #batches: AsyncIterator<readonly string[]>;
  #batch: readonly string[] = [];
  #at = 0;

  constructor(lines: Lines) {
    this.#batches = batchesOf(lines)[Symbol.asyncIterator]();
  }

  /** Returns the next line, or undefined after the last. */
  async next(): Promise<string | undefined> {
    while (this.#at === this.#batch.length) if (!(await this.#more())) return undefined;
    return this.#batch[this.#at++];
  }

  /** Yields the lines up to a state's end marker, which is skipped. Throws if the marker is missing. */
  async *state(): AsyncGenerator<readonly string[]> {
    for (;;) {
      const end = this.#batch.indexOf(stateEnd, this.#at);
      const from = this.#at;
      this.#at = end < 0 ? this.#batch.length : end + 1;
      yield this.#batch.slice(from, end < 0 ? undefined : end);
      if (end >= 0) return;
      if (!(await this.#more())) throw new Error('the end of its state is missing');
    }
  }

  /** Stops reading and releases the source. */
  async end(): Promise<void> {
    await this.#batches.return?.();
  }

  async #more(): Promise<boolean> {
    const { done, value } = await this.#batches.next();
    if (done) return false;
    this.#batch = value;
    this.#at = 0;
    return true;
  }
}

/** Concatenates line sources. The result is an array if all of them are arrays. */
export function concatLines(...all: readonly Lines[]): Lines {
  return all.every((lines) => Array.isArray(lines)) ? all.flat() : { [Symbol.asyncIterator]: () => inTurn(all) };
}

async function* inTurn(all: readonly Lines[]): AsyncGenerator<string> {
  for (const lines of all) yield* lines;
}

/**
 * Joins lines with newlines into chunks of at least `size` characters, except the last, because one write per line is
 * slow.
 */
export async function* chunksOf(lines: Lines, size: number): AsyncGenerator<string> {
  let text = '';
  for await (const line of lines) {
    text += `${line}\n`;
    if (text.length < size) continue;
    yield text;
    text = '';
  }
  if (text !== '') yield text;
}
