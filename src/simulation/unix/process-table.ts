import type { LabProcess } from '../../api';
import type { Micros } from '../runtime';
import type { Descriptor } from './pipe';

/** A process as `ps` shows it. */
export interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
  readonly user: string;
  readonly argv: readonly string[];
  readonly started: Micros;
  /** Its variables, where it has taken the place of another program. */
  readonly env?: ReadonlyMap<string, string> | undefined;
  /** A machine knows the load of its containers' processes. */
  readonly load?: LabProcess['load'];
  /** The machine that it runs on. One table has the processes of a shell on all machines. */
  readonly machine?: string | undefined;
  /** A login is also a process of the machine that it leads to. */
  readonly far?: { readonly machine: string; readonly argv: readonly string[] } | undefined;
  /** It does nothing, so the shell doesn't wait for it after a script's end. */
  readonly isIdle?: boolean;
  /** Gives its open files. A shell that runs in it puts its own here. */
  readonly open?: { files: () => ReadonlyMap<number, Descriptor> | undefined };
  /** Ends it with an exit status. */
  end?(code: number): void;
  /** Gives it a signal. */
  signal(number: number): void;
  /** Takes it away without a sound: its container stopped. */
  vanish(): void;
}

/** The processes of one container, by the numbers that they have inside. */
export class ProcessTable {
  /** A container can't start more, as with a limit of the control group. */
  static readonly most = 200;
  readonly #entries = new Map<number, ProcessEntry>();
  #next: number;

  /** Processes that its terminal started have this number or a higher one. */
  readonly ofTerminal: number;

  constructor(
    first: ProcessEntry,
    next = 2,
    private readonly most = ProcessTable.most,
  ) {
    this.#entries.set(1, first);
    this.ofTerminal = next - 1;
    this.#next = next;
  }

  get full(): boolean {
    return this.#entries.size >= this.most;
  }

  takePid(): number {
    return this.#next++;
  }

  add(entry: ProcessEntry): void {
    this.#entries.set(entry.pid, entry);
  }

  remove(pid: number): void {
    if (pid !== 1) this.#entries.delete(pid);
  }

  /** Another program took the place of the one that had the number. */
  rename(pid: number, next: Pick<ProcessEntry, 'argv' | 'env' | 'user'>): void {
    const entry = this.#entries.get(pid);
    if (entry?.far) this.lead(pid, { ...entry.far, argv: next.argv });
    else if (entry) this.#entries.set(pid, { ...entry, argv: next.argv, user: next.user || entry.user, env: next.env });
  }

  /** A process has logged in to a machine, or is back from there. */
  lead(pid: number, far: ProcessEntry['far']): void {
    const entry = this.#entries.get(pid);
    if (entry) this.#entries.set(pid, { ...entry, far });
  }

  /** The command line of a process, and of a login that at its far end. */
  argvOf({ pid }: Pick<ProcessEntry, 'pid'>): readonly string[] {
    const entry = this.#entries.get(pid);
    return (entry?.far ?? entry)?.argv ?? [];
  }

  get(pid: number): ProcessEntry | undefined {
    return this.#entries.get(pid);
  }

  list(): ProcessEntry[] {
    return [...this.#entries.values()].sort((a, b) => a.pid - b.pid);
  }

  /** The container stopped: all of them are gone. */
  clear(): void {
    const all = [...this.#entries.values()];
    this.#entries.clear();
    for (const entry of all) if (entry.pid !== 1) entry.vanish();
  }
}
