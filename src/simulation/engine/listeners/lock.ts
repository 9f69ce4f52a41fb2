import { randomUUID } from 'node:crypto';
import type { FileHandle } from 'node:fs/promises';
import * as fs from 'node:fs/promises';
import os from 'node:os';
import * as path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { tryParseJson } from '../../../formats/json';
import { makeFolder } from './make-folder';
import { rename } from './replace-file';

/** The milliseconds to wait for the lock of a process that is exiting, as in a window reload. */
const DEFAULT_TIMEOUT = 3_000;
/**
 * The lock holder's heartbeat interval, and the time without a heartbeat after which it counts as dead, in
 * milliseconds.
 */
const HEARTBEAT = 2_000;
const SILENCE = 5 * HEARTBEAT;

/** The tokens of the locks that this process holds. */
const held = new Set<string>();

/** A fencing token: the lock file contains it for as long as the lock is held. */
export interface Fence {
  readonly file: string;
  readonly token: string;
}

/** A held lock. Calling it releases the lock. */
export interface HeldLock {
  (): Promise<void>;
  /** A writer must check this fence after each write, before it acknowledges the write. */
  readonly fence: Fence;
}

/**
 * Acquires a lock file, or returns undefined if another live process holds it. Through a shared folder, the holder may
 * be in another container or on another machine. A local holder is checked by its PID, so a killed holder's lock is
 * free at once. Any other holder must write a heartbeat every two seconds, and loses the lock after ten seconds without
 * one, measured by the folder's clock. A holder notices the loss at its next write (`ownsLock`), or at its next heartbeat,
 * which calls `lost`.
 */
export async function lock(
  file: string,
  timeout = DEFAULT_TIMEOUT,
  lost: () => void = () => {},
): Promise<HeldLock | undefined> {
  makeFolder(path.dirname(file));
  const token = randomUUID();
  const own = JSON.stringify({ pid: process.pid, started: await startOf(process.pid), token, place: await place() });
  const end = Date.now() + timeout;
  let beat: number | undefined;
  for (;;) {
    const handle = await create(file, own);
    if (handle) return holdLock(handle, own, { file, token }, lost);
    const found = await readLockFile(file);
    if (!found) continue;
    const life = await holderStatus(file, found);
    if (life === 'dead') {
      await removeStaleLock(file, found.text);
      continue;
    }
    // A lock holder on another machine is known to be alive only once it has written another heartbeat.
    const unsure = life === 'unsure' && timeout > 0 && (beat === undefined || beat === found.mtime);
    beat ??= found.mtime;
    if (!unsure && Date.now() >= end) return undefined;
    await sleep(100);
  }
}

/** Returns true if the lock file still has the fence's token. */
export async function ownsLock({ file, token }: Fence): Promise<boolean> {
  // Retry while the lock file is missing: a process that removes a stale lock may briefly move a live one, and the next
  // heartbeat recreates a deleted one.
  for (const end = Date.now() + 2 * HEARTBEAT; ;) {
    const found = await readLockFile(file);
    if (found?.token === token) return true;
    if ((found && found.text !== '') || Date.now() > end) return false;
    await sleep(20);
  }
}

async function create(file: string, own: string): Promise<FileHandle | undefined> {
  const handle = await fs.open(file, 'wx').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'EEXIST') return undefined;
    throw error;
  });
  try {
    await handle?.writeFile(own);
    await handle?.datasync();
    return handle;
  } catch (error) {
    // On a full disk, remove the empty lock, which would keep other processes waiting.
    await handle?.close();
    await fs.rm(file, { force: true });
    throw error;
  }
}

/** Writes heartbeats for as long as this process holds the lock. */
function holdLock(first: FileHandle, own: string, fence: Fence, lost: () => void): HeldLock {
  const { file, token } = fence;
  let handle = first;
  held.add(token);
  const end = async (): Promise<void> => {
    clearInterval(timer);
    held.delete(token);
    await handle.close().catch(() => {});
  };
  const beat = async (): Promise<void> => {
    const found = await readLockFile(file);
    if (!held.has(token)) return;
    if (found && found.token !== token && found.text !== '') {
      await end();
      lost();
      return;
    }
    if (!found) {
      const again = await create(file, own);
      if (again) {
        await handle.close();
        handle = again;
      }
      return;
    }
    // Writing sets the file's time by the folder's own clock. Using the open handle ensures that another holder's lock
    // is never overwritten.
    await handle.write(own, 0);
    await handle.datasync();
  };
  const timer = setInterval(() => void beat().catch(() => {}), HEARTBEAT);
  timer.unref();
  const release = async (): Promise<void> => {
    if (!held.has(token)) return;
    await end();
    // Another process may have taken the lock over while this one was stalled.
    if ((await readLockFile(file))?.token === token) await fs.rm(file, { force: true });
  };
  return Object.assign(release, { fence });
}

