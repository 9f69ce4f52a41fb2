import { bytesOf, contentOf } from '../../../formats/octets';
import type { Process } from '../process';

/** Bytes that a reader gets of a device that never ends: more than most scripts take. */
export const enough = 65_536;

/** Numbers that follow from the time and the process, so that a replay draws them again. */
export function chance(now: number, pid: number): () => number {
  let seed = (Math.floor(now / 1_000) % 1_000_003) * 31 + pid * 7 + 1;
  return () => {
    seed = (seed * 48_271 + 11) % 2_147_483_647;
    return seed >> 3;
  };
}

/** Numbers for passwords, salts and IDs. On the user's machine they may end up in a real file or a real swarm. */
export const secretChance = ({ entropy, sim, pid }: Process): (() => number) => entropy ?? chance(sim.now, pid);

/** Numbers for a random order. A script on a simulation gets the same ones each time. */
export const orderChance = (process: Process): (() => number) =>
  process.outside?.isReal?.() ? secretChance(process) : chance(process.sim.now, process.pid);

/** The beginning of `/dev/urandom` and `/dev/zero`; undefined for other paths. */
export function endlessContent(path: string, now: number, pid: number): string | undefined {
  if (path === '/dev/zero') return '\0'.repeat(enough);
  if (path !== '/dev/urandom' && path !== '/dev/random') return undefined;
  const next = chance(now, pid);
  return contentOf(Uint8Array.from({ length: enough }, () => next() & 0xff));
}

/** So many bytes of such a device. A container's random ones repeat after 64 KiB. */
export function deviceBytes({ fs, entropy }: Process, path: string, size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  let block: Uint8Array | undefined;
  for (let at = 0; at < size && path !== '/dev/zero'; at += enough) {
    if (!block || entropy) block = bytesOf(fs.read(path) ?? '');
    if (block.length < enough) throw new Error(`${path}: No such file or directory`);
    bytes.set(block.subarray(0, size - at), at);
  }
  return bytes;
}

/** A random UUID from 32 hexadecimal digits. */
export const uuidText = (digits: string): string =>
  digits.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12})$/, '$1-$2-4$3-a$4-$5');
