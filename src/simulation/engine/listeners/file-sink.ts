import fs from 'node:fs';
import fsPromises from 'node:fs/promises';
import path from 'node:path';
import { limitAsync } from 'es-toolkit/promise';
import type { JournalSink } from '../journal/format';
import type { Lines } from '../journal/lines';
import { chunksOf } from '../journal/lines';
import { BlobFiles } from './blob-files';
import { FileLines } from './file-lines';
import type { Fence } from './lock';
import { ownsLock } from './lock';
import { makeFolder } from './make-folder';
import { PastFiles } from './past-files';
import { linkTarget, rename } from './replace-file';

export interface FileSinkOptions {
  /** If true, a line counts as written only once it is flushed to disk. */
  readonly sync?: boolean;
  /** The fencing token, which proves that this process still owns the journal. */
  readonly fence?: Fence | undefined;
  /** Called when the journal is closed cleanly. */
  readonly closed?: () => void;
}

/** The number of characters in one file write. */
const chunkSize = 2 ** 20;

/**
 * Stores a journal in a file, and creates its folder if needed. Each line reaches the OS before `append` resolves, or
 * the disk with `sync`. Lines that arrive during a write are batched into the next. `replace` and `renew` rename a new
 * file over the old one, so a crash leaves one of the two.
 *
 * With a `fence`, a line counts as written only if this process still owns the journal after the write. A new owner
 * reads the journal and then writes a new file, so it has every acknowledged line, and a late write reaches only the
 * old file.
 */
export class FileSink implements JournalSink {
  readonly blobs: BlobFiles;
  /** The archive of the journal entries that stored states have replaced. */
  readonly past: PastFiles;
  /**
   * The archive file that holds this run's entries from before the stored state. `from` is the journal offset of the
   * first entry that isn't archived yet.
   */
  #part: { readonly file: string; from: number } | undefined;
  /**
   * The journal's text at the start of this run, which isn't archived until the first request arrives. `from` is the
   * journal offset of the run's first entry.
   */
  #unused: { readonly text: string; from: number } | undefined;
  readonly #path: string;
  readonly #sync: boolean;
  readonly #fence: Fence | undefined;
  readonly #closed: (() => void) | undefined;
  #file: fsPromises.FileHandle | undefined;
  readonly #inOrder = limitAsync((write: () => Promise<void>) => write(), 1);
  #waiting: string[] = [];
  /** True once unused blobs were deleted, which happens once per process. */
  #swept = false;
  /** While a state is being stored, the journal lines written since its snapshot was taken. */
  #since: string[] | undefined;
  #found: FileLines | undefined;
  /** The byte length of the file's complete lines. */
  #length: number | undefined;
  /** The error of a failed write. No line is accepted before `resume`, so that the file never has a gap. */
  #broken: Error | undefined;

