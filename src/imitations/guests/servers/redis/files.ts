import { second } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { redisMajor } from './reply';

/** Data that only the running server has. A file keeps it, so that a stored swarm has it, too. */
const memoryFile = '/tmp/.memory';
/** The master that a running server was told to follow; empty for none. */
export const masterFile = '/tmp/.master';
/** How files of Redis begin. JSON follows here; earlier releases wrote that alone. */
export const mark = 'REDIS0012';

/** The file of settings that a command line names. A swarm's configs and secrets seldom end in `.conf`. */
export const settingsFileOf = (argv: readonly string[]): string | undefined =>
  argv.find((word, at) => {
    const before = argv[at - 1] ?? '';
    // A cluster's node writes that file itself.
    if (/--cluster-config-file \S+$/.test(`${before} ${word}`)) return false;
    return word.endsWith('.conf') || (/^[^-]/.test(word) && /-(?:server|sentinel)$/.test(before));
  });

interface Memory {
  /** An image that is made of the container doesn't bring it to others. */
  readonly host: string;
  readonly data: string;
  /** Changes since the last save, and the time of that. */
  readonly changes: number;
  readonly saved: number;
  /** The server's port; absent in older files. */
  readonly port?: string;
}

/** Where Redis has its data, as JSON: in memory, in snapshots, and with `appendonly` in a file that gets each change. */
export class RedisFiles {
  readonly #folder: string;
  readonly #port: string;
  readonly #snapshot: string;
  /** The file that gets each change, if one does. */
  readonly #log: string | undefined;
  /** Seconds and changes after which it saves. */
  readonly #points: (readonly number[])[];
  /** The text that its memory's file had last. Each command looks at that several times. */
  #known: { readonly text: string; readonly memory: Memory } | undefined;

  /** `isUnknown`: its settings may ask for anything, so it loses nothing. */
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

  /** The path of a file that its settings name. */
  placeOf(name: string): string {
    return normalizePath(name, this.#folder);
  }

  /** Keeps a file up to date, where it can be written. */
  note(file: string, text: string): void {
    try {
      if (this.process.fs.read(file) !== text) this.process.fs.write(file, text);
    } catch {
      // A server whose files are read-only goes on all the same.
    }
  }

  /** Whether a server of this container wrote a memory's text. */
  #isOfHost(text: string): boolean {
    return text.startsWith(`{"host":${JSON.stringify(this.process.hostname)},`);
  }

  /** Each further server in a container has a file of its own. */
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

  /** False where nothing can be written but the volume. */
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

  /** The second of the last save. */
  get saved(): number {
    return Math.floor((this.#memory?.saved ?? this.process.sim.now - second) / second);
  }

  read(): string {
    this.#saveWhenDue();
    const { fs, sim } = this.process;
    const known = this.#memory?.data;
    if (known !== undefined) return known;
    const snapshot = fs.read(this.#snapshot) ?? '';
    const text = this.#log ? (fs.read(this.#log) ?? (snapshot.startsWith(mark) ? '' : snapshot)) : snapshot;
    const data = text.replace(mark, '') || '{}';
    this.#remember(data, 0, sim.now - second);
    return data;
  }

  /** Throws where its volume can't be written. */
  write(data: string): void {
    const { fs, sim } = this.process;
    const { changes = 0, saved = sim.now } = this.#memory ?? {};
    const file = this.#remember(data, changes + 1, saved) ? this.#log : (this.#log ?? this.#snapshot);
    if (file !== undefined && !fs.isFolder(normalizePath('..', file))) fs.makeFolder(normalizePath('..', file));
    if (file !== undefined) fs.write(file, mark + data);
    // Later saves wait for a request or for the server's end.
    for (const [seconds = 0, needed] of this.#points)
      if (needed === changes + 1 && seconds <= 300)
        sim.at(Math.max(sim.now, saved + seconds * second), () => this.#saveWhenDue());
  }

  /** Throws like `write`. */
  save(data: string): void {
    this.process.fs.write(this.#snapshot, mark + data);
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
      // The next `SAVE` tells of it.
    }
  }

  /** The server ends, and its memory with it. One that `isAsked` to stop saves first. */
  end(isAsked: boolean): void {
    this.#saveWhenDue(isAsked);
    if (this.#memory) this.process.fs.remove(this.#memoryFile);
    if (this.process.fs.exists(masterFile)) this.process.fs.remove(masterFile);
  }
}
