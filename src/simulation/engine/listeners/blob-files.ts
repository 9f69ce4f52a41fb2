import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { LazyBytes } from '../../../formats/lazy-bytes';
import type { Blobs } from '../journal/blobs';
import { digestForm, missingBlobError } from '../journal/blobs';
import { digestsOf } from '../journal/with-blobs';
import { bytesOfFile } from './far-file';
import { FileLines } from './file-lines';
import { makeFolder } from './make-folder';
import { writeWhole } from './write-whole';

/** Computes a SHA-256 digest with Node's crypto library. */
export const digestOf = (bytes: LazyBytes): string => `sha256:${bytes.into(createHash('sha256')).digest('hex')}`;

/** Returns true if a file starts like a JSON object, in any encoding. */
async function isJson(file: string): Promise<boolean> {
  await using handle = await fs.promises.open(file);
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(8), 0, 8, 0);
  return /^(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)?[\0\s]*\{/.test(buffer.toString('latin1', 0, bytesRead));
}

/** Stores blobs as files beside a journal, at `<journal>.blobs/<digest>`. Each is written once. */
export class BlobFiles implements Blobs {
  readonly #folder: string;
  readonly #sync: boolean;
  /** The digests that this process has read or written. */
  readonly #used = new Set<string>();
  /** The blobs that aren't on disk yet. */
  readonly #waiting = new Map<string, { readonly bytes: LazyBytes; readonly written: Promise<void> }>();

  constructor(journal: string, options: { readonly sync?: boolean } = {}) {
    this.#folder = `${path.resolve(journal)}.blobs`;
    this.#sync = options.sync ?? false;
  }

  put(given: Uint8Array | LazyBytes): string {
    const bytes = LazyBytes.of(given);
    bytes.digest ??= digestOf(bytes);
    const name = bytes.digest;
    this.#used.add(name);
    if (this.#waiting.has(name) || fs.existsSync(this.#file(name))) return name;
    const written = this.#write(name, bytes);
    this.#waiting.set(name, { bytes, written });
    written.then(
      () => this.#waiting.delete(name),
      () => {},
    );
    return name;
  }

  get(name: string): Uint8Array {
    return this.far(name).all();
  }

  far(name: string): LazyBytes {
    const waiting = this.#waiting.get(name);
    if (waiting) return waiting.bytes;
    const file = this.#file(name);
    let bytes: LazyBytes;
    try {
      bytes = bytesOfFile(file);
      if (digestOf(bytes) !== name) throw new Error(`the content ${name} is damaged`);
    } catch (error) {
      throw (error as NodeJS.ErrnoException).code === undefined ? error : missingBlobError(name);
    }
    this.#used.add(name);
    bytes.digest = name;
    return bytes;
  }

  /** Waits for pending writes. Rejects if a blob couldn't be written, and drops that blob. */
  async safe(): Promise<void> {
    for (const [name, { written }] of [...this.#waiting]) {
      try {
        await written;
      } catch (error) {
        this.#waiting.delete(name);
        throw error;
      }
    }
  }

  /** Deletes the blobs that neither these journals nor this process use. */
  async sweep(journals: readonly string[]): Promise<void> {
    const names = await fs.promises.readdir(this.#folder).catch(() => []);
    const unnamed = new Set(names.filter((name) => digestForm.test(`sha256:${name}`)).map((name) => `sha256:${name}`));
    if (unnamed.size === 0) return;
    for (const journal of journals) {
      // Skip a file that is named like a journal but isn't one.
      if (!(await isJson(journal))) continue;
      for await (const line of new FileLines(journal)) for (const digest of digestsOf(line)) unnamed.delete(digest);
    }
    for (const name of unnamed) if (!this.#used.has(name)) await fs.promises.rm(this.#file(name), { force: true });
  }

  async #write(name: string, bytes: LazyBytes): Promise<void> {
    makeFolder(this.#folder);
    await writeWhole(this.#file(name), bytes.reusedPieces(), { mode: 0o600, fsync: this.#sync });
  }

  /** Returns a blob's path. The digest is untrusted, so it is validated to name no other file. */
  #file(name: string): string {
    if (!digestForm.test(name)) throw missingBlobError(name);
    return path.join(this.#folder, name.slice('sha256:'.length));
  }
}
