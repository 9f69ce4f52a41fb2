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
  /** The environment, if the process has replaced another program. */
  readonly env?: ReadonlyMap<string, string> | undefined;
  /** The process's CPU and memory load. Set for a container's processes as their machine sees them. */
  readonly load?: LabProcess['load'];
  /** The machine that the process runs on. A shell has one table for its processes on all machines. */
  readonly machine?: string | undefined;
  /** For a remote login, the target machine and the command line that the process has there. */
  readonly far?: { readonly machine: string; readonly argv: readonly string[] } | undefined;
  /** True if the process does nothing, so the shell doesn't wait for it at the end of a script. */
  readonly isIdle?: boolean;
  /** Provides the process's open files. A shell running in the process replaces the getter with its own. */
  readonly open?: { files: () => ReadonlyMap<number, Descriptor> | undefined };
  /** Ends the process with an exit code. */
  end?(code: number): void;
  /** Sends the process a signal. */
  signal(number: number): void;
  /** Removes the process without an exit, because its container stopped. */
  vanish(): void;
}

/** The processes of one container, by their PID inside it. */
export class ProcessTable {
  /** The maximum number of processes in a container, like a cgroup's pids limit. */
  static readonly most = 200;
  readonly #entries = new Map<number, ProcessEntry>();
  #next: number;

  /** The lowest PID of the processes that the container's terminal started. */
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

  /** Records that another program has replaced the one with this PID, as `exec` does. */
  rename(pid: number, next: Pick<ProcessEntry, 'argv' | 'env' | 'user'>): void {
    const entry = this.#entries.get(pid);
    if (entry?.far) this.lead(pid, { ...entry.far, argv: next.argv });
    else if (entry) this.#entries.set(pid, { ...entry, argv: next.argv, user: next.user || entry.user, env: next.env });
  }

  /** Records that a process has logged in to another machine, or has logged out if `far` is undefined. */
  lead(pid: number, far: ProcessEntry['far']): void {
    const entry = this.#entries.get(pid);
    if (entry) this.#entries.set(pid, { ...entry, far });
  }

  /** Returns a process's command line. For a remote login, returns the one on the remote machine. */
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

  /** Removes all processes when the container stops. */
  clear(): void {
    const all = [...this.#entries.values()];
    this.#entries.clear();
    for (const entry of all) if (entry.pid !== 1) entry.vanish();
  }
}
