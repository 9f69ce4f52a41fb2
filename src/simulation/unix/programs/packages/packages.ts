import { millisecond } from '../../../runtime';
import { noteUnchecked } from '../../../runtime/unchecked';
import { derive } from '../../derive';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readAnswer } from '../../input';
import type { Process, Program } from '../../process';
import { hasPackages, ofPackages, sleep } from '../../process';
import type { Run } from '../../run-command';
import { installPackageFiles } from './package-files';
import type { Package } from './package-lists';
import { alpinePackage, debianPackage } from './package-lists';

const world = '/etc/apk/world';
/** The number of packages in the base Alpine image. */
const original = 15;

function worldOf({ fs }: Process): string[] {
  return (fs.read(world) ?? '').split('\n').filter((line) => line !== '');
}

/** Returns the named packages together with their dependencies. */
function installed(names: readonly string[]): Set<string> {
  return new Set(names.flatMap((name) => [...(alpinePackage(name)?.needs ?? []), name]));
}

/** Returns a container's Alpine release (`3.21.3`) and series (`3.21`). */
function releaseOf({ fs }: Process): readonly [release: string, series: string] {
  const [release, series] = /^(\d+\.\d+)\.\d+/.exec(fs.read('/etc/alpine-release') ?? '') ?? [];
  return [release ?? '3.21.3', series ?? '3.21'];
}

function* fetchIndexes(process: Process): Generator<ReturnType<typeof sleep>, void, void> {
  for (const part of ['main', 'community']) {
    process.stdout(`fetch alpine/v${releaseOf(process)[1]}/${part}/x86_64/APKINDEX.tar.gz\n`);
    yield sleep(process.sim, 600 * millisecond);
  }
}

/** Returns true if a container has no gateway, and so can't reach a package mirror. */
const isOffline = (process: Process): boolean =>
  process.sandbox !== undefined && process.echo('1.1.1.1') === 'no route';

function summary(process: Process): string {
  const count = installed(worldOf(process)).size;
  return `OK: ${8 + Math.ceil(count / 2)} MiB in ${original + count} packages\n`;
}

/** Extracts the package names from a command line, dropping options, their values, and version constraints. */
function named(words: readonly string[], withValue: RegExp): string[] {
  return words
    .filter((word, index) => !word.startsWith('-') && !withValue.test(words[index - 1] ?? ''))
    .map((word) => word.replace(/(?<=.)[=~<>@:].*$/, '').replace(/^!/, ''));
}

const unableToSelect = (names: readonly string[]): string =>
  `ERROR: unable to select packages:\n${names.map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`).join('')}`;

/**
 * Simulates `apk update`, `add`, `del` and `info`. A package's program isn't found until `apk add` has installed it
 * (TALK-15).
 */
export const apk: Program = function* (given) {
  const isQuiet = given.argv.some((word) => /^-[a-z]*q|^--quiet$/.test(word));
  const process = isQuiet ? derive(given, { stdout: () => {} }) : given;
  const words = process.argv.slice(1);
  const update = words.some((word) => ['--update', '-U', '--update-cache', '--no-cache'].includes(word));
  const [action, ...names] = named(words, /^(?:-[tpX]|--(?:virtual|repository|root|arch))$/);
  if (words.includes('--version') || words.includes('-V')) {
    process.stdout('apk-tools 2.14.6, compiled for x86_64.\n');
    return 0;
  }
  if (
    isOffline(process) &&
    (action === 'update' || (action === 'add' && names.some((name) => !installed(worldOf(process)).has(name))))
  ) {
    process.stderr(`WARNING: fetching alpine/v${releaseOf(process)[1]}/main: temporary error (try again later)\n`);
    if (action === 'update') return 2;
    process.stderr(unableToSelect(names));
    return names.length;
  }
  if (action === 'update') {
    yield* fetchIndexes(process);
    const [release] = releaseOf(process);
    process.stdout(
      `v${release}-391-g9e1c1f3d9d0 [main]\nv${release}-392-g0b4a4a4e0a7 [community]\nOK: 25397 distinct packages available\n`,
    );
    return 0;
  }
  if (action === 'info' || action === 'list') {
    const all = [...installed(worldOf(process))].filter((name) => names.length === 0 || names.includes(name));
    process.stdout(all.map((name) => `${name}\n`).join(''));
    return all.length > 0 || names.length === 0 ? 0 : 1;
  }
  if (action === 'del') {
    const left = worldOf(process).filter((name) => !names.includes(name));
    process.fs.write(world, left.map((name) => `${name}\n`).join(''));
  }
  if (action === 'del' || action === 'upgrade' || action === 'cache' || action === 'fix') {
    process.stdout(summary(process));
    return 0;
  }
  if (action !== 'add') {
    process.stderr(`ERROR: '${action ?? ''}' can't be done here; apk add, del, info, update and upgrade can\n`);
    return 1;
  }
  if (update || worldOf(process).length === 0) yield* fetchIndexes(process);
  const unknown = names.filter((name) => !alpinePackage(name));
  if (unknown.length > 0) {
    process.stderr(unableToSelect(unknown));
    return unknown.length;
  }
  const before = installed(worldOf(process));
  const wanted = [...installed(names)].filter((name) => !before.has(name));
  for (const [index, name] of wanted.entries()) {
    yield sleep(process.sim, 150 * millisecond);
    process.stdout(`(${index + 1}/${wanted.length}) Installing ${name} (${alpinePackage(name)!.version})\n`);
    bring(process, name, alpinePackage(name)!);
    installPackageFiles(process, name, 'alpine');
  }
  process.fs.write(world, `${[...new Set([...worldOf(process), ...names])].sort().join('\n')}\n`);
  if (wanted.length > 0) process.stdout('Executing busybox-1.37.0-r12.trigger\n');
  process.stdout(summary(process));
  return 0;
};

