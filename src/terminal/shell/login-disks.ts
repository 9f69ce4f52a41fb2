import type { LabFiles } from '../../api';
import { homeOf, MachineDisk } from '../../client/user-files/machine-disk';
import type { Process } from '../../simulation/unix';
import type { Files } from '../../simulation/unix/files';
import { withoutMask } from '../../simulation/unix/files/masked';
import type { Run } from '../../simulation/unix/run-command';

/** A machine's files, as this shell sees them. */
interface Shown extends Pick<MachineDisk, 'files' | 'home'> {
  /** The machine's disk. Undefined for the shell's own machine, whose files are synced elsewhere. */
  readonly disk?: MachineDisk;
  /** The files of the shell's own machine, as its local commands see them. */
  readonly local?: Files;
  /** The working directory and home of the last command that logged in from the shell's own machine. */
  left?: Start;
}

/** A login's initial working directory and its home folder. */
interface Start {
  readonly folder: string;
  readonly home: string;
}

const disks = new WeakMap<Process['processes'], Map<string, Shown>>();

/** Wraps the files of the shell's own machine for a login, which must never change a real file. */
function loginFiles(files: Files): Files {
  const { inLogin } = files;
  if (!inLogin) return files;
  const changes = (['write', 'append', 'change', 'link', 'remove', 'rename', 'makeFolder'] as const).flatMap((name) => {
    const change = files[name] as ((...values: unknown[]) => unknown) | undefined;
    return change ? [[name, (...values: unknown[]) => inLogin(() => change(...values))]] : [];
  });
  return { ...files, ...Object.fromEntries(changes) };
}

/**
 * Returns a machine's disk, cached for the shell's lifetime and updated with what containers and the engine have
 * written since.
 */
export function* diskOf(process: Process, name: string): Run<Shown> {
  const { fs, processes, hostname, sim } = process;
  // A login on the shell's own machine stays in the real folder, because bind mounts show that folder's files.
  const home = (user: string, from: string): string => {
    if (user !== 'root') fs.showAtHome?.(user, from);
    return from;
  };
  const known =
    disks.get(processes) ??
    new Map<string, Shown>([[hostname, { files: loginFiles(withoutMask(fs)), local: fs, home }]]);
  disks.set(processes, known);
  const [here] = known.values();
  if (known.get(hostname) === here) here!.left = { folder: process.cwd, home: process.env.get('HOME') ?? process.cwd };
  let shown = known.get(name);
  const isFirst = !shown;
  if (!shown) {
    const disk = new MachineDisk(here!.files.elsewhere ?? here!.files, () => sim.now);
    disk.hasOwnBashrc = process.terminal !== undefined;
    shown = { files: disk.files, home: disk.home.bind(disk), disk };
    known.set(name, shown);
  }
  shown.disk?.update(yield* process.outside!.written(process, name, isFirst));
  return shown;
}

/** Returns the working directory and home folder for a user's login on a machine. */
export function loginFolders({ cwd, hostname, processes }: Process, shown: Shown, user: string): Start {
  const own = homeOf(user);
  // An ssh login from another machine back to the shell's machine starts in the user's home folder, if that exists.
  const isBack = shown.left && disks.get(processes)?.get(hostname) !== shown;
  if (isBack && user !== 'root' && shown.files.isFolder(own)) return { folder: own, home: own };
  const folder = shown.home(user, shown.left?.folder ?? cwd);
  return { folder, home: shown.left?.home ?? folder };
}

/**
 * Returns the files that the shell has written on another machine's disk since the last call. For its own machine there
 * are none.
 */
export const writtenOn = ({ processes }: Process, name: string): LabFiles =>
  disks.get(processes)?.get(name)?.disk?.written() ?? {};

/**
 * Syncs files during a login on another machine: sends what the shell wrote there and fetches what the machine wrote.
 */
export function* syncLoginFiles(process: Process): Run<void> {
  if (!disks.get(process.processes)?.get(process.hostname)?.disk) return;
  yield* process.outside!.store(process, process.hostname, writtenOn(process, process.hostname));
  yield* diskOf(process, process.hostname);
}

/** Drops the cached disks of removed machines, so that a new machine of the same name starts empty. */
export function* forgetRemoved(process: Process): Run<void> {
  const known = disks.get(process.processes);
  for (const [name, { disk }] of known ?? [])
    if (disk && !(yield* process.outside!.machine(process, name, true))) known!.delete(name);
}
