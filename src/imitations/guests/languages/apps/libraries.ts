import { imageContents } from '../../../../simulation/daemon/images/contents';
import type { ImageDefinition } from '../../../../simulation/daemon/images/definition';
import type { Process } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import { changeProject, leaveModules, npmProjectFolder } from '../node/npm';

/** The prefix for a library from pip or npm in an image's list of installed programs. */
const mark = '?+';

/** A marker in the list of installed programs: an unsimulated program may have created files. */
export const unknownFilesMarker = '?files';

/** A marker in the list of installed programs: an unsimulated program may have filled an SQLite database. */
export const unknownRowsMarker = '?rows';

export const unknownRowsMarkersFor = ({ argv }: Process): string[] =>
  /^(?:\S*\/)?(?:python[\d.]* (?:\S+\.py|-m (?:alembic|flask)|-c .*(?:db|create_all|sqlite))|(?:alembic|flask|sqlite3) )/s.test(
    argv.join(' '),
  )
    ? [unknownRowsMarker]
    : [];

/**
 * The releases in which a library changed its responses. Flask's request handling comes from Werkzeug, which has the
 * same release numbers.
 */
const changes = [
  { library: 'flask', pinned: ['werkzeug', 'flask'], release: 2.001, python: 3.007 },
  { library: 'fastapi', pinned: ['fastapi'], release: 0.122, python: 3.008 },
];

const oldMark = '?old-';

/** Converts a version to a comparable number, such as 3.007 for `3.7.1`. Returns NaN without a version. */
function releaseOf(text = ''): number {
  const [major = '', minor = 0] = text.split('.');
  return parseInt(major, 10) + Number(minor) / 1_000;
}

/**
 * Returns the libraries of which a process has an old release, from before the behaviour change listed in `changes`. A
 * release is old if it is pinned, or if Python is too old for a newer one.
 */
export const oldLibraries = (process: Process): readonly string[] =>
  changes
    .filter(
      ({ library, python }) =>
        releaseOf(process.env.get('PYTHON_VERSION')) < python || process.hasTool(oldMark + library),
    )
    .map(({ library }) => library);

/** Libraries whose dependencies are known, each with the dependencies that programs may import or start. */
const brings = new Map<string, readonly string[]>([
  ...`axios blinker body-parser click cors django dotenv express flask gunicorn ioredis itsdangerous jinja2
    markupsafe mongodb morgan mysql mysql2 nodemon pg pip prom-client prometheus-client psycopg2 pymongo pymysql redis
    requests setuptools uuid uvicorn werkzeug wheel`
    .split(/\s+/)
    .map((name) => [name, []] as const),
  ...Object.entries({
    'flask-cors': ['flask'],
    'psycopg2-binary': ['psycopg2'],
    'python-dotenv': ['dotenv'],
    // Only some FastAPI releases depend on dotenv and uvicorn.
    fastapi: ['dotenv', 'uvicorn'],
    mongoose: ['mongodb'],
  }),
]);

/**
 * Matches libraries that can be reported as missing: no language image includes them, and no other library in `brings`
 * needs them.
 */
export const reportableLibraries =
  /^(?:axios|cors|django|dotenv|express|fastapi|flask|gunicorn|ioredis|mongodb|mongoose|mysql2|pg|psycopg2|pymongo|pymysql|redis|requests|uvicorn)$/;

interface Manifest {
  readonly dependencies?: object;
  readonly devDependencies?: object;
  readonly scripts?: object;
  readonly workspaces?: unknown;
}

/**
 * Parses a folder's package.json, or returns undefined if it isn't valid JSON. Parses `otherwise` if the file is
 * missing.
 */
export function manifestIn({ fs }: Process, folder: string, otherwise = ''): Manifest | undefined {
  try {
    return Object(JSON.parse(fs.read(normalizePath('package.json', folder)) ?? otherwise)) as Manifest;
  } catch {
    return undefined;
  }
}

function ofNpm(process: Process, words: readonly string[]): readonly string[] | undefined {
  const manifest = manifestIn(process, process.cwd, '{}');
  const runsScript = Object.keys(manifest?.scripts ?? {}).some((name) => /install$|^prepare$/.test(name));
  if (!manifest || runsScript || manifest.workspaces) return undefined;
  const named = words.filter((word) => !word.startsWith('-')).map((word) => word.replace(/(?<=.)@.*/, ''));
  return [...named, ...Object.keys({ ...manifest.dependencies, ...manifest.devDependencies })];
}

/** Returns the requirements of `pip install`, including their versions. */
function wantedOfPip({ cwd, fs }: Process, words: readonly string[]): readonly string[] {
  const isList = (word = '') => /^(?:-r|--requirement)$/.test(word);
  return words.flatMap((word, at) => {
    if (isList(words[at - 1])) return (fs.read(normalizePath(word, cwd)) ?? word).split(/[\r\n]/);
    return isList(word) || /^(?:-[qU]|--[a-z-]+)$/.test(word) ? [] : [word];
  });
}

