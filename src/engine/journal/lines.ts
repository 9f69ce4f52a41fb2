import { stateEnd } from './format';

/** Lines of a journal without their newlines. Each walk through them begins at the first one. */
export type Lines = Iterable<string> | LineFile;

/** Lines that come by and by. Many at a time are much quicker. */
export interface LineFile extends AsyncIterable<string> {
  batches?(): AsyncIterable<readonly string[]>;
}

/** These lines, many at a time where they come so. */
export function batchesOf(lines: Lines): AsyncIterable<readonly string[]> {
  const many = (lines as LineFile).batches?.();
  return many ?? { [Symbol.asyncIterator]: () => each(lines) };
}

async function* each(lines: Lines): AsyncGenerator<readonly string[]> {
  for await (const line of lines) yield [line];
}

/** Lines that come many at a time. */
export function lineFile(batches: () => AsyncIterable<readonly string[]>): LineFile {
  return { batches, [Symbol.asyncIterator]: () => flat(batches()) };
}

async function* flat(batches: AsyncIterable<readonly string[]>): AsyncGenerator<string> {
  for await (const batch of batches) yield* batch;
}

/** One walk through the lines. */
export class Walk {
  readonly #batches: AsyncIterator<readonly string[]>;
  #batch: readonly string[] = [];
  #at = 0;

  constructor(lines: Lines) {
    this.#batches = batchesOf(lines)[Symbol.asyncIterator]();
  }

  /** The next line; undefined after the last one. */
  async next(): Promise<string | undefined> {
    while (this.#at === this.#batch.length) if (!(await this.#more())) return undefined;
    return this.#batch[this.#at++];
  }

  /** The next lines up to the end of a state, which is left out. Throws when there is no end. */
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

  /** Reads no further. */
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

/** These lines one after the other; a list where all are lists. */
export function joined(...all: readonly Lines[]): Lines {
  return all.every((lines) => Array.isArray(lines)) ? all.flat() : { [Symbol.asyncIterator]: () => inTurn(all) };
}

async function* inTurn(all: readonly Lines[]): AsyncGenerator<string> {
  for (const lines of all) yield* lines;
}

/** Lines as they stand in a file, in texts of at least so many characters but for the last: a write for each line takes long. */
export async function* textsOf(lines: Lines, size: number): AsyncGenerator<string> {
  let text = '';
  for await (const line of lines) {
    text += `${line}\n`;
    if (text.length < size) continue;
    yield text;
    text = '';
  }
  if (text !== '') yield text;
}
