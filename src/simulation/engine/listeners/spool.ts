import type { LazyBytes } from '../../../formats/lazy-bytes';
import { longestInMemory } from '../../../formats/lazy-bytes';
import { NamelessFile } from './nameless-file';

/** Collects bytes in memory, and moves them to a temporary file when they grow large. */
export class Spool {
  readonly #chunks: Uint8Array[] = [];
  #file: NamelessFile | undefined;
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** Appends bytes. Throws if the host has no space. */
  write(chunk: Uint8Array): void {
    this.#length += chunk.length;
    this.#chunks.push(chunk);
    if (this.#length <= longestInMemory) return;
    this.#file ??= new NamelessFile();
    for (const pending of this.#chunks.splice(0)) this.#file.write(pending);
  }

  end(): Uint8Array | LazyBytes {
    return this.#file ? this.#file.end() : Buffer.concat(this.#chunks);
  }
}
