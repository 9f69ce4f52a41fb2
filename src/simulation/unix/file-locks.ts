// Implements the locks of `flock`. A lock belongs to an open file, and lasts while any process has that file open.
import type { Files } from './files';
import type { Descriptor } from './pipe';
import type { Process } from './process';
import type { ProcessTable } from './process-table';

type OpenFile = NonNullable<Descriptor['file']>;

interface Lock {
  readonly isShared: boolean;
  isOver(): boolean;
}

/** The locks on one file, keyed by the open file that holds each. */
type Locks = Map<OpenFile, Lock>;

/** The locked files of each machine, by path. */
const held = new WeakMap<ProcessTable, Map<string, { readonly fs: Files; readonly locks: Locks }>>();
/** The locks of each open file, which it keeps even after its path is removed. */
const ofOpen = new WeakMap<OpenFile, Locks>();

/** Returns all locks on the file that an open file refers to. */
export function locksOf({ processes, fs }: Process, file: OpenFile): Locks {
  const known = ofOpen.get(file);
  if (known) return known;
  const files = held.get(processes) ?? new Map();
  const entry = files.get(file.path) ?? { fs, locks: new Map() };
  held.set(processes, files.set(file.path, entry));
  ofOpen.set(file, entry.locks);
  return entry.locks;
}

/** Forgets locked files that were removed, so that a new file at the same path has no locks. */
export function forgetRemoved(processes: ProcessTable): void {
  const files = held.get(processes);
  if (files) for (const [path, { fs }] of files) if (!fs.exists(path)) files.delete(path);
}

/** Creates a lock that ends once the opener and all children that inherited the open file have closed it or exited. */
export function newLock({ processes, hostname }: Process, file: OpenFile, isShared: boolean): Lock {
  // A killed process doesn't close its files, so the lock also ends when the opener leaves the process table.
  const isKnown = processes.get(file.opener) !== undefined;
  const isInherited = (): boolean =>
    processes
      .list()
      .filter(({ pid, machine = hostname }) => pid !== file.opener && machine === hostname)
      .some(({ open }) => [...(open?.files()?.values() ?? [])].some((one) => one.file === file));
  return { isShared, isOver: () => (file.isClosed || (isKnown && !processes.get(file.opener))) && !isInherited() };
}

/**
 * Returns the descriptors that `sudo` and `ssh` pass on. Disk files above descriptor 2 are dropped, and so are their
 * locks.
 */
export const passedDescriptors = ({ descriptors = new Map() }: Process): ReadonlyMap<number, Descriptor> =>
  new Map([...descriptors].filter(([number, one]) => number < 3 || !one.file));
