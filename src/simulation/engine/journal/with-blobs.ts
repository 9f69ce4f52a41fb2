import { fromBase64, toBase64 } from '../../runtime/base64';
import type { BlobReader, BlobWriter } from '../state/state';
import { digestForm } from './blobs';
import type { Lines } from './lines';
import { batchesOf, lineFile } from './lines';

/** A blob stored inline in a shared journal, before the first line that refers to it. */
interface BlobLine {
  readonly blob: string;
  readonly is: string;
}

/** Returns the blob digests that a line refers to. */
export const digestsOf = (line: string): string[] =>
  Array.from(line.matchAll(/"blob":"(sha256:[0-9a-f]{64})"/g), ([, digest]) => digest!);

/** Yields the lines, and inserts each blob before its first use. */
export async function* withBlobs(lines: Lines, blobs: BlobReader): AsyncGenerator<string> {
  const known = new Set<string>();
  for await (const line of lines) {
    for (const blob of digestsOf(line)) {
      if (known.has(blob)) continue;
      known.add(blob);
      yield blobLine(blob, blobs.get(blob));
    }
    yield line;
  }
}

export const blobLine = (blob: string, bytes: Uint8Array): string =>
  JSON.stringify({ blob, is: toBase64(bytes) } satisfies BlobLine);

export const isBlobLine = (line: string): boolean => line.startsWith('{"blob":');

/** Parses an inline blob. Throws if the line is malformed. */
export function readBlobLine(line: string): { readonly digest: string; readonly bytes: Uint8Array } {
  const { blob, is } = JSON.parse(line) as Partial<BlobLine>;
  if (typeof blob !== 'string' || !digestForm.test(blob) || typeof is !== 'string')
    throw new Error('a line with a large content is malformed');
  return { digest: blob, bytes: fromBase64(is) };
}

/** Moves the inline blobs into `blobs`, and returns the other lines. */
export function withoutBlobs(lines: Lines, blobs: BlobWriter): Lines {
  const isOther = (line: string): boolean => {
    if (!isBlobLine(line)) return true;
    const { digest, bytes } = readBlobLine(line);
    if (blobs.put(bytes) !== digest) throw new Error(`the content ${digest} is damaged`);
    return false;
  };
  return lineFile(async function* () {
    for await (const batch of batchesOf(lines)) yield batch.filter(isOther);
  });
}
