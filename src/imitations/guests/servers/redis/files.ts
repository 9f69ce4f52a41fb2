import { second } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { redisMajor } from './reply';

/** The file for the server's in-memory data, kept on disk so that a saved swarm includes it. */
const memoryFile = '/tmp/.memory';
/** The file that holds the master set by `REPLICAOF` at run time. It is empty after `REPLICAOF NO ONE`. */
export const masterFile = '/tmp/.master';
/**
 * The first bytes of a Redis data file. In the simulation JSON follows; earlier Swarmscope releases wrote only the
 * JSON.
 */
export const redisFileMagic = 'REDIS0012';

/**
 * Returns the configuration file on a Redis command line. It needn't end in `.conf`, as swarm configs and secrets
 * seldom do.
 */
export const settingsFileOf = (argv: readonly string[]): string | undefined =>
  argv.find((word, at) => {
    const before = argv[at - 1] ?? '';
    // Skip `--cluster-config-file`, which a cluster node writes itself.
    if (/--cluster-config-file \S+$/.test(`${before} ${word}`)) return false;
    return word.endsWith('.conf') || (/^[^-]/.test(word) && /-(?:server|sentinel)$/.test(before));
  });

interface Memory {
  /** The container's host name. It keeps a container from inheriting this in-memory data through `docker commit`. */
  readonly host: string;
  readonly data: string;
  /** The number of changes since the last save, which happened at `saved`. */
  readonly changes: number;
  readonly saved: number;
  /** The server's port. Files from earlier Swarmscope releases lack it. */
  readonly port?: string;
}

/**
 * Stores Redis's data as JSON: in memory, in snapshots, and with `appendonly` in a file that is written on every
 * change.
 */
export class RedisFiles {
  readonly #folder: string;
  readonly #port: string;
  readonly #snapshot: string;
  /** The file that is written on every change, if any. */
  readonly #log: string | undefined;
  /** The save points, as pairs of seconds and number of changes. */
  readonly #points: (readonly number[])[];
  /** A cache of the parsed memory file, which each command reads several times. */
  #known: { readonly text: string; readonly memory: Memory } | undefined;

  /** If `isUnknown` is true, the server's settings are unknown, so every change is saved to avoid losing data. */
  constructor(
    private readonly process: Process,
    setting: (name: string) => string,
    isUnknown: boolean,
  ) {
    const isBitnami = process.fs.exists('/bitnami/redis/data');
    const folder = isBitnami ? '/bitnami/redis/data' : normalizePath(setting('dir'), process.cwd);
    this.#folder = folder;
    this.#port = setting('port');
    this.#snapshot = this.placeOf(setting('dbfilename'));
    const isNew = redisMajor(process) >= 7;
    const log = this.placeOf(isNew ? 'appendonlydir/appendonly.aof.1.incr.aof' : 'appendonly.aof');
    this.#log = isUnknown || isBitnami ? this.#snapshot : setting('appendonly') === 'yes' ? log : undefined;
    this.#points = [...setting('save').matchAll(/(\d+) (\d+)/g)].map((point) => point.slice(1).map(Number));
  }

  /** Resolves a file name from the settings against the data folder. */
  placeOf(name: string): string {
    return normalizePath(name, this.#folder);
  }

  /** Writes a file if its text has changed, and ignores write errors. */
  note(file: string, text: string): void {
    try {
      if (this.process.fs.read(file) !== text) this.process.fs.write(file, text);
    } catch {
      // The server keeps running if its files are read-only.
    }
  }

  /** Returns true if a memory file's text was written by a server in this container. */
  #isOfHost(text: string): boolean {
    return text.startsWith(`{"host":${JSON.stringify(this.process.hostname)},`);
  }

  /** The path of this server's memory file. Each additional server in a container has its own. */
  get #memoryFile(): string {
    const { fs } = this.process;
    const own = `${memoryFile}-${this.#port}`;
    const first = fs.read(memoryFile) ?? '';
    const port = this.#isOfHost(first) && /"port":"(\d+)"\}$/.exec(first.slice(-20))?.[1];
    return fs.exists(own) || (port && port !== this.#port) ? own : memoryFile;
  }

  get #memory(): Memory | undefined {
    const text = this.process.fs.read(this.#memoryFile) ?? '';
    if (!this.#isOfHost(text)) return undefined;
    if (this.#known?.text !== text) this.#known = { text, memory: JSON.parse(text) as Memory };
    return this.#known.memory;
  }

  /** Writes the memory file. Returns false if it can't, as in a container where only the volume is writable. */
  #remember(data: string, changes: number, saved: number): boolean {
    try {
      const memory = { host: this.process.hostname, data, changes, saved, port: this.#port };
      this.#known = { text: JSON.stringify(memory), memory };
      this.process.fs.write(this.#memoryFile, this.#known.text);
      return true;
    } catch {
      return false;
    }
  }

  /** The time of the last save, in seconds. */
  get saved(): number {
    return Math.floor((this.#memory?.saved ?? this.process.sim.now - second) / second);
  }

  read(): string {
    this.#saveWhenDue();
    const { fs, sim } = this.process;
    const known = this.#memory?.data;
    if (known !== undefined) return known;
    const snapshot = fs.read(this.#snapshot) ?? '';
    const text = this.#log ? (fs.read(this.#log) ?? (snapshot.startsWith(redisFileMagic) ? '' : snapshot)) : snapshot;
    const data = text.replace(redisFileMagic, '') || '{}';
    this.#remember(data, 0, sim.now - second);
    return data;
  }

  /** Stores changed data. Throws if the volume can't be written. */
  write(data: string): void {
    const { fs, sim } = this.process;
    const { changes = 0, saved = sim.now } = this.#memory ?? {};
    const file = this.#remember(data, changes + 1, saved) ? this.#log : (this.#log ?? this.#snapshot);
    if (file !== undefined && !fs.isFolder(normalizePath('..', file))) fs.makeFolder(normalizePath('..', file));
    if (file !== undefined) fs.write(file, redisFileMagic + data);
    // Only save points of up to 300 seconds get a timer. Longer ones are checked on the next request or at shutdown.
    for (const [seconds = 0, needed] of this.#points)
      if (needed === changes + 1 && seconds <= 300)
        sim.at(Math.max(sim.now, saved + seconds * second), () => this.#saveWhenDue());
  }

  /** Writes a snapshot. Throws if the volume can't be written. */
  save(data: string): void {
    this.process.fs.write(this.#snapshot, redisFileMagic + data);
    this.#remember(data, 0, this.process.sim.now);
  }

  #saveWhenDue(isAsked = false): void {
    const memory = this.#memory;
    if (!memory) return;
    const isDue = ([seconds = 0, needed = 0]: readonly number[]) =>
      isAsked || (memory.changes >= Math.max(1, needed) && this.process.sim.now >= memory.saved + seconds * second);
    try {
      if (this.#points.some(isDue)) this.save(memory.data);
    } catch {
      // Ignores the failed write. The next `SAVE` reports it.
    }
  }

  /** Discards the in-memory data when the server exits. `isAsked` means a graceful stop, which saves first. */
  end(isAsked: boolean): void {
    this.#saveWhenDue(isAsked);
    if (this.#memory) this.process.fs.remove(this.#memoryFile);
    if (this.process.fs.exists(masterFile)) this.process.fs.remove(masterFile);
  }
}
