import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { LazyBytes } from '../../../formats/lazy-bytes';
import type { BlobReader, BlobWriter } from '../state/state';

/** A content-addressed store for large data: request bodies, files and layers. */
export interface Blobs extends BlobReader, BlobWriter {
  /** Resolves once all blobs put so far are durable. */
  safe(): Promise<void>;
}

/** Matches a digest: `sha256:` and 64 hexadecimal digits. */
export const digestForm = /^sha256:[0-9a-f]{64}$/;

export function missingBlobError(name: string): Error {
  return new Error(`the content ${name} is missing`);
}

export const portableDigest = (bytes: LazyBytes): string =>
  `sha256:${bytesToHex(bytes.into(sha256.create()).digest())}`;

export class MemoryBlobs implements Blobs {
  readonly #kept = new Map<string, LazyBytes>();
  readonly #digest: (bytes: LazyBytes) => string;

  /** `digestOf` lets the host supply a faster digest function. */
  constructor(digestOf = portableDigest) {
    this.#digest = digestOf;
  }

  put(given: Uint8Array | LazyBytes): string {
    const bytes = LazyBytes.of(given);
    bytes.digest ??= this.#digest(bytes);
    const name = bytes.digest;
    if (!this.#kept.has(name)) this.#kept.set(name, given instanceof LazyBytes ? given : LazyBytes.of(given.slice()));
    return name;
  }

  has(name: string): boolean {
    return this.#kept.has(name);
  }

  get(name: string): Uint8Array {
    return this.far(name).all();
  }

  far(name: string): LazyBytes {
    const found = this.#kept.get(name);
    if (!found) throw missingBlobError(name);
    return found;
  }

  async safe(): Promise<void> {}
}
