import { millisecond } from '../runtime';
import type { Process, Program } from './process';
import { forever, OutOfMemoryKill, sleep } from './process';

const keepers = new Set(['tail', 'sort', 'tac']);
/** Devices that anybody can read for ever. */
export const endless = new Set(['/dev/zero', '/dev/urandom']);

/** Whether a command keeps all that it reads of a file that never ends. */
export function outgrowsMemory(name: string, { argv }: Process): boolean {
  return keepers.has(name) && argv.some((word, index) => index > 0 && endless.has(word));
}

/** Whether a command reads a file that never ends and prints nothing, as scripts do to keep a processor busy. */
export function readsForever(name: string, words: readonly string[]): boolean {
  if (/^(?:md5|sha\d+)sum$/.test(name)) return endless.has(words[0] ?? '');
  if (name !== 'dd' || words.some((word) => word.startsWith('count='))) return false;
  return words.includes('of=/dev/null') && words.some((word) => word.startsWith('if=') && endless.has(word.slice(3)));
}

export const reading: Program = function* () {
  yield forever;
  return 0;
};

/** Grows until its container's limit; without one the machine has enough for it. */
export const growing: Program = function* (process) {
  yield sleep(process.sim, 200 * millisecond);
  process.exhaust?.();
  yield forever;
  throw new OutOfMemoryKill();
};

/** Bytes that the container may have. */
export function limitOf({ fs }: Process): number {
  const text = fs.read('/sys/fs/cgroup/memory.max') ?? fs.read('/sys/fs/cgroup/memory/memory.limit_in_bytes');
  return Number(text) || Number.POSITIVE_INFINITY;
}

/** Ends a program that keeps so many bytes at once, where its container may not have them. No limit is below 6 MiB. */
export function hold(process: Process, bytes: number): void {
  if (bytes >= 6 * 2 ** 20 && bytes >= limitOf(process)) process.exhaust?.();
}
