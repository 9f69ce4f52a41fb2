// The packages that `apt-get install` can add. Each machine has its own set.
import { askedPackagesFile } from '../../../formats/paths';
import type { Process, Program } from '../../../simulation/unix';
import type { Files } from '../../../simulation/unix/files';
import { installPackageFiles, removeSimulatedPath } from '../../../simulation/unix/programs/packages/package-files';
import type { Run } from '../../../simulation/unix/run-command';
import { gluster, glusterPackage } from '../storage/gluster';
import { startUnit } from '../systemd/units';
import type { MachinePackage } from './package';
import { haproxy, nginx, serverPackage } from './web-servers';

/** The installable packages, by program name. */
const packages: Readonly<Record<string, MachinePackage & { readonly program: Program }>> = {
  gluster: { ...glusterPackage, program: gluster },
  haproxy: { ...serverPackage('haproxy'), program: haproxy },
  nginx: { ...serverPackage('nginx'), program: nginx },
};

/** Returns the path of the marker file that lists the packages that installed a program. */
const markOf = (program: string): string => `/var/lib/systemd/installed/${program}`;

/** Returns the program for a command name or system path, if the machine has its package. */
export function installedProgram(fs: Files, command: string): Program | undefined {
  const name = command.replace(/^(?:\/usr)?\/s?bin\//, '').replace(/^glusterfs$/, 'gluster');
  return Object.hasOwn(packages, name) && fs.exists(markOf(name)) ? packages[name]!.program : undefined;
}

/** Returns the names and versions of the installed packages. */
export const installedVersions = (fs: Files): (readonly [string, string])[] =>
  Object.entries(packages).flatMap(([program, { version }]) =>
    (fs.read(markOf(program))?.match(/.+/g) ?? []).map((name) => [name, version] as const),
  );

/**
 * Installs a package and returns its version, or undefined if it isn't simulated. `starts` is true for apt, the only
 * package manager that starts services.
 */
export function* install(process: Process, name: string, starts: boolean): Run<string | undefined> {
  const [program = '', found] = Object.entries(packages).find(([, { names }]) => names.test(name)) ?? [];
  if (!found) return undefined;
  const before = process.fs.read(markOf(program));
  process.fs.write(markOf(program), `${before ?? ''}${name}\n`);
  if (before !== undefined) return found.version;
  installPackageFiles(process, program, 'debian', true);
  for (const [unit, settings] of Object.entries(found.units)) {
    const file = `/etc/systemd/system/${unit}.service`;
    removeSimulatedPath(process.fs, file);
    process.fs.write(file, `[Service]\n${settings}`);
    if (starts) yield* startUnit(process, unit);
  }
  return found.version;
}

/** Returns the names of the packages that a script has asked to install and hasn't removed. */
export const askedPackages = (fs: Files): readonly string[] => fs.read(askedPackagesFile)?.match(/.+/g) ?? [];

export function notePackages(fs: Files, names: readonly string[], areThere: boolean): void {
  const others = askedPackages(fs).filter((name) => !names.includes(name));
  const added = areThere ? names.filter((name) => /^[a-z\d][\w.+-]*$/i.test(name)) : [];
  fs.write(askedPackagesFile, [...others, ...added].join('\n'));
}

/** Records a package that isn't simulated, so that a script can still write its settings and start its service. */
export function noteUnsimulatedPackage({ fs }: Process, name: string): void {
  if (!/^[a-z][\w.+-]*$/.test(name)) return;
  fs.write(markOf(`${name}.left-out`), '');
  if (!fs.exists(`/etc/${name}`)) fs.makeFolder(`/etc/${name}`);
}

export const isUnsimulatedPackage = (fs: Files, name: string): boolean => fs.exists(markOf(`${name}.left-out`));
