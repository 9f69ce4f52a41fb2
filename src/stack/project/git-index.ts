// Reads which files Git tracks. Its ignore rules don't apply to them.
import { decodeTextFile } from '../../formats/text';
import { toAbsolutePath } from '../compose/paths';
import type { ProjectDisk } from './disk';
import { gitFolderOf } from './disk';

const signature = 0x44_49_52_43;
const headerSize = 12;
/** An entry starts with the file's times, mode, owner and size. */
const statSize = 40;
const extendedFlag = 0x40_00;
const sha256Setting = /^\s*objectformat\s*=\s*sha256/im;

/** Returns the paths in a Git index of version 2, 3 or 4. A damaged index gives the paths before the damage. */
export function pathsInIndex(index: Uint8Array, hashSize = 20): string[] {
  // A plain array is cut and searched faster than Node's Buffer.
  const bytes = new Uint8Array(index.buffer, index.byteOffset, index.byteLength);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (bytes.length < headerSize || view.getUint32(0) !== signature) return [];

  const isCompressed = view.getUint32(4) === 4;
  // All names are decoded at once, which is several times as quick. Each ends with a zero.
  let names = new Uint8Array(maxPathBytes + 1);
  let size = 0;
  let lastLength = 0;
  let start = headerSize;

  for (let left = view.getUint32(8); left > 0; left--) {
    let at = start + statSize + hashSize + 2;
    if (at >= bytes.length) break;
    if (view.getUint16(at - 2) & extendedFlag) at += 2;

    // Version 4 says how many bytes to drop from the previous name, and then what to append.
    let dropped = lastLength;
    if (isCompressed) [dropped, at] = readOffset(bytes, at);

    const end = bytes.indexOf(0, at);
    const kept = lastLength - dropped;
    const length = kept + end - at;
    if (end < 0 || kept < 0 || length > maxPathBytes) break;

    if (size + length >= names.length) names = doubled(names);
    if (kept > 0) names.copyWithin(size, size - lastLength - 1, size - dropped - 1);
    names.set(bytes.subarray(at, end), size + kept);
    size += length + 1;
    lastLength = length;
    start = isCompressed ? end + 1 : start + ((end - start + 8) & ~7);
  }
  return new TextDecoder().decode(names.subarray(0, size)).split('\0').slice(0, -1);
}

function doubled(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const larger = new Uint8Array(2 * bytes.length);
  larger.set(bytes);
  return larger;
}

const maxPathBytes = 4_096;

/** Reads Git's integer of variable length, and returns it with the position after it. */
function readOffset(bytes: Uint8Array, start: number): [value: number, next: number] {
  let value = -1;
  let at = start;
  let byte: number;
  do {
    byte = bytes[at++] ?? 0;
    value = (value + 1) * 128 + (byte & 127);
  } while (byte & 128);
  return [value, at];
}

/** Returns the names of the tracked files and folders in each folder, by its path from the repository's top. */
export async function readTrackedNames(
  repository: string,
  disk: ProjectDisk,
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const gitFolder = await gitFolderOf(repository, disk);
  const read = async (name: string) => {
    const path = toAbsolutePath(gitFolder, name);
    if ((await disk.stat(path))?.kind !== 'file') return new Uint8Array();
    return disk.read(path).catch(() => new Uint8Array());
  };
  const hashSize = sha256Setting.test(decodeTextFile(await read('config'))) ? 32 : 20;

  const tracked = new Map<string, Set<string>>();
  function add(path: string): void {
    const slash = path.lastIndexOf('/');
    const folder = path.slice(0, Math.max(0, slash));
    const name = path.slice(slash + 1);
    if (tracked.get(folder)?.add(name)) return;

    tracked.set(folder, new Set([name]));
    if (folder !== '') add(folder);
  }

  for (const path of pathsInIndex(await read('index'), hashSize)) add(path);
  return tracked;
}
