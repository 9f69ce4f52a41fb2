import { LazyBytes } from '../../../../formats/lazy-bytes';
import { bytesOf, contentOf } from '../../../../formats/octets';
import { whyUnread } from '../../files';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { holdMemory } from '../../memory';
import { usage } from '../../options';
import type { Program } from '../../process';
import { deviceBytes } from '../chance';
import { readFileText, streamInputBytes } from '../given';
import { writeFile } from '../text/tee';
import { maxZeroFileSize } from './mount';

const multipliers: Readonly<Record<string, number>> = {
  c: 1,
  w: 2,
  b: 512,
  k: 1_024,
  K: 1_024,
  M: 1_024 ** 2,
  G: 1_024 ** 3,
};
/** The most bytes that `dd` prints or writes into the middle of a file. */
const most = 4 * 1_024 ** 2;
/** The default size of a container's `/dev/shm`. */
const sharedMemory = 64 * 1_024 ** 2;

function number(text: string): number | undefined {
  const match = /^(\d+)([cwbkKMG]?)(?:i?B)?$/.exec(text);
  return match ? Number(match[1]) * (multipliers[match[2] || 'c'] ?? 1) : undefined;
}

/** Formats a size as GNU dd does, such as `2.0 kB` or `20 MB`. */
function sized(bytes: number, base: number, units: readonly string[]): string {
  let [value, unit] = [bytes, -1];
  while (value >= base && unit < units.length - 1) {
    value /= base;
    unit++;
  }
  return `${value < 10 ? value.toFixed(1) : Math.round(value)} ${units[unit] ?? 'B'}`;
}

/** Returns the summary that GNU dd prints after its record counts. A simulated disk writes 1 GB per second. */
function copiedText(bytes: number): string {
  const seconds = Math.max(bytes, 100_000) / 1_000_000_000;
  const decimal = ['kB', 'MB', 'GB'];
  const sizes = [
    ...(bytes >= 1_000 ? [sized(bytes, 1_000, decimal)] : []),
    ...(bytes >= 1_024 ? [sized(bytes, 1_024, ['KiB', 'MiB', 'GiB'])] : []),
  ];
  const inBrackets = sizes.length > 0 ? ` (${sizes.join(', ')})` : '';
  const speed = sized(bytes / seconds, 1_000, decimal);
  return `${bytes} byte${bytes === 1 ? '' : 's'}${inBrackets} copied, ${Number(seconds.toPrecision(6))} s, ${speed}/s`;
}

/**
 * `dd [if=FILE] [of=FILE] [bs=N] [count=N] [skip=N] [seek=N]` copies blocks of bytes. A large simulated file of random
 * bytes holds zeros instead, which use no memory.
 */
export const dd: Program = function* (process) {
  const given = new Map<string, string>();
  for (const word of process.argv.slice(1)) {
    const equals = word.indexOf('=');
    if (equals <= 0) return usage(process, 'dd [if=FILE] [of=FILE] [ibs=N obs=N/bs=N] [count=N] [skip=N] [seek=N]');
    given.set(word.slice(0, equals), word.slice(equals + 1));
  }
  const values: Record<string, number> = {};
  for (const [name, usual] of [
    ['bs', '512'],
    ['count', ''],
    ['skip', '0'],
    ['seek', '0'],
  ] as const) {
    const text = given.get(name) ?? usual;
    const value = text === '' ? Number.POSITIVE_INFINITY : number(text);
    if (value === undefined) {
      process.stderr(`dd: invalid number '${text}'\n`);
      return 1;
    }
    values[name] = value;
  }
  const { bs = 512, count = Number.POSITIVE_INFINITY, skip = 0, seek = 0 } = values;
  const from = given.get('if');
  const path = from === undefined ? '' : normalizePath(from, process.cwd);
  let taken: Uint8Array;
  if (/^\/dev\/(zero|urandom|random)$/.test(path)) {
    const to = given.get('of');
    // dd's block counts toward the container's memory, and so do files in /dev/shm.
    if (count > 0) holdMemory(process, bs + (to?.startsWith('/dev/shm/') ? Math.min(bs * count, sharedMemory) : 0));
    const isWhole = skip === 0 && seek === 0 && to !== undefined && bs * count <= maxZeroFileSize(process);
    if (isWhole && bs * count > most) {
      const isDevice = normalizePath(to, process.cwd).startsWith('/dev/');
      const whole =
        !isDevice && process.outside?.isReal?.()
          ? LazyBytes.of(deviceBytes(process, path, bs * count))
          : LazyBytes.zeros(bs * count);
      if (!writeFile(process, to, isDevice ? '' : whole)) return 1;
      if (given.get('status') === 'none') return 0;
      process.stderr(`${count}+0 records in\n${count}+0 records out\n`);
      if (isGnu(process)) process.stderr(`${copiedText(bs * count)}\n`);
      return 0;
    }
    if (bs * count > most) {
      process.stderr('dd: writing: No space left on device\n');
      return 1;
    }
    taken = deviceBytes(process, path, bs * count);
  } else if (from === undefined || path === '/dev/stdin') {
    const parts: Uint8Array[] = [];
    yield* streamInputBytes(process, '-', { skip: skip * bs, most: count * bs }, (part) => parts.push(part));
    taken = LazyBytes.joined(parts).all();
  } else {
    const content = readFileText(process.fs, path);
    if (content === undefined) {
      process.stderr(`dd: can't open '${from}': ${whyUnread(process.fs, path)}\n`);
      return 1;
    }
    taken = bytesOf(content).subarray(skip * bs, (skip + count) * bs);
  }
  const to = given.get('of');
  if (to === undefined) process.stdout(contentOf(taken));
  else {
    const keeps = given.get('conv')?.includes('notrunc');
    const before = bytesOf(seek > 0 || keeps ? (process.fs.read(normalizePath(to, process.cwd)) ?? '') : '');
    const at = keeps && given.get('oflag')?.includes('append') ? before.length : seek * bs;
    const whole = new Uint8Array(Math.max(at + taken.length, keeps ? before.length : 0));
    whole.set(before.subarray(0, whole.length));
    whole.set(taken, at);
    if (!writeFile(process, to, contentOf(whole))) return 1;
  }
  const records = `${Math.floor(taken.length / bs)}+${taken.length % bs === 0 ? 0 : 1}`;
  if (given.get('status') === 'none') return 0;
  process.stderr(`${records} records in\n${records} records out\n`);
  if (isGnu(process)) process.stderr(`${copiedText(taken.length)}\n`);
  return 0;
};
