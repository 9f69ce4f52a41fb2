import type { LabFiles } from '../../api';
import { homeOf, MachineDisk } from '../../client/user-files/machine-disk';
import type { Process } from '../../simulation/unix';
import type { Files } from '../../simulation/unix/files';
import { withoutMask } from '../../simulation/unix/files/masked';
import type { Run } from '../../simulation/unix/run-command';

/** The files of a machine. */
interface Shown extends Pick<MachineDisk, 'files' | 'home'> {
  /** Absent for the shell's own machine, whose files others bring up to date. */
  readonly disk?: MachineDisk;
  /** The files of the shell's own machine, as its local commands see them. */
  readonly local?: Files;
  /** The folder and the home of the last command that logged in from the shell's own machine. */
  left?: Start;
}

/** The folder that a login begins in, and its home. */
interface Start {
  readonly folder: string;
  readonly home: string;
}

const disks = new WeakMap<Process['processes'], Map<string, Shown>>();

/** The files of the shell's own machine for a login, which never changes a real one. */
function loginFiles(files: Files): Files {
  const { inLogin } = files;
  if (!inLogin) return files;
  const changes = (['write', 'append', 'change', 'link', 'remove', 'rename', 'makeFolder'] as const).flatMap((name) => {
    const change = files[name] as ((...values: unknown[]) => unknown) | undefined;
    return change ? [[name, (...values: unknown[]) => inLogin(() => change(...values))]] : [];
  });
  return { ...files, ...Object.fromEntries(changes) };
}

/** The disk of a machine by its name, as long as the shell lives, with what containers and the engine wrote there since. */
export function* diskOf(process: Process, name: string): Run<Shown> {
  const { fs, processes, hostname, sim } = process;
  // A login on the shell's own machine stays in the real folder, whose files bind mounts show.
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

/** The folders of a user's login on a machine. */
export function startOn({ cwd, hostname, processes }: Process, shown: Shown, user: string): Start {
  const own = homeOf(user);
  // A login that comes back from another machine finds the user's own home, where the shell's machine has one.
  const isBack = shown.left && disks.get(processes)?.get(hostname) !== shown;
  if (isBack && user !== 'root' && shown.files.isFolder(own)) return { folder: own, home: own };
  const folder = shown.home(user, shown.left?.folder ?? cwd);
  return { folder, home: shown.left?.home ?? folder };
}

/** Files that the shell wrote on another machine's disk since the last call. Files of its own machine are in place already. */
export const writtenOn = ({ processes }: Process, name: string): LabFiles =>
  disks.get(processes)?.get(name)?.disk?.written() ?? {};

/** In a login on another machine: sends the files that the shell wrote there, and fetches those that the machine wrote. */
export function* bringOver(process: Process): Run<void> {
  if (!disks.get(process.processes)?.get(process.hostname)?.disk) return;
  yield* process.outside!.store(process, process.hostname, writtenOn(process, process.hostname));
  yield* diskOf(process, process.hostname);
}

/** Forgets the disks of machines that were removed: a new machine of the same name begins empty. */
export function* forgetRemoved(process: Process): Run<void> {
  const known = disks.get(process.processes);
  for (const [name, { disk }] of known ?? [])
    if (disk && !(yield* process.outside!.machine(process, name, true))) known!.delete(name);
}
