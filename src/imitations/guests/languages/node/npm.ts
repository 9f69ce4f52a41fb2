// Makes the changes that npm, Yarn and pnpm make to a project's files. No package is downloaded.
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import type { Process } from '../../../../simulation/unix/process';
import { asksVersion } from '../../../../simulation/unix/programs/versions';

const json = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;

export function readManifest({ cwd, fs }: Pick<Process, 'cwd' | 'fs'>): Record<string, unknown> {
  try {
    return JSON.parse(fs.read(normalizePath('package.json', cwd)) ?? '{}');
  } catch {
    return {};
  }
}

/** Returns the package.json that `npm init -y` writes. */
function newManifest(process: Process): Record<string, unknown> {
  const files = process.fs.list(process.cwd).filter((name) => name.endsWith('.js'));
  return {
    name: process.cwd.replace(/^.*\//, '').toLowerCase(),
    version: '1.0.0',
    main: files.includes('index.js') ? 'index.js' : (files[0] ?? 'index.js'),
    scripts: { test: 'echo "Error: no test specified" && exit 1' },
    keywords: [],
    author: '',
    license: 'ISC',
    description: '',
    ...readManifest(process),
  };
}

const otherLocks: Readonly<Record<string, readonly [file: string, text: string]>> = {
  pnpm: ['pnpm-lock.yaml', "lockfileVersion: '9.0'\n"],
  yarn: ['yarn.lock', '# yarn lockfile v1\n'],
};

/** Returns the folder of the project that an npm, Yarn or pnpm command works on. */
export const npmProjectFolder = ({ argv, cwd }: Process): string =>
  normalizePath(optionValue(argv, '--prefix', '--cwd', '--dir', '-C') ?? '.', cwd);

/** Creates an empty `node_modules` folder, which stands for the installed packages. */
export function leaveModules(process: Process): void {
  const path = normalizePath('node_modules', npmProjectFolder(process));
  if (!process.fs.exists(path)) process.fs.makeFolder(path);
}

/**
 * The known options with a value (`withValue`) and without one (`switches`). None of them stops an install from saving
 * its packages.
 */
const withValue =
  /^(?:-C|--(?:cache|cache-folder|cwd|dir|include|loglevel|modules-folder|network-timeout|omit|only|prefix|registry))$/;
const switches =
  /^(?:-[DEPSdfqsy]+|--(?:dev|exact|force|ignore-(?:engines|scripts)|legacy-peer-deps|no-(?!save$)[a-z-]+|prefer-offline|production|quiet|save(?:-dev|-exact|-prod)?|silent|unsafe-perm|verbose|yes))$/;

const operandsOf = (argv: readonly string[]): string[] =>
  argv.filter((word, at) => at > 0 && !word.startsWith('-') && !withValue.test(argv[at - 1]!));

/** Returns true if an npm, Yarn or pnpm command installs packages. Plain `yarn` does so, too. */
export function installsModules(argv: readonly string[]): boolean {
  const [tool = ''] = argv;
  const [verb = tool === 'yarn' ? 'install' : ''] = operandsOf(argv);
  return /^(?:npm|pnpm|yarn)$/.test(tool) && /^(?:install|i|add|ci)$/.test(verb) && !asksVersion(argv);
}

/**
 * Returns the names and versions that an install saves. Returns none if an option is unknown, as it may take an
 * argument or disable saving.
 */
function savedBy(argv: readonly string[]): (readonly [name: string, version: string | undefined])[] {
  const isKnown = (word: string) => !word.startsWith('-') || switches.test(word) || withValue.test(word.split('=')[0]!);
  if (!argv.every(isKnown)) return [];
  return operandsOf(argv)
    .slice(1)
    .map((word) => /^(?!.*\.tgz$)((?:@[\w.-]+\/)?\w[\w.-]*)(?:@([^:]+))?$/.exec(word))
    .flatMap((found) => (found ? [[found[1]!, found[2]] as const] : []));
}

/** Runs `init`, or installs a project's packages. Returns false for other commands. */
export function changeProject(process: Process): boolean {
  const { argv, fs, stdout } = process;
  const [verb = 'install'] = operandsOf(argv);
  const cwd = verb === 'init' ? process.cwd : npmProjectFolder(process);
  const path = normalizePath('package.json', cwd);
  if (verb === 'init') {
    const text = json(newManifest(process));
    fs.write(path, text);
    stdout(`Wrote to ${path}:\n\n${text}\n\n\n`);
    return true;
  }
  if (asksVersion(argv) || !/^(?:install|i|add|ci)$/.test(verb) || argv.some((word) => /^(?:-g|--global)$/.test(word)))
    return false;
  leaveModules(process);
  const manifest = readManifest({ cwd, fs });
  const kind = argv.some((word) => /^(?:-D|--save-dev|--dev)$/.test(word)) ? 'devDependencies' : 'dependencies';
  const had = { ...Object(manifest.dependencies), ...Object(manifest.devDependencies) };
  const added = savedBy(argv).filter(([name, version]) => version !== undefined || !Object.hasOwn(had, name));
  const wanted = {
    ...Object(manifest[kind]),
    ...Object.fromEntries(added.map(([name, version = 'latest']) => [name, version])),
  };
  if (added.length > 0) fs.write(path, json({ ...manifest, [kind]: wanted }));
  const { name, version } = manifest;
  const empty = { name, version, lockfileVersion: 3, requires: true, packages: {} };
  const [file, text] = otherLocks[argv[0]!] ?? ['package-lock.json', json(empty)];
  const lock = normalizePath(file, cwd);
  if (!fs.exists(lock) && !argv.some((word) => /^--no-(?:lockfile|package-lock)$/.test(word))) fs.write(lock, text);
  const count = Object.keys(wanted).length;
  stdout(`\nadded ${count} package${count === 1 ? '' : 's'}\n`);
  return true;
}
