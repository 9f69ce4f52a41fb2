import type { Stats } from 'node:fs';
import fs from 'node:fs/promises';
import path from 'node:path';
import { behaviour } from '../journal/behaviour';
import type { PastStorage, StoredChapter } from '../journal/format';
import type { Lines } from '../journal/lines';
import { chunksOf } from '../journal/lines';
import { FileLines } from './file-lines';
import { makeFolder } from './make-folder';
import { writeWhole } from './write-whole';

/** The maximum disk space for a swarm's archived history, in bytes. The oldest files are deleted first. */
const maxPastBytes = 256 * 2 ** 20;

/** The maximum number and total size of earlier timeline files. The newest of them is kept whatever its size. */
const earlier = { files: 500, bytes: 2 ** 26 };
/** The number of characters in one file write. Building a chunk blocks requests, so chunks are small. */
const chunkSize = 2 ** 16;

/** The archive file of one run of the program: its starting point and its entries. */
export interface PastFile {
  readonly number: number;
  /** The fingerprint of the simulation (`behaviour`) in the program that wrote the file. */
  readonly behaviour: string;
  readonly file: string;
  readonly size: number;
}

/**
 * Archives the journal contents that states have replaced, as `<journal>.past/<number>-<behaviour>.jsonl`. Only the
 * timeline needs these files, so they can be deleted at any time. Each is a complete journal of one run of the program.
 */
export class PastFiles implements PastStorage {
  readonly folder: string;
  readonly enough = 2 ** 24;
  /** The timeline file that is currently written. */
  #seen: string | undefined;

  constructor(journal: string) {
    this.folder = `${path.resolve(journal)}.past`;
  }

  /** Lists the archive files, oldest first. */
  async list(): Promise<PastFile[]> {
    const names = await fs.readdir(this.folder).catch(() => []);
    const parts = await Promise.all(
      names.map(async (name) => {
        const [, number, writer] = /^(\d{1,9})-([\w-]+)\.jsonl$/.exec(name) ?? [];
        const file = path.join(this.folder, name);
        const stat = number === undefined ? undefined : await fs.stat(file).catch(() => undefined);
        return stat && { number: Number(number), behaviour: writer!, file, size: stat.size };
      }),
    );
    return parts.filter((part) => part !== undefined).sort((part, other) => part.number - other.number);
  }

  async chapters(): Promise<readonly StoredChapter[]> {
    const parts = await this.list();
    return parts.reverse().map((part) => ({ behaviour: part.behaviour, lines: new FileLines(part.file) }));
  }

  /** Stores a text as the newest archive file, and returns its path. */
  async begin(text: string): Promise<string> {
    const file = this.#file(((await this.list()).at(-1)?.number ?? 0) + 1);
    makeFolder(this.folder);
    await writeWhole(file, text, { mode: 0o600, fsync: false });
    return file;
  }

  /**
   * Archives a journal as the newest file, and returns its path. Where possible it uses a hard link, which takes no
   * space.
   */
  async add(journal: string): Promise<string> {
    const parts = await this.list();
    const last = parts.at(-1);
    if (last && isSame(await fs.stat(last.file), await fs.stat(journal))) return last.file;
    const file = this.#file((last?.number ?? 0) + 1);
    makeFolder(this.folder);
    await fs.link(journal, file).catch(() => fs.copyFile(journal, file));
    await this.#trim();
    return file;
  }

  /** Appends a byte range of the journal to an archive file. */
  async extend(file: string, journal: string, from: number, to: number): Promise<void> {
    if (to <= from) return;
    await using source = await fs.open(journal, 'r');
    const { buffer, bytesRead } = await source.read(Buffer.allocUnsafe(to - from), 0, to - from, from);
    await fs.appendFile(file, buffer.subarray(0, bytesRead));
    await this.#trim();
  }

  async note(lines: Lines, fresh: boolean): Promise<number> {
    if (fresh || !this.#seen) {
      const all = await this.#seenFiles();
      this.#seen = this.#seenFile((all.at(-1) ?? 0) + 1);
      await this.#forgetSeen(all);
    }
    makeFolder(this.folder);
    await using file = await fs.open(this.#seen, 'a', 0o600);
    for await (const text of chunksOf(lines, chunkSize)) await file.appendFile(text);
    return (await file.stat()).size;
  }

  async #forgetSeen(all: readonly number[]): Promise<void> {
    let size = 0;
    for (const [index, number] of all.toReversed().entries()) {
      const file = this.#seenFile(number);
      size += (await fs.stat(file).catch(() => undefined))?.size ?? 0;
      if (index >= earlier.files || (index > 0 && size > earlier.bytes)) await fs.rm(file, { force: true });
    }
  }

  notes(): Lines {
    const read = async function* (files: PastFiles) {
      for (const number of await files.#seenFiles()) yield* new FileLines(files.#seenFile(number));
    };
    return { [Symbol.asyncIterator]: () => read(this) };
  }

  async #seenFiles(): Promise<readonly number[]> {
    const names = await fs.readdir(this.folder).catch(() => []);
    const numbers = names.flatMap((name) => /^seen-(\d{1,9})\.jsonl$/.exec(name)?.[1] ?? []).map(Number);
    return numbers.sort((number, other) => number - other);
  }

  #seenFile(number: number): string {
    return path.join(this.folder, `seen-${number}.jsonl`);
  }

  async remove(part: PastFile): Promise<void> {
    await fs.rm(part.file, { force: true });
  }

  /** Deletes the swarm's whole archived history. */
  async clear(): Promise<void> {
    this.#seen = undefined;
    await fs.rm(this.folder, { recursive: true, force: true });
  }

  /** Deletes the oldest files above the size limit, but never the newest, which is still being written. */
  async #trim(): Promise<void> {
    const [newest, ...others] = (await this.list()).reverse();
    let size = newest?.size ?? 0;
    for (const part of others) {
      size += part.size;
      if (size > maxPastBytes) await fs.rm(part.file, { force: true });
    }
  }

  #file(number: number): string {
    return path.join(this.folder, `${number}-${behaviour}.jsonl`);
  }
}

const isSame = (stats: Stats, other: Stats): boolean =>
  stats.ino === other.ino && stats.dev === other.dev && stats.ino !== 0;
