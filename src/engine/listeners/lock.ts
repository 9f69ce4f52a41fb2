import { randomUUID } from 'node:crypto';
import type { FileHandle } from 'node:fs/promises';
import * as fs from 'node:fs/promises';
import os from 'node:os';
import * as path from 'node:path';
import { makeFolder } from './make-folder';
import { rename } from './replace-file';

/** How long a lock of a process that is just ending is waited for, as at a window reload. */
const PATIENCE = 3_000;
/** How often a holder shows that it lives, and after what silence it is taken for dead; milliseconds. */
const BEAT = 2_000;
const SILENCE = 5 * BEAT;
/** The same for locks of releases that say nothing about their place: those beat every 5 seconds. */
const OLD_SILENCE = 15_000;

/** Tokens of the locks that this process holds. */
const held = new Set<string>();

/** Proves who owns something: the lock's file names this token as long as the lock is held. */
export interface Fence {
  readonly file: string;
  readonly token: string;
}

/** A lock that is held: calling it gives the lock back. */
export interface Held {
  (): Promise<void>;
  /** Whoever writes under this lock checks it after each write, before saying that the write is done. */
  readonly fence: Fence;
}

/**
 * Takes a lock file for this process; undefined when another living process keeps it. Holders may be in other containers, on
 * other machines and behind network folders. A holder on this machine is looked up among the processes, so a lock that it left
 * when it was killed is free at once. Any other holder writes to the file every two seconds, and after ten silent
 * seconds by the folder's own clock it has lost the lock: it notices at its next write (`owns`), or at its next beat, when `lost` is
 * called.
 */
export async function lock(file: string, patience = PATIENCE, lost: () => void = () => {}): Promise<Held | undefined> {
  makeFolder(path.dirname(file));
  const token = randomUUID();
  const own = JSON.stringify({ pid: process.pid, started: await startOf(process.pid), token, place: await place() });
  const end = Date.now() + patience;
  let beat: number | undefined;
  for (;;) {
    const handle = await create(file, own);
    if (handle) return keep(handle, own, { file, token }, lost);
    const found = await look(file);
    if (!found) continue;
    const life = await lifeOf(file, found);
    if (life === 'dead') {
      await takeAway(file, found.text);
      continue;
    }
    // A holder elsewhere is alive for sure once it has written again.
    const unsure = life === 'unsure' && patience > 0 && (beat === undefined || beat === found.mtime);
    beat ??= found.mtime;
    if (!unsure && Date.now() >= end) return undefined;
    await new Promise((done) => setTimeout(done, 100));
  }
}

/** Whether a lock is still held by whom a fence names. */
export async function owns({ file, token }: Fence): Promise<boolean> {
  // Who takes a dead lock away may move a living one for a moment; one that was deleted comes back with its holder's next beat.
  for (const end = Date.now() + 2 * BEAT; ; ) {
    const found = await look(file);
    if (found?.token === token) return true;
    if ((found && found.text !== '') || Date.now() > end) return false;
    await new Promise((done) => setTimeout(done, 20));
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
    // On a full disk: an empty lock would keep others waiting.
    await handle?.close();
    await fs.rm(file, { force: true });
    throw error;
  }
}

/** Shows that we live as long as the lock is ours. */
function keep(first: FileHandle, own: string, fence: Fence, lost: () => void): Held {
  const { file, token } = fence;
  let handle = first;
  held.add(token);
  const end = async (): Promise<void> => {
    clearInterval(timer);
    held.delete(token);
    await handle.close().catch(() => {});
  };
  const beat = async (): Promise<void> => {
    const found = await look(file);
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
    // A write takes the folder's own clock, and through the handle it never reaches another one's lock.
    await handle.write(own, 0);
    await handle.datasync();
  };
  const timer = setInterval(() => void beat().catch(() => {}), BEAT);
  timer.unref();
  const release = async (): Promise<void> => {
    if (!held.has(token)) return;
    await end();
    // Another may have taken it over while this process stood still.
    if ((await look(file))?.token === token) await fs.rm(file, { force: true });
  };
  return Object.assign(release, { fence });
}

/** Takes a dead lock away. If another process was quicker and this is its lock now, the lock goes back. */
async function takeAway(file: string, dead: string): Promise<void> {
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

interface Found {
  readonly text: string;
  readonly mtime: number;
  readonly pid?: number;
  readonly token?: string;
  /** When the process began, where the system says it: with its number it names one process for good. */
  readonly started?: string;
  /** Where process numbers mean the same. */
  readonly place?: string;
}

/** What stands in a lock file; undefined when there is none. */
async function look(file: string): Promise<Found | undefined> {
  let handle: FileHandle;
  try {
    // Opening asks a network folder's server anew.
    handle = await fs.open(file, 'r');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
  try {
    const text = await handle.readFile('utf8');
    const { mtimeMs: mtime } = await handle.stat();
    return { text, mtime, ...read(text) };
  } finally {
    await handle.close();
  }
}

function read(text: string): Partial<Found> {
  try {
    const { pid, token, started, place: where } = JSON.parse(text);
    return {
      ...(typeof pid === 'number' && { pid }),
      ...(typeof token === 'string' && { token }),
      ...(typeof started === 'string' && { started }),
      ...(typeof where === 'string' && { place: where }),
    };
  } catch {
    return {};
  }
}

async function lifeOf(file: string, found: Found): Promise<'alive' | 'dead' | 'unsure'> {
  const { pid, started, token } = found;
  const here = found.place !== undefined && found.place === (await place());
  if (pid !== undefined && here) {
    // A lock of this very process that it does not hold was left by an earlier activation in it.
    if (pid === process.pid && started === (await startOf(pid))) return held.has(token ?? '') ? 'alive' : 'dead';
    const now = await startOf(pid);
    if (started !== undefined) return now === started ? 'alive' : 'dead';
    if (!isAlive(pid)) return 'dead';
  }
  const isOld = found.place === undefined && found.text !== '';
  if (isOld && pid !== undefined && started !== undefined && (await startOf(pid)) === started) return 'alive';
  const silence = isOld ? OLD_SILENCE : SILENCE;
  return (await clockOf(file)) - found.mtime > silence ? 'dead' : 'unsure';
}

/** The time by the clock that stamps the files of a folder: on a network it is the server's. */
async function clockOf(file: string): Promise<number> {
  const probe = `${file}.${randomUUID()}`;
  await fs.writeFile(probe, '');
  try {
    return (await fs.stat(probe)).mtimeMs;
  } finally {
    await fs.rm(probe, { force: true });
  }
}

/** Names where a process number means the same as here: this boot of this machine, and this container. */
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

/** Stands for a place that cannot be named: only this process is there. */
const randomPlace = randomUUID();

/** When a process began, in the words of Linux; other systems do not say it so cheaply. */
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
