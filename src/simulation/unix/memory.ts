import { millisecond } from '../runtime';
import type { Process, Program } from './process';
import { forever, OutOfMemoryKill, sleep } from './process';

const keepers = new Set(['tail', 'sort', 'tac']);
/** Devices that never run out of data. */
export const endlessDevices = new Set(['/dev/zero', '/dev/urandom']);

/** Returns true if a command buffers all its input and is given an endless device. */
export function outgrowsMemory(name: string, { argv }: Process): boolean {
  return keepers.has(name) && argv.some((word, index) => index > 0 && endlessDevices.has(word));
}

/** Returns true if a command reads an endless device and prints nothing, as scripts do to keep a CPU busy. */
export function readsForever(name: string, words: readonly string[]): boolean {
  if (/^(?:md5|sha\d+)sum$/.test(name)) return endlessDevices.has(words[0] ?? '');
  if (name !== 'dd' || words.some((word) => word.startsWith('count='))) return false;
  return (
    words.includes('of=/dev/null') && words.some((word) => word.startsWith('if=') && endlessDevices.has(word.slice(3)))
  );
}

export const endlessReader: Program = function* () {
  yield forever;
  return 0;
};

/** A program whose memory grows until it hits the container's limit. Without a limit, it runs forever. */
export const memoryHog: Program = function* (process) {
  yield sleep(process.sim, 200 * millisecond);
  process.exhaust?.();
  yield forever;
  throw new OutOfMemoryKill();
};

/** Returns the container's memory limit in bytes, or Infinity. */
export function containerMemoryLimit({ fs }: Process): number {
  const text = fs.read('/sys/fs/cgroup/memory.max') ?? fs.read('/sys/fs/cgroup/memory/memory.limit_in_bytes');
  return Number(text) || Number.POSITIVE_INFINITY;
}

/**
 * Declares that a program holds `bytes` in memory, and kills it if that reaches its container's memory limit. Less than
 * 6 MiB, the smallest possible limit, is ignored.
 */
export function holdMemory(process: Process, bytes: number): void {
  if (bytes >= 6 * 2 ** 20 && bytes >= containerMemoryLimit(process)) process.exhaust?.();
}
