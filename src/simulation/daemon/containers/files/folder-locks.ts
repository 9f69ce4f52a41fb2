import type { Micros } from '../../../runtime';
import { second } from '../../../runtime';
import type { Process, Wait } from '../../../unix';
import { sleep } from '../../../unix';
import type { FileSystem } from '../../../unix/files/file-system';
import { normalizePath } from '../../../unix/files/file-system';
import type { Lock } from '../../guest';
import type { Container } from '../container';
import { serverLog } from '../logs/server-log';

/**
 * The container run that last took each lock, by file system and folder. Servers take their locks again when a stored
 * swarm is opened.
 */
const holders = new WeakMap<FileSystem, Map<string, { readonly container: Container; readonly since: Micros }>>();

/** Takes a folder's lock. Returns false while another container holds it. */
function takeLock({ folder }: Lock, container: Container, { cwd }: Process): boolean {
  const { files, path = '' } = container.files?.origin(normalizePath(folder, cwd)) ?? {};
  if (!files || files === container.files) return true;
  const locks = holders.get(files) ?? new Map();
  holders.set(files, locks);
  const { container: other = container, since } = locks.get(path) ?? {};
  // `isUp` isn't enough: a powered-off machine hasn't marked its containers as exited yet.
  const runs = other.isUp && other.status !== 'restarting' && other.heldExit === undefined;
  if (other !== container && runs && other.startedAt === since) return false;
  locks.set(path, { container, since: container.startedAt });
  return true;
}

/**
 * Returns true if a restored server was waiting for the lock on its data. A server that wasn't waiting takes the lock
 * again.
 */
export function wasLockedOut(container: Container, lock: Lock | undefined, process: Process): boolean {
  const words = lock?.waiting?.split('[ERROR]')[1];
  container.isLockedOut = words !== undefined && container.written.at(-1)?.text.endsWith(`${words}\n`) === true;
  if (lock && !container.isLockedOut) takeLock(lock, container, process);
  return container.isLockedOut;
}

/** Waits until a server holds the lock on its data. Returns the server's exit code if it gives up. */
export function* lockData(
  container: Container,
  lock: Lock | undefined,
  process: Process,
): Generator<Wait, number | undefined, void> {
  if (!lock) return undefined;
  const write = (lines: readonly string[]) =>
    process.stderr(serverLog(container, `${lines.join('\n')}\n`, process.sim.now));
  for (let tries = 0; !takeLock(lock, container, process); tries++) {
    container.isLockedOut = true;
    if (lock.waiting && (lock.repeats || tries === 0)) write([lock.waiting]);
    yield sleep(process.sim, second);
    if (tries + 1 < lock.tries) continue;
    write(lock.last);
    return lock.exitCode;
  }
  if (container.isLockedOut) container.health?.wake();
  container.isLockedOut = false;
  return undefined;
}
