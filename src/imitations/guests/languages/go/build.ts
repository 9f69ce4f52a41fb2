import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import { binaryPrefixes, packSources, unpackSources } from '../../../../simulation/unix/built-program';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { Process } from '../../../../simulation/unix/process';

/** The source files of a Go program, by package path. */
export interface GoProgram {
  readonly main: string;
  readonly packages: Readonly<Record<string, readonly string[]>>;
  /** The strings that the linker assigns to variables, by package and variable name. */
  readonly values?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** The prefix of every Go binary that the simulation builds. The program's sources follow it. */
const mark = binaryPrefixes.go;
/** The maximum number of folders in a Go module. A larger program isn't run. */
const most = 200;

const isSource = (name: string): boolean => name.endsWith('.go') && !name.endsWith('_test.go');

/** Finds `go.mod` in a folder or its parents, and returns its folder and the module's name. */
function moduleOf(process: Process, folder: string): readonly [root: string, name: string] | undefined {
  const name = /^module\s+(\S+)/m.exec(process.fs.read(normalizePath('go.mod', folder)) ?? '')?.[1];
  if (name !== undefined) return [folder, name];
  return folder === '/' ? undefined : moduleOf(process, normalizePath('..', folder));
}

/** Reads the sources of a main package and, if it belongs to a module, of all packages in that module. */
function sourcesOf(process: Process, place: string): GoProgram | undefined {
  const { fs } = process;
  const textsIn = (folder: string) =>
    fs
      .list(folder)
      .filter(isSource)
      .map((name) => fs.read(normalizePath(name, folder)) ?? '');
  const isFile = isSource(place);
  const folder = isFile ? normalizePath('..', place) : place;
  const texts = isFile ? [fs.read(place) ?? ''] : textsIn(folder);
  if (!texts.some((text) => /^package main\b/m.test(text))) return undefined;
  const packages: Record<string, readonly string[]> = { main: texts };
  const [root, name] = moduleOf(process, folder) ?? [];
  const folders = root === undefined ? [] : [root];
  for (const one of folders) {
    if (folders.length > most) return undefined;
    if (one !== folder) packages[one.replace(root!, name!)] = textsIn(one);
    for (const inner of fs.list(one))
      if (!/^(?:\.|vendor$|node_modules$)/.test(inner) && fs.isFolder(normalizePath(inner, one)))
        folders.push(normalizePath(inner, one));
  }
  return { main: 'main', packages };
}

/** Returns the variables that `-ldflags "-X main.version=1.0"` sets. */
function linkedValues(words: readonly string[]): NonNullable<GoProgram['values']> {
  const at = words.findLastIndex((word) => /^--?ldflags\b/.test(word));
  const flags = at < 0 ? '' : (/=(.*)/s.exec(words[at]!)?.[1] ?? words[at + 1] ?? '');
  const values = new Map<string, Record<string, string>>();
  for (const [, ...forms] of flags.matchAll(/-X[= ]\s*(?:'([^']*)'|"([^"]*)"|(\S+))/g)) {
    const [, path, name, text] = /^([^=]+)\.(\w+)=(.*)/s.exec(forms.join('')) ?? [];
    if (path !== undefined) values.set(path, { ...values.get(path), [name!]: text! });
  }
  return Object.fromEntries(values);
}

/**
 * Writes the binary of `go build` or `go install`, which contains the sources. Returns false if there is nothing to
 * build.
 */
export function buildGo(process: Process): boolean {
  noteUnchecked(process.sim, 'compiler', 'go');
  const { argv, cwd, env, fs } = process;
  const [, command, ...words] = argv;
  if (command !== 'build' && command !== 'install') return false;
  const at = words.indexOf('-o');
  const out = at < 0 ? undefined : words[at + 1];
  const given = words.findLast((word, index) => /^\.|\.go$/.test(word) && (at < 0 || index !== at + 1)) ?? '.';
  const place = normalizePath(given.replace(/\/\.{3}$/, ''), cwd);
  const program = sourcesOf(process, place);
  if (!program) return false;
  const [root, name] = moduleOf(process, place) ?? [];
  const own = (place === root ? name! : place).replace(/^.*\//, '').replace(/\.go$/, '');
  const folder = command === 'install' ? (env.get('GOBIN') ?? `${env.get('GOPATH') ?? '/go'}/bin`) : cwd;
  const target = normalizePath(out ?? own, folder);
  const path = fs.isFolder(target) ? normalizePath(own, target) : target;
  fs.write(path, packSources(mark, { ...program, values: linkedValues(words) }));
  fs.change(path, { mode: 0o755 });
  return true;
}

/**
 * Returns the Go program that a command line starts: a binary from a simulated build, `go run`, or `go-wrapper run` in
 * `golang:onbuild`.
 */
export function goProgramOf(
  process: Process,
  [name = '', ...words]: readonly string[],
  cwd: string,
): GoProgram | undefined {
  if (name === 'go' && words[0] === 'run')
    return sourcesOf(process, normalizePath(words.slice(1).find((word) => !word.startsWith('-')) ?? '.', cwd));
  // `go-wrapper` runs the program that it built from the working directory.
  if (name === 'go-wrapper' && words[0] === 'run') return sourcesOf(process, cwd);
  const places = name.includes('/') ? [cwd] : (process.env.get('PATH') ?? '').split(':');
  const found = places.map((folder) => process.fs.read(normalizePath(name, folder))).find((text) => text !== undefined);
  return unpackSources(mark, found);
}

/**
 * Returns the arguments that a Go program receives, starting with its name. Omits the flags and source files of `go
 * run`.
 */
export function goProgramArgv(argv: readonly string[]): readonly string[] {
  if (argv[0] === 'go-wrapper') return ['app', ...argv.slice(2)];
  if (argv[0] !== 'go') return argv;
  const first = argv.findIndex((word, at) => at > 1 && !word.startsWith('-'));
  const end = argv.findIndex((word, at) => at > first && !word.endsWith('.go'));
  return ['main', ...(end < 0 ? [] : argv.slice(end))];
}