function bring(process: Process, name: string, { tools, anyFile }: Package): void {
  noteUnchecked(process.sim, 'package', name);
  process.addTools([...tools, hasPackages]);
  if (anyFile) process.guesses?.(ofPackages);
}

const lists = '/var/lib/apt/lists/bookworm_InRelease';
const status = '/var/lib/dpkg/installed';

/** Returns the package name for a file argument, as in `apt-get install ./tool_1.2_amd64.deb`. */
function packageInFile(name: string, { fs, cwd, anyFile }: Process): string | undefined {
  if (!/\/.*\.deb$/.test(name) || !(anyFile || fs.exists(normalizePath(name, cwd)))) return undefined;
  return /[a-z0-9][a-z0-9+.-]*/.exec(name.slice(name.lastIndexOf('/') + 1).replace(/\.deb$/, ''))?.[0];
}

/** Returns the mirror URL and release name from which a Debian or Ubuntu system gets its packages. */
export function packageSource(fs: Process['fs']): readonly [site: string, release: string] {
  const text = ['os', 'lsb'].map((kind) => fs.read(`/etc/${kind}-release`) ?? '').join('\n');
  const [system, release = 'bookworm'] = ['ID', '\\w+_CODENAME'].map(
    (name) => new RegExp(`^${name}="?(\\w+)`, 'm').exec(text)?.[1],
  );
  return [system === 'ubuntu' ? 'http://archive.ubuntu.com/ubuntu' : 'http://deb.debian.org/debian', release];
}

/**
 * Returns true if installing a package certainly pulls in unlisted dependencies. An image with curl may already have
 * git.
 */
const neverAlone = (name: string, process: Process): boolean =>
  /^(?:git|nginx|vim)$/.test(name) &&
  !process.anyFile &&
  !process.hasTool(name) &&
  !(name === 'git' && process.hasTool('curl'));

/** Returns true if apt skips its confirmation prompt, because of `-y`, `-qq` or the setting `Assume-Yes`. */
function assumesYes(words: readonly string[], { fs }: Process): boolean {
  const folder = '/etc/apt/apt.conf.d';
  const files = ['/etc/apt/apt.conf', ...(fs.isFolder(folder) ? fs.list(folder) : []).map((one) => `${folder}/${one}`)];
  return (
    words.filter((word) => word === '-q').length > 1 ||
    words.some((word) => /^-[a-zA-Z]*(?:y|qq)|^--yes$|^(?:-q|--quiet)=?2$/.test(word)) ||
    [...words, ...files.map((file) => fs.read(file) ?? '')].some((text) => /assume-yes/i.test(text))
  );
}

/** Asks apt's "Do you want to continue?", unless its options or settings assume yes. Returns true to continue. */
export function* confirmAptInstall(process: Process): Run<boolean> {
  if (assumesYes(process.argv.slice(1), process)) return true;
  const answer = yield* readAnswer(process, 'Do you want to continue? [Y/n] ');
  if (answer !== undefined && /^(?:y|$)/i.test(answer)) return true;
  process.stdout('Abort.\n');
  return false;
}

