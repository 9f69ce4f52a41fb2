import type { PastStorage, StoredChapter } from '../journal/format';
import type { Lines } from '../journal/lines';

/** The number of full timeline parts that are kept besides the current part. */
const mostParts = 4;

/** Keeps a swarm's past in memory, for a swarm without a journal file. */
export class MemoryPast implements PastStorage {
  readonly enough = 2 ** 22;
  #parts: string[][] = [];
  #length = 0;

  async chapters(): Promise<readonly StoredChapter[]> {
    return [];
  }

  async note(lines: Lines, fresh: boolean): Promise<number> {
    if (fresh || this.#parts.length === 0) {
      this.#parts = [...this.#parts.slice(-mostParts), []];
      this.#length = 0;
    }
    const part = this.#parts.at(-1)!;
    for await (const line of lines) {
      part.push(line);
      this.#length += line.length;
    }
    return this.#length;
  }

  notes(): Lines {
    return this.#parts.flat();
  }
}