/** Removes a stale lock. If another process has acquired the lock meanwhile, its file is put back. */
async function removeStaleLock(file: string, dead: string): Promise<void> {
  const aside = `${file}.${randomUUID()}`;
  try {
    await rename(file, aside);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
    throw error;
  }
  if ((await fs.readFile(aside, 'utf8')) !== dead) await fs.link(aside, file).catch(() => {});
  await fs.rm(aside, { force: true });
}

interface LockFile {
  readonly text: string;
  readonly mtime: number;
  readonly pid?: number;
  readonly token?: string;
  /** The process's start time, where available. With the PID it identifies the process uniquely. */
  readonly started?: string;
  /** Identifies the PID namespace in which `pid` is valid. */
  readonly place?: string;
}

/** Reads a lock file. Returns undefined if it doesn't exist. */
async function readLockFile(file: string): Promise<LockFile | undefined> {
  try {
    // Opening the file makes a network folder query its server again.
    await using handle = await fs.open(file, 'r');
    const text = await handle.readFile('utf8');
    const { mtimeMs: mtime } = await handle.stat();
    return { text, mtime, ...read(text) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

function read(text: string): Partial<LockFile> {
  const { pid, token, started, place: where } = Object(tryParseJson(text));
  return {
    ...(typeof pid === 'number' && { pid }),
    ...(typeof token === 'string' && { token }),
    ...(typeof started === 'string' && { started }),
    ...(typeof where === 'string' && { place: where }),
  };
}

async function holderStatus(file: string, found: LockFile): Promise<'alive' | 'dead' | 'unsure'> {
  const { pid, started, token } = found;
  const here = found.place !== undefined && found.place === (await place());
  if (pid !== undefined && here) {
    // A lock that names this process but isn't held was left by an earlier activation of the extension.
    if (pid === process.pid && started === (await startOf(pid))) return held.has(token ?? '') ? 'alive' : 'dead';
    const now = await startOf(pid);
    if (started !== undefined) return now === started ? 'alive' : 'dead';
    if (!isAlive(pid)) return 'dead';
  }
  return (await clockOf(file)) - found.mtime > SILENCE ? 'dead' : 'unsure';
}

/** Returns the time of the clock that stamps a folder's files. For a network folder, that is the server's clock. */
async function clockOf(file: string): Promise<number> {
  const probe = `${file}.${randomUUID()}`;
  await fs.writeFile(probe, '');
  try {
    return (await fs.stat(probe)).mtimeMs;
  } finally {
    await fs.rm(probe, { force: true });
  }
}

/** Identifies this PID namespace: this boot of this machine, and this container. */
async function place(): Promise<string> {
  if (process.platform !== 'linux') {
    const addresses = Object.values(os.networkInterfaces()).flatMap((all) => all?.map(({ mac }) => mac) ?? []);
    return `${os.hostname()} ${addresses.filter((mac) => mac !== '00:00:00:00:00:00').sort()[0] ?? ''}`;
  }
  try {
    const boot = await fs.readFile('/proc/sys/kernel/random/boot_id', 'utf8');
    return `${boot.trim()} ${await fs.readlink('/proc/self/ns/pid')}`;
  } catch {
    return randomPlace;
  }
}

/** A unique fallback for a PID namespace that can't be identified. */
const randomPlace = randomUUID();

/** Returns a process's start time from Linux's /proc. Other systems offer no cheap equivalent. */
async function startOf(pid: number): Promise<string | undefined> {
  try {
    const [boot, stat] = await Promise.all([
      fs.readFile('/proc/sys/kernel/random/boot_id', 'utf8'),
      fs.readFile(`/proc/${pid}/stat`, 'utf8'),
    ]);
    return `${boot.trim()} ${stat.slice(stat.lastIndexOf(')')).split(' ')[20]}`;
  } catch {
    return undefined;
  }
}

function isAlive(pid: number): boolean {
  if (!Number.isInteger(pid) || pid <= 0) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