/** Simulates `apt-get update` and `apt-get install -y NAME...`. `install` finds no packages until `update` has run. */
export const apt: Program = function* (process) {
  const words = process.argv.slice(1);
  const quiet = words.some((word) => /^-q+/.test(word));
  const isSilent = words.some((word) => /^-y?qq/.test(word));
  const [action = '', ...given] = named(words, /^(?:-[toc]|--(?:target-release|option))$/);
  const names = given.map((name) => packageInFile(name, process) ?? name);
  const [site, release] = packageSource(process.fs);
  if (action === 'update' && isOffline(process)) {
    process.stderr("W: Failed to fetch bookworm/InRelease  Temporary failure resolving 'deb.debian.org'\n");
    process.stderr('W: Some index files failed to download. They have been ignored, or old ones used instead.\n');
    return 0;
  }
  if (action === 'update') {
    for (const [index, [name, size]] of (
      [
        [' InRelease', '151 kB'],
        ['-updates InRelease', '55.4 kB'],
        ['-security InRelease', '48.0 kB'],
        ['/main amd64 Packages', '8793 kB'],
      ] as const
    ).entries()) {
      yield sleep(process.sim, 500 * millisecond);
      if (!isSilent) process.stdout(`Get:${index + 1} ${site} ${release}${name} [${size}]\n`);
    }
    process.fs.write(lists, 'bookworm\n');
    if (isSilent) return 0;
    process.stdout(`Fetched 9047 kB in 2s (4524 kB/s)\nReading package lists...${quiet ? '' : ' Done'}\n`);
    return 0;
  }
  if (/^(?:(?:auto)?clean|autoremove|remove|purge|(?:dist-|full-)?upgrade|build-dep)$/.test(action)) {
    if (!action.endsWith('clean'))
      process.stdout(
        'Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n',
      );
    return 0;
  }
  if (action !== 'install') {
    process.stderr(`E: Invalid operation ${action}\n`);
    return 100;
  }
  // If an unknown image runs apt, it must be Debian, so mark it as such.
  if (!isGnu(process)) process.fs.write('/etc/debian_version', '12.11\n');
  const done = quiet ? '' : ' Done';
  process.stdout(
    `Reading package lists...${done}\nBuilding dependency tree...${done}\nReading state information...${done}\n`,
  );
  const unknown = names.filter((name) => !debianPackage(name) || !(process.fs.exists(lists) || process.anyFile));
  if (unknown.length > 0) {
    process.stderr(unknown.map((name) => `E: Unable to locate package ${name}\n`).join(''));
    return 100;
  }
  const before = new Set((process.fs.read(status) ?? '').split('\n'));
  const all = [...new Set(names.flatMap((name) => [...(debianPackage(name)!.needs ?? []), name]))];
  const fresh = all.filter((name) => !before.has(name));
  for (const name of names.filter((one) => before.has(one)))
    process.stdout(`${name} is already the newest version (${debianPackage(name)!.version}).\n`);
  if (fresh.length > 0) process.stdout(`The following NEW packages will be installed:\n  ${fresh.sort().join(' ')}\n`);
  process.stdout(`0 upgraded, ${fresh.length} newly installed, 0 to remove and 0 not upgraded.\n`);
  if (fresh.length === 0) return 0;
  process.stdout(
    `Need to get ${fresh.length * 210} kB of archives.\nAfter this operation, ${fresh.length * 640} kB of additional disk space will be used.\n`,
  );
  // apt asks for confirmation if it installs more packages than were named.
  const isMore = fresh.some((name) => !names.includes(name) || (process.isBuild && neverAlone(name, process)));
  if (isMore && !(yield* confirmAptInstall(process))) return 1;
  for (const [index, name] of fresh.entries()) {
    yield sleep(process.sim, 200 * millisecond);
    process.stdout(
      `Get:${index + 1} ${site} ${release}/main amd64 ${name} amd64 ${debianPackage(name)!.version} [210 kB]\n`,
    );
  }
  process.stdout(`Fetched ${fresh.length * 210} kB in 1s (${fresh.length * 210} kB/s)\n`);
  for (const name of fresh) {
    process.stdout(
      `Selecting previously unselected package ${name}.\nUnpacking ${name} (${debianPackage(name)!.version}) ...\n`,
    );
  }
  for (const name of fresh) {
    yield sleep(process.sim, 200 * millisecond);
    process.stdout(`Setting up ${name} (${debianPackage(name)!.version}) ...\n`);
    bring(process, name, debianPackage(name)!);
    installPackageFiles(process, name, 'debian');
  }
  process.fs.write(status, [...before, ...fresh].filter((name) => name !== '').join('\n'));
  process.stdout('Processing triggers for libc-bin (2.36-9+deb12u10) ...\n');
  return 0;
};

/** Installs .deb files for `dpkg -i FILE...`, and returns the exit code. */
export function installFiles(files: readonly string[], process: Process): number {
  for (const file of files) {
    const name = packageInFile(normalizePath(file, process.cwd), process);
    const found = name === undefined ? undefined : debianPackage(name);
    if (name === undefined || !found) {
      process.stderr(`dpkg: error: cannot access archive '${file}': No such file or directory\n`);
      return 2;
    }
    process.stdout(`Selecting previously unselected package ${name}.\nSetting up ${name} (${found.version}) ...\n`);
    bring(process, name!, found);
    process.fs.write(status, [process.fs.read(status), name].filter(Boolean).join('\n'));
  }
  return 0;
}

/** Returns the packages that apt and dpkg have installed, with their versions. */
export const installedPackages = ({ fs }: Process): ReadonlyMap<string, string> =>
  new Map((fs.read(status)?.match(/.+/g) ?? []).map((name) => [name, debianPackage(name)?.version ?? '']));
