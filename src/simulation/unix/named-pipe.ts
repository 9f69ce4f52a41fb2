import type { Descriptor } from './pipe';
import { Parting, Source, TextQueue } from './pipe';
import type { Process, Wait } from './process';
import type { ProcessTable } from './process-table';
import type { Run } from './run-command';

/** A named pipe created by `mkfifo`, which one process writes and another reads. */
class NamedPipe {
  readonly #queue = new TextQueue();
  /** The read end, which ends when all writers have closed. A new writer reopens it. */
  readonly #source = new Source(this.#queue);
  #open = { read: 0, write: 0 };
  /** The number of times that each end was opened. A process waiting for the other end watches this for a change. */
  #opened = { read: 0, write: 0 };
  #waiting: (() => void)[] = [];
  /** The grace period for short writes. Set while the pipe has writers but no reader. */
  #parting: Parting | undefined;

  constructor(private readonly sim: Process['sim']) {}

  /** Opens one end, blocking until the other end is open too. `both` opens without blocking. */
  *open(how: 'read' | 'write' | 'both'): Run<Descriptor> {
    const ends = how === 'both' ? (['read', 'write'] as const) : ([how] as const);
    for (const end of ends) {
      this.#open[end]++;
      this.#opened[end]++;
    }
    if (this.#open.write > 0) this.#queue.ended = false;
    if (this.#open.read > 0) this.#parting = undefined;
    const other = how === 'read' ? 'write' : 'read';
    const before = this.#opened[other];
    let [live, waits] = [true, how !== 'both' && this.#open[other] === 0];
    // A resumed process may write everything and exit before this loop ends.
    for (const resume of this.#waiting.splice(0)) resume();
    const close = (): void => {
      if (!live) return;
      live = false;
      for (const end of ends) this.#open[end]--;
      if (this.#open.write === 0) this.#queue.end();
      if (this.#open.read === 0) this.#parting ??= new Parting(this.sim);
      // Unread data is discarded when the last program closes the pipe.
      if (this.#open.write === 0 && this.#open.read === 0) this.#source.take();
    };
    try {
      while (waits && this.#opened[other] === before) yield this.#other;
      waits = false;
    } finally {
      if (waits) close();
    }
    return {
      ...(how !== 'write' && { source: this.#source }),
      ...(how !== 'read' && {
        write: (text: string) => {
          this.#parting?.write(text);
          this.#queue.write(text);
        },
      }),
      close,
    };
  }

  readonly #other: Wait = (resume) => {
    this.#waiting.push(resume);
    return () => {
      this.#waiting = this.#waiting.filter((one) => one !== resume);
    };
  };
}

const all = new WeakMap<ProcessTable, Map<string, NamedPipe>>();

/** Returns the named pipe at a path, or undefined if the path isn't one. */
export function namedPipe(process: Process, path: string): NamedPipe | undefined {
  const { fs, processes } = process;
  if (fs.stat(path)?.kind !== 'pipe') return undefined;
  const known = all.get(processes) ?? new Map<string, NamedPipe>();
  all.set(processes, known);
  const pipe = known.get(path) ?? new NamedPipe(process.sim);
  known.set(path, pipe);
  return pipe;
}

/** Makes a path refer to a new pipe. Processes that have the old pipe open keep it. */
export function renewPipe({ processes }: Process, path: string): void {
  all.get(processes)?.delete(path);
}
