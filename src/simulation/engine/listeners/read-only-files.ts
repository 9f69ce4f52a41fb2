import type { LazyBytes } from '../../../formats/lazy-bytes';
import type { Blobs } from '../journal/blobs';
import { MemoryBlobs } from '../journal/blobs';
import type { JournalSink, PastStorage, StoredChapter } from '../journal/format';
import type { Lines } from '../journal/lines';
import { concatLines } from '../journal/lines';
import { MemoryPast } from '../past/memory-past';
import { BlobFiles, digestOf } from './blob-files';
import { PastFiles } from './past-files';

/** A read-only `JournalSink` for the blobs and archived history beside a journal that another process owns. */
export class ReadOnlyFiles implements JournalSink {
  readonly blobs: Blobs;
  readonly past: ReadOnlyPast;

  constructor(journal: string) {
    this.blobs = new ReadOnlyBlobs(journal);
    this.past = new ReadOnlyPast(journal);
  }

  append(): void {}

  replace(_: Lines, { anew = false }: { readonly anew?: boolean } = {}): void {
    if (anew) this.past.forget();
  }
}

class ReadOnlyBlobs extends MemoryBlobs {
  readonly #files: BlobFiles;

  constructor(journal: string) {
    super(digestOf);
    this.#files = new BlobFiles(journal);
  }

  override far(name: string): LazyBytes {
    return this.has(name) ? super.far(name) : this.#files.far(name);
  }
}

/** Combines the timeline that the journal's owner has stored with the events that this process has seen since. */
class ReadOnlyPast implements PastStorage {
  readonly #files: PastFiles;
  #own = new MemoryPast();

  constructor(journal: string) {
    this.#files = new PastFiles(journal);
  }

  chapters(): Promise<readonly StoredChapter[]> {
    return this.#files.chapters();
  }

  get enough(): number {
    return this.#own.enough;
  }

  note(lines: Lines, fresh: boolean): Promise<number> {
    return this.#own.note(lines, fresh);
  }

  notes(): Lines {
    return concatLines(this.#files.notes(), this.#own.notes());
  }

  forget(): void {
    this.#own = new MemoryPast();
  }
}
