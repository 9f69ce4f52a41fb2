// Reads files in the form in which Git stores them.
import { say } from '../../../formats/message';
import { RevisionError } from '../../revision';
import type { Git } from './git';

export interface Blob {
  readonly size: number;
  /** Absent if the file is too large. */
  readonly bytes?: Buffer;
}

const megabyte = 2 ** 20;
/** A larger file keeps only its size. */
export const maxFileBytes = 16 * megabyte;
const maxTotalMegabytes = 512;

const asLines = (ids: readonly string[]): string => ids.map((id) => `${id}\n`).join('');

/** Throws RevisionError. */
export async function readBlobs(git: Git, ids: readonly string[]): Promise<Map<string, Blob>> {
  const sizes = await readSizes(git, ids);
  const wanted = [...sizes].filter(([, size]) => size <= maxFileBytes);
  if (wanted.reduce((total, [, size]) => total + size, 0) > maxTotalMegabytes * megabyte)
    throw new RevisionError(
      say('The changed files are larger than the limit of {0} MB. Compare with a later commit.', maxTotalMegabytes),
    );

  // Each object has a line of its own before it, and a line break after it.
  const out = await git.bytes(['cat-file', '--batch'], asLines(wanted.map(([id]) => id)));
  const blobs = new Map<string, Blob>([...sizes].map(([id, size]) => [id, { size }]));
  let at = 0;
  for (const [id, size] of wanted) {
    const start = out.indexOf('\n', at) + 1;
    blobs.set(id, { size, bytes: out.subarray(start, start + size) });
    at = start + size + 1;
  }
  return blobs;
}

async function readSizes(git: Git, ids: readonly string[]): Promise<Map<string, number>> {
  const lines = String(await git.bytes(['cat-file', '--batch-check=%(objectsize)'], asLines(ids))).split('\n');
  if (lines.map(Number).some(Number.isNaN))
    throw new RevisionError(say('This clone lacks files of the commit. Use a full clone, without --filter.'));

  return new Map(ids.map((id, index) => [id, Number(lines[index])]));
}