/**
 * Returns a marker for each library that `pip install` pins to a release from before its behaviour change (see
 * `changes`).
 */
export function oldReleaseMarkers(process: Process): readonly string[] {
  const lines = /\bpip3? install\b/.test(process.argv.join(' ')) ? wantedOfPip(process, process.argv) : [];
  const pins = lines.map((line) => /^([\w-]+)(?:\[.*\])? *== *(\d+\.\d+)/.exec(line.toLowerCase()));
  return changes.flatMap(({ library, pinned, release }) => {
    const version = pinned.map((name) => pins.find((pin) => pin?.[1] === name)?.[2]).find(Boolean);
    return releaseOf(version) < release ? [oldMark + library] : [];
  });
}

function ofPip(process: Process, words: readonly string[]): readonly string[] | undefined {
  const names = wantedOfPip(process, words)
    .map((line) => line.replace(/[#<=>~!;].*/, '').trim())
    .filter(Boolean);
  // Gives up unless all arguments are plain package names: a folder, a URL or an unknown option may install any file.
  if (!names.every((name) => /^[a-z][\w.[\],-]*$/i.test(name))) return undefined;
  return names.map((name) => name.toLowerCase().replaceAll('_', '-'));
}

/**
 * Returns the prefixed names of the libraries that a command installs, or undefined if the command may do more than
 * that.
 */
export function installedLibraryMarkers(process: Process): readonly string[] | undefined {
  const [program = '', verb = 'install', ...words] = process.argv;
  const line = `${toolName(program)} ${verb}`;
  const isOfNpm = /^(?:npm (?:ci|i|install)|(?:pnpm|yarn) (?:add|install))$/.test(line);
  const names = isOfNpm ? ofNpm(process, words) : /^pip3? install$/.test(line) ? ofPip(process, words) : undefined;
  return names?.map((name) => mark + name);
}

/**
 * Returns true if a library is certainly missing from a built image and from the `extra` packages that its container
 * installed.
 */
export function lacksLibrary(name: string, definition: ImageDefinition, extra: Iterable<string> = []): boolean {
  if (!definition.complete || !reportableLibraries.test(name)) return false;
  return [...imageContents(definition).tools, ...extra].every((tool) => {
    // System packages such as `python3-flask` provide libraries, too.
    if (!tool.startsWith(mark))
      return tool !== name && tool !== unknownFilesMarker && !/^(?:node|py(?:thon)?\d?)-/.test(tool);
    const library = tool.slice(mark.length);
    return library !== name && brings.get(library)?.includes(name) === false;
  });
}

/**
 * The prefix of a marker that names the folder where a build installed npm packages, or a globally installed package.
 */
export const installPlacePrefix = '?at-';

/** Leaves the files and markers that show later programs that npm or Composer has installed packages. */
export function leavePackages(process: Process, isBuild: boolean): void {
  const { argv, cwd, fs } = process;
  const line = [toolName(argv[0] ?? ''), ...argv.slice(1)].join(' ');
  const isOfNpm = /^(?:yarn(?: -\S+)*$|(?:bun|npm|pnpm|yarn) (?:.* )?(?:add|ci|i|install)\b)/.test(line);
  const isGlobal = argv.some((word) => /^(?:-g|(?:--|--location=)?global)$/.test(word));
  const places = isGlobal ? argv.map((word) => word.replace(/(?<=.)@.*/, '')) : [npmProjectFolder(process)];
  if (isOfNpm && isBuild) process.addTools(places.map((place) => installPlacePrefix + place));
  try {
    if (/\bcomposer(?:\.phar)? (?:.* )?(?:create-project|dump-?autoload|i|install|require|update)\b/.test(line)) {
      const path = normalizePath(`${optionValue(argv, '--working-dir', '-d') ?? '.'}/vendor/autoload.php`, cwd);
      if (!fs.exists(path)) fs.write(path, '');
    }
    if (isBuild || isGlobal) return;
    if (isOfNpm) leaveModules(process);
    if (/^npm (?:init (?:-y|--yes)$|(?:ci|i|install)\b)/.test(line) && npmProjectFolder(process) === cwd)
      changeProject(process);
  } catch {
    // Ignores write errors: in the real image, the folder may belong to this user.
  }
}

/**
 * Returns true if a system package or pip installed Supervisor. Images that ship with it don't count, as the simulation
 * can't see their configuration.
 */
export function hasSupervisor({ servers, tools = [] }: ImageDefinition, extra?: ReadonlySet<string>): boolean {
  return ['supervisorctl', `${mark}supervisor`].some((name) => extra?.has(name) || (servers && tools.includes(name)));
}
