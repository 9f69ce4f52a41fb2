// The locks of `flock`. A lock belongs to an open file, and lasts while any process has that open.
import type { Files } from './files';
import type { Descriptor } from './pipe';
import type { Process } from './process';
import type { ProcessTable } from './process-table';

type OpenFile = NonNullable<Descriptor['file']>;

interface Lock {
  readonly isShared: boolean;
  isOver(): boolean;
}

/** The locks on one file, by the open files that hold them. */
type Locks = Map<OpenFile, Lock>;

/** The locked files of each machine, by their paths. */
const held = new WeakMap<ProcessTable, Map<string, { readonly fs: Files; readonly locks: Locks }>>();
/** An open file stays with its locks when its path is removed. */
const ofOpen = new WeakMap<OpenFile, Locks>();

/** The locks on the file behind an open one. */
export function locksOf({ processes, fs }: Process, file: OpenFile): Locks {
  const known = ofOpen.get(file);
  if (known) return known;
  const files = held.get(processes) ?? new Map();
  const entry = files.get(file.path) ?? { fs, locks: new Map() };
  held.set(processes, files.set(file.path, entry));
  ofOpen.set(file, entry.locks);
  return entry.locks;
}

/** Forgets the paths of locked files that are gone: a new file there has no locks. */
export function forgetRemoved(processes: ProcessTable): void {
  const files = held.get(processes);
  if (files) for (const [path, { fs }] of files) if (!fs.exists(path)) files.delete(path);
}

/** A lock that ends when the opener and the children that inherited the open file have closed it, or have ended. */
export function newLock({ processes, hostname }: Process, file: OpenFile, isShared: boolean): Lock {
  // A process that is killed closes nothing.
  const isKnown = processes.get(file.opener) !== undefined;
  const isInherited = (): boolean =>
    processes
      .list()
      .filter(({ pid, machine = hostname }) => pid !== file.opener && machine === hostname)
      .some(({ open }) => [...(open?.files()?.values() ?? [])].some((one) => one.file === file));
  return { isShared, isOver: () => (file.isClosed || (isKnown && !processes.get(file.opener))) && !isInherited() };
}

/** The open files that `sudo` and `ssh` pass on: none of a disk beyond the standard three, and so none of their locks. */
export const passedOn = ({ descriptors = new Map() }: Process): ReadonlyMap<number, Descriptor> =>
  new Map([...descriptors].filter(([number, one]) => number < 3 || !one.file));
