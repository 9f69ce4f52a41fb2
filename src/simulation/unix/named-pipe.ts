import type { Descriptor } from './pipe';
import { Parting, Source, TextQueue } from './pipe';
import type { Process, Wait } from './process';
import type { ProcessTable } from './process-table';
import type { Run } from './run-command';

/** A file that `mkfifo` made: one process writes into it, and another one reads. */
class NamedPipe {
  readonly #queue = new TextQueue();
  /** Ends when all writers have; a next one opens it again. */
  readonly #source = new Source(this.#queue);
  #open = { read: 0, write: 0 };
  /** How often it was opened: who waits for the other end looks for a change. */
  #opened = { read: 0, write: 0 };
  #waiting: (() => void)[] = [];
  /** Set while the pipe has writers and no reader. */
  #parting: Parting | undefined;

  constructor(private readonly sim: Process['sim']) {}

  /** Opens an end, once the other one is open, too. `both` opens at once. */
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
    // Whoever waits may have written all, and gone, when this returns.
    for (const resume of this.#waiting.splice(0)) resume();
    const close = (): void => {
      if (!live) return;
      live = false;
      for (const end of ends) this.#open[end]--;
      if (this.#open.write === 0) this.#queue.end();
      if (this.#open.read === 0) this.#parting ??= new Parting(this.sim);
      // Unread text goes when the last program closes the pipe.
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

/** The pipe that a path leads to; undefined where `mkfifo` made none. */
export function namedPipe(process: Process, path: string): NamedPipe | undefined {
  const { fs, processes } = process;
  if (fs.stat(path)?.kind !== 'pipe') return undefined;
  const known = all.get(processes) ?? new Map<string, NamedPipe>();
  all.set(processes, known);
  const pipe = known.get(path) ?? new NamedPipe(process.sim);
  known.set(path, pipe);
  return pipe;
}

/** A new pipe is at a path: whoever has the one before open keeps it. */
export function renewPipe({ processes }: Process, path: string): void {
  all.get(processes)?.delete(path);
}