  constructor(file: string, options: FileSinkOptions = {}) {
    this.#path = path.resolve(linkTarget(file));
    this.#sync = options.sync ?? false;
    this.#fence = options.fence;
    this.#closed = options.closed;
    this.blobs = new BlobFiles(this.#path, options);
    this.past = new PastFiles(this.#path);
  }

  /** Returns the file's lines, from which a new run starts, or undefined if the file is missing or empty. */
  async read(): Promise<FileLines | undefined> {
    try {
      const { size } = await fsPromises.stat(this.#path);
      if (size === 0) return undefined;
      this.#part = undefined;
      this.#unused = undefined;
      this.#found = new FileLines(this.#path);
      return this.#found;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
      throw error;
    }
  }

  async keep(): Promise<void> {
    await this.past.add(this.#path);
  }

  append(line: string): Promise<void> {
    const batch = this.#waiting;
    batch.push(`${line}\n`);
    return this.#inOrder(async () => {
      const text = batch.splice(0).join('');
      if (this.#broken) throw this.#broken;
      if (text === '') return;
      try {
        await this.blobs.safe();
        const file = await this.#open();
        await file.appendFile(text);
        if (this.#sync) await file.datasync();
        await this.#checkOwner();
        this.#length! += Buffer.byteLength(text);
        this.#since?.push(text);
      } catch (error) {
        this.#broken = error as Error;
        throw error;
      }
    });
  }

  resume(): Promise<void> {
    return this.#inOrder(async () => {
      if (!this.#broken) return;
      await this.#checkOwner();
      const file = await this.#open();
      if ((await file.stat()).size > this.#length!) await fsPromises.truncate(this.#path, this.#length);
      this.#broken = undefined;
    });
  }

  async #checkOwner(): Promise<void> {
    if (this.#fence && !(await ownsLock(this.#fence))) throw new Error('another program has taken this journal over');
  }

  async #open(): Promise<fsPromises.FileHandle> {
    if (!this.#file) {
      makeFolder(path.dirname(this.#path));
      this.#file = await fsPromises.open(this.#path, 'a', 0o600);
      const { size } = await this.#file.stat();
      this.#length ??= this.#found?.length ?? size;
      // Truncate a line that a crash cut off. Windows can't truncate through a handle in append mode.
      if (size > this.#length && !this.#broken) await fsPromises.truncate(this.#path, this.#length);
    }
    return this.#file;
  }

  replace(lines: Lines, { anew = false }: { readonly anew?: boolean } = {}): Promise<void> {
    this.#since = undefined;
    return this.#inOrder(async () => {
      const fresh = `${this.#path}.new`;
      try {
        await this.#write(fresh, lines);
        await this.#put(fresh);
      } catch (error) {
        // Remove the partial file, which would only waste space on a full disk.
        await fsPromises.rm(fresh, { force: true }).catch(() => {});
        throw error;
      }
      this.#broken = undefined;
      // The new file holds everything from this run that is still valid, so the run's archive file is obsolete.
      if (this.#found) this.#found.file = this.#path;
      if (this.#part) await fsPromises.rm(this.#part.file, { force: true });
      this.#part = undefined;
      this.#unused = undefined;
      if (anew) await this.past.clear();
    });
  }

  async renew(state: Lines, { keep } = { keep: true }): Promise<void> {
    if (this.#since) throw new Error('another state is being stored');
    // Start a new batch: later lines follow the state, while earlier ones may still be pending.
    this.#waiting = [];
    const since: string[] = [];
    const begun = this.#inOrder(async () => {
      this.#since = since;
    });
    const fresh = `${this.#path}.state`;
    try {
      await this.#write(fresh, state);
      await begun;
      // Copy most of the lines that arrived while the state was written, so that appends are blocked only briefly
      // afterwards.
      if (since.length > 0) await this.#write(fresh, linesOf(since.splice(0)), 'a');
      await this.#inOrder(async () => {
        if (this.#since !== since) throw new Error('another history took the place of this one');
        if (this.#broken) throw this.#broken;
        if (since.length > 0 && this.#sync) await this.#write(fresh, linesOf(since), 'a');
        else if (since.length > 0) await fsPromises.appendFile(fresh, since.join(''));
        if (keep || this.#found) await this.#keepPast();
        else await this.#keepUnused();
        await this.#put(fresh);
        const kept = this.#part ?? this.#unused;
        if (kept) kept.from = this.#length!;
      });
      if (!this.#swept) void this.#sweep().catch(() => {});
      this.#swept = true;
    } catch (error) {
      await fsPromises.rm(fresh, { force: true }).catch(() => {});
      throw error;
    } finally {
      if (this.#since === since) this.#since = undefined;
    }
  }

  /** Deletes the blobs that no file of this swarm refers to. */
  async #sweep(): Promise<void> {
    const folder = path.dirname(this.#path);
    // The names of branches and damaged journals start with the journal's name.
    const { name } = path.parse(this.#path);
    const entries = await fsPromises.readdir(folder, { withFileTypes: true });
    const files = entries.filter(
      (entry) => entry.isFile() && entry.name.startsWith(name) && !/\.(lock|state|new)/.test(entry.name),
    );
    const branches = files.filter((entry) => entry.name.includes('.branch-'));
    const pasts = [this.past, ...branches.map((entry) => new PastFiles(path.join(folder, entry.name)))];
    const parts = (await Promise.all(pasts.map((past) => past.list()))).flat();
    await this.blobs.sweep([...files.map((entry) => path.join(folder, entry.name)), ...parts.map(({ file }) => file)]);
  }

  /** Remembers the entries before the first request, without which the archive would number all later ones wrongly. */
  async #keepUnused(): Promise<void> {
    const { text = '', from = 0 } = this.#unused ?? {};
    const added = (await fsPromises.readFile(this.#path)).subarray(from).toString();
    this.#unused = { text: text + added, from };
  }

  /** Archives this run's starting point and entries, before a stored state replaces them in the journal file. */
  async #keepPast(): Promise<void> {
    if (this.#unused) {
      const { text, from } = this.#unused;
      this.#part = { file: await this.past.begin(text), from };
      this.#unused = undefined;
    }
    if (this.#part) {
      await this.past.extend(this.#part.file, this.#path, this.#part.from, this.#length!);
      return;
    }
    await this.#open();
    this.#part = { file: await this.past.add(this.#path), from: 0 };
    if (this.#found) this.#found.file = this.#part.file;
  }

  /** Writes lines to a file and flushes it to disk. */
  async #write(name: string, lines: Lines, flags = 'w'): Promise<void> {
    makeFolder(path.dirname(this.#path));
    await using file = await fsPromises.open(name, flags, 0o600);
    for await (const text of chunksOf(lines, chunkSize)) {
      await this.blobs.safe();
      await file.appendFile(text);
    }
    await file.datasync();
  }

  /** Renames a new file over the journal. */
  async #put(fresh: string): Promise<void> {
    await this.#checkOwner();
    const { size } = await fsPromises.stat(fresh);
    await this.#file?.close();
    this.#file = undefined;
    await rename(fresh, this.#path);
    this.#length = size;
    await this.#checkOwner();
  }

  close(): Promise<void> {
    this.#closed?.();
    return this.#inOrder(async () => {
      await this.#file?.close();
      this.#file = undefined;
    });
  }
}

const linesOf = (texts: readonly string[]): string[] => texts.join('').split('\n').slice(0, -1);

/** Saves a damaged journal as `journal.damaged`, `journal.damaged-2` and so on, and returns that name. */
export function setAside(
  file: string,
  nameOf = (number: number) => `${file}.damaged${number > 1 ? `-${number}` : ''}`,
): string {
  for (let number = 1; ; number++) {
    const name = nameOf(number);
    if (fs.existsSync(name)) continue;
    try {
      // A hard link takes no space, and is safe because a journal is only ever appended to in place.
      fs.linkSync(file, name);
    } catch {
      fs.copyFileSync(file, name, fs.constants.COPYFILE_EXCL);
    }
    return name;
  }
}
