import { dataFolder } from '../../guests/common/database-files';
import { setting } from '../../guests/servers/mongodb/set';
import type { Micros } from '../../sim';
import { second } from '../../sim';
import type { Process, Wait } from '../../unix';
import { sleep } from '../../unix';
import type { FileSystem } from '../../unix/files/file-system';
import { normalizePath } from '../../unix/files/file-system';
import { optionValue } from '../../unix/option-value';
import type { SiteName } from '../images/definition';
import type { Container } from './container';
import { serverLog } from './server-log';

/** The lock that a server takes on its data, and what it does while another server has it. */
interface Lock {
  readonly folder: string;
  /** It tries again each second, so many times. */
  readonly tries: number;
  /** It writes this line at the first try, or with `repeats` at each. */
  readonly waiting?: string;
  readonly repeats?: boolean;
  readonly last: readonly string[];
  readonly exitCode: number;
}

function ofMysql(folder: string): Lock {
  const error = (thread: number, text: string) => `{{time %Y-%m-%dT%H:%M:%S.%6NZ}} ${thread} [ERROR] ${text}`;
  const waiting = error(1, '[MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11');
  const last = [
    error(1, "[MY-012596] [InnoDB] Error number 11 means 'Resource temporarily unavailable'"),
    error(1, "[MY-012215] [InnoDB] Cannot open datafile './ibdata1'"),
    error(0, '[MY-010119] [Server] Aborting'),
  ];
  return { folder, tries: 100, waiting, repeats: true, last, exitCode: 1 };
}

function ofMariadb(folder: string): Lock {
  const error = (text: string) => `{{time %Y-%m-%d %_H:%M:%S}} 0 [ERROR] ${text}`;
  const waiting = error(
    `mariadbd: Can't lock aria control file '${folder}/aria_log_control' for exclusive use, error: 11. Will retry for 30 seconds`,
  );
  const last = [
    "Plugin 'Aria' registration as a STORAGE ENGINE failed.",
    'InnoDB: Unable to lock ./ibdata1 error: 11',
    'Aborting',
  ];
  return { folder, tries: 30, waiting, last: last.map(error), exitCode: 1 };
}

function ofMongodb(folder: string): Lock {
  const why = `DBPathInUse: Unable to lock the lock file: ${folder}/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the ${folder} directory`;
  const line = `{"t":{"$date":"{{time %Y-%m-%dT%H:%M:%S.%3N+00:00}}"},"s":"E",  "c":"CONTROL",  "id":20557,   "ctx":"initandlisten","msg":"DBException in initAndListen, terminating","attr":{"error":"${why}"}}`;
  return { folder, tries: 0, last: [line], exitCode: 100 };
}

function ofPrometheus(folder: string): Lock {
  const line =
    'time={{time %Y-%m-%dT%H:%M:%S.%3NZ}} level=ERROR msg="Fatal error" err="opening storage failed: lock DB directory: resource temporarily unavailable"';
  return { folder, tries: 0, last: [line], exitCode: 1 };
}

/** PostgreSQL has none here: its lock names a process, and each container sees only its own. */
function lockOf(site: SiteName | undefined, process: Process): Lock | undefined {
  if (site !== 'mysql' && site !== 'mongodb' && site !== 'prometheus') return undefined;
  const { argv, env, fs } = process;
  if (site === 'mysql')
    return (env.has('MARIADB_VERSION') ? ofMariadb : ofMysql)(
      optionValue(argv, '--datadir') ?? dataFolder('mysql', process),
    );
  if (site === 'prometheus')
    return argv.includes('--storage.tsdb.no-lockfile')
      ? undefined
      : ofPrometheus(optionValue(argv, '--storage.tsdb.path') ?? 'data');
  const given = (name: string) => setting(process, name);
  const usual = fs.isFolder('/bitnami/mongodb') ? '/bitnami/mongodb' : '/data/db';
  return ofMongodb(given('dbpath') ?? given('dbPath') ?? (argv.includes('--configsvr') ? '/data/configdb' : usual));
}

/** The run of a container that last took the lock, by disk and folder. Servers take theirs again when a stored swarm is opened. */
const holders = new WeakMap<FileSystem, Map<string, { readonly container: Container; readonly since: Micros }>>();

/** Takes the lock; false while another container has it. */
function take({ folder }: Lock, container: Container, { cwd }: Process): boolean {
  const { files, path = '' } = container.files?.origin(normalizePath(folder, cwd)) ?? {};
  if (!files || files === container.files) return true;
  const locks = holders.get(files) ?? new Map();
  holders.set(files, locks);
  const { container: other = container, since } = locks.get(path) ?? {};
  // A machine that is off hasn't noted the end of its containers yet.
  const runs = other.isUp && other.status !== 'restarting' && other.heldExit === undefined;
  if (other !== container && runs && other.startedAt === since) return false;
  locks.set(path, { container, since: container.startedAt });
  return true;
}

/** Whether a server that was stored had waited for its lock. Each other one takes its lock again. */
export function wasLockedOut(container: Container, site: SiteName | undefined, process: Process): boolean {
  const lock = lockOf(site, process);
  const words = lock?.waiting?.split('[ERROR]')[1];
  container.isLockedOut = words !== undefined && container.written.at(-1)?.text.endsWith(`${words}\n`) === true;
  if (lock && !container.isLockedOut) take(lock, container, process);
  return container.isLockedOut;
}

/** Waits until the server has its data for itself. Gives its exit code where it gives up. */
export function* lockData(
  container: Container,
  site: SiteName | undefined,
  process: Process,
): Generator<Wait, number | undefined, void> {
  const lock = lockOf(site, process);
  if (!lock) return undefined;
  const write = (lines: readonly string[]) =>
    process.stderr(serverLog(container, `${lines.join('\n')}\n`, process.sim.now));
  for (let tries = 0; !take(lock, container, process); tries++) {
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
