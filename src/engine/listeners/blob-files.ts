import { createHash, randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { FarBytes } from '../../formats/far-bytes';
import type { Blobs } from '../journal/blobs';
import { digestForm, noBlob } from '../journal/blobs';
import { digestsOf } from '../journal/with-blobs';
import { bytesOfFile } from './far-file';
import { FileLines } from './file-lines';
import { makeFolder } from './make-folder';
import { rename } from './replace-file';

/** The digest of these bytes, by the host's own library. */
export const digestOf = (bytes: FarBytes): string => `sha256:${bytes.into(createHash('sha256')).digest('hex')}`;

/** Whether a file begins as JSON does, in any encoding. */
async function isJson(file: string): Promise<boolean> {
  const handle = await fs.promises.open(file);
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(8), 0, 8, 0);
    return /^(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)?[\0\s]*\{/.test(buffer.toString('latin1', 0, bytesRead));
  } finally {
    await handle.close();
  }
}

/** Large contents as files beside a journal: `<journal>.blobs/<digest>`. Each is written once. */
export class BlobFiles implements Blobs {
  readonly #folder: string;
  readonly #sync: boolean;
  /** What this program needed. */
  readonly #used = new Set<string>();
  /** What isn't on the disk yet. */
  readonly #waiting = new Map<string, { readonly bytes: FarBytes; readonly written: Promise<void> }>();

  constructor(journal: string, options: { readonly sync?: boolean } = {}) {
    this.#folder = `${path.resolve(journal)}.blobs`;
    this.#sync = options.sync ?? false;
  }

  put(given: Uint8Array | FarBytes): string {
    const bytes = FarBytes.of(given);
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

  far(name: string): FarBytes {
    const waiting = this.#waiting.get(name);
    if (waiting) return waiting.bytes;
    const file = this.#file(name);
    let bytes: FarBytes;
    try {
      bytes = bytesOfFile(file);
      if (digestOf(bytes) !== name) throw new Error(`the content ${name} is damaged`);
    } catch (error) {
      throw (error as NodeJS.ErrnoException).code === undefined ? error : noBlob(name);
    }
    this.#used.add(name);
    bytes.digest = name;
    return bytes;
  }

  /** Rejects when something couldn't be written: then it is forgotten. */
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

  /** Deletes what none of these journals names, and what this program didn't need. */
  async sweep(journals: readonly string[]): Promise<void> {
    const names = await fs.promises.readdir(this.#folder).catch(() => []);
    const unnamed = new Set(names.filter((name) => digestForm.test(`sha256:${name}`)).map((name) => `sha256:${name}`));
    if (unnamed.size === 0) return;
    for (const journal of journals) {
      // Something else may have a name like a journal's, and no lines.
      if (!(await isJson(journal))) continue;
      for await (const line of new FileLines(journal)) for (const digest of digestsOf(line)) unnamed.delete(digest);
    }
    for (const name of unnamed) if (!this.#used.has(name)) await fs.promises.rm(this.#file(name), { force: true });
  }

  async #write(name: string, bytes: FarBytes): Promise<void> {
    const file = this.#file(name);
    const fresh = `${file}.${randomUUID()}`;
    makeFolder(this.#folder);
    try {
      const handle = await fs.promises.open(fresh, 'wx', 0o600);
      try {
        for (const piece of bytes.passing()) await handle.writeFile(piece);
        if (this.#sync) await handle.datasync();
      } finally {
        await handle.close();
      }
      await rename(fresh, file);
    } catch (error) {
      // On a full disk half a file would only be in the way.
      await fs.promises.rm(fresh, { force: true }).catch(() => {});
      throw error;
    }
  }

  /** A digest comes from a file: it names nothing but a content. */
  #file(name: string): string {
    if (!digestForm.test(name)) throw noBlob(name);
    return path.join(this.#folder, name.slice('sha256:'.length));
  }
}
