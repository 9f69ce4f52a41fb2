import fs from 'node:fs';
import fsPromises from 'node:fs/promises';
import path from 'node:path';
import type { JournalSink } from '../journal/format';
import type { Lines } from '../journal/lines';
import { textsOf } from '../journal/lines';
import { BlobFiles } from './blob-files';
import { FileLines } from './file-lines';
import type { Fence } from './lock';
import { owns } from './lock';
import { makeFolder } from './make-folder';
import { PastFiles } from './past-files';
import { linkTarget, rename } from './replace-file';

export interface FileSinkOptions {
  /** Each line is on the disk before it counts as written. */
  readonly sync?: boolean;
  /** Proves that the journal is ours. */
  readonly fence?: Fence | undefined;
  /** Called when the journal is closed in an orderly way. */
  readonly closed?: () => void;
}

/** Characters that go to a file in one write. */
const chunk = 2 ** 20;

/**
 * A journal in a file, whose folder is made if need be. Each line is handed to the system before `append` resolves, and
 * with `sync` it is on the disk by then; lines that come while one is being written go into the next write together.
 * `replace` and `renew` write a new file and rename it over the old one, so a crash leaves one or the other.
 *
 * With a `fence`, no line counts as written unless the journal still belongs to us after the write. Whoever takes the journal over
 * reads it first and writes a new file then: so it has all lines that counted, and a late line of ours reaches only the old file.
 */
export class FileSink implements JournalSink {
  readonly blobs: BlobFiles;
  /** What the file held before a state took its place. */
  readonly past: PastFiles;
  /** Where this run's beginning and entries are kept, once a state has taken their place; and from where on the file has more of them. */
  #part: { readonly file: string; from: number } | undefined;
  /** This run's beginning while nobody has asked for anything, and from where on the file has its entries: then there is no past yet. */
  #unused: { readonly text: string; from: number } | undefined;
  readonly #path: string;
  readonly #sync: boolean;
  readonly #fence: Fence | undefined;
  readonly #closed: (() => void) | undefined;
  #file: fsPromises.FileHandle | undefined;
  #writing: Promise<void> = Promise.resolve();
  #waiting: string[] = [];
  /** Once in each program. */
  #swept = false;
  /** What was written since a state was taken that is being stored. */
  #since: string[] | undefined;
  #found: FileLines | undefined;
  /** Bytes of whole lines in the file. */
  #length: number | undefined;
  /** Why a line could not be written: none is taken before `resume`, so that the file never has a hole. */
  #broken: Error | undefined;

  constructor(file: string, options: FileSinkOptions = {}) {
    this.#path = path.resolve(linkTarget(file));
    this.#sync = options.sync ?? false;
    this.#fence = options.fence;
    this.#closed = options.closed;
    this.blobs = new BlobFiles(this.#path, options);
    this.past = new PastFiles(this.#path);
  }

  /** What the file holds, which is a run's beginning from now on; undefined when there is none, or nothing in it. */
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
    if (this.#fence && !(await owns(this.#fence))) throw new Error('another program has taken this journal over');
  }

  async #open(): Promise<fsPromises.FileHandle> {
    if (!this.#file) {
      await this.#makeFolder();
      this.#file = await fsPromises.open(this.#path, 'a', 0o600);
      const { size } = await this.#file.stat();
      this.#length ??= this.#found?.length ?? size;
      // The death of its last writer may have cut a line off. Windows doesn't truncate through a handle that appends.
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
        // On a full disk half a file would only be in the way.
        await fsPromises.rm(fresh, { force: true }).catch(() => {});
        throw error;
      }
      this.#broken = undefined;
      // The new file has all of this run that still counts.
      if (this.#found) this.#found.file = this.#path;
      if (this.#part) await fsPromises.rm(this.#part.file, { force: true });
      this.#part = undefined;
      this.#unused = undefined;
      if (anew) await this.past.clear();
    });
  }

  async renew(state: Lines, { keep } = { keep: true }): Promise<void> {
    if (this.#since) throw new Error('another state is being stored');
    // Lines that come from now on are after the state. The ones before may still be on their way.
    this.#waiting = [];
    const since: string[] = [];
    const begun = this.#inOrder(async () => {
      this.#since = since;
    });
    const fresh = `${this.#path}.state`;
    try {
      await this.#write(fresh, state);
      await begun;
      // Most of what came meanwhile is written before other lines have to wait.
      if (since.length > 0) await this.#write(fresh, linesOf(since.splice(0)), 'a');
      await this.#inOrder(async () => {
        if (this.#since !== since) throw new Error('another history took the place of this one');
        if (this.#broken) throw this.#broken;
        if (since.length > 0 && this.#sync) await this.#write(fresh, linesOf(since), 'a');
        else if (since.length > 0) await fsPromises.appendFile(fresh, since.join(''));
        if (keep || this.#found) await this.#keepPast();
        else this.#unused ??= { text: await fsPromises.readFile(this.#path, 'utf8'), from: 0 };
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

  /** Deletes large contents that no file of this swarm names any more. */
  async #sweep(): Promise<void> {
    const folder = path.dirname(this.#path);
    // Histories that were left and damaged journals have names like the journal's.
    const { name } = path.parse(this.#path);
    const entries = await fsPromises.readdir(folder, { withFileTypes: true });
    const files = entries.filter(
      (one) => one.isFile() && one.name.startsWith(name) && !/\.(lock|state|new)/.test(one.name),
    );
    const parts = await this.past.list();
    await this.blobs.sweep([...files.map((one) => path.join(folder, one.name)), ...parts.map(({ file }) => file)]);
  }

  /** Keeps this run's beginning and its entries, which are about to leave the file. */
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

  /** Writes lines to a file, and brings them to the disk. */
  async #write(name: string, lines: Lines, flags = 'w'): Promise<void> {
    await this.#makeFolder();
    const file = await fsPromises.open(name, flags, 0o600);
    try {
      for await (const text of textsOf(lines, chunk)) {
        await this.blobs.safe();
        await file.appendFile(text);
      }
      await file.datasync();
    } finally {
      await file.close();
    }
  }

  /** Puts a new file in the journal's place. */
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

  async #makeFolder(): Promise<void> {
    makeFolder(path.dirname(this.#path));
  }

  #inOrder(write: () => Promise<void>): Promise<void> {
    const result = this.#writing.then(write);
    this.#writing = result.catch(() => {});
    return result;
  }
}

const linesOf = (texts: readonly string[]): string[] => texts.join('').split('\n').slice(0, -1);

/** The lines of a journal file; undefined when there is none. */
export function readJournalFile(file: string): string[] | undefined {
  try {
    const lines = fs.readFileSync(file, 'utf8').split('\n');
    if (lines.at(-1) === '') lines.pop();
    return lines;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Keeps a damaged journal under a name beside it, and returns that name: `journal.damaged`, then `journal.damaged-2` and so on. */
export function setAside(
  file: string,
  nameOf = (number: number) => `${file}.damaged${number > 1 ? `-${number}` : ''}`,
): string {
  for (let number = 1; ; number++) {
    const name = nameOf(number);
    if (fs.existsSync(name)) continue;
    try {
      // It takes no room: the journal is never changed in place, but by lines at its end.
      fs.linkSync(file, name);
    } catch {
      fs.copyFileSync(file, name, fs.constants.COPYFILE_EXCL);
    }
    return name;
  }
}
