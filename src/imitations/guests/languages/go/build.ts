import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import { marks, packed, unpacked } from '../../../../simulation/unix/built-program';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { Process } from '../../../../simulation/unix/process';

/** The sources of a program, by the paths of its packages. */
export interface GoProgram {
  readonly main: string;
  readonly packages: Readonly<Record<string, readonly string[]>>;
  /** Texts that the linker gives variables, by their packages and names. */
  readonly values?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Beginning of each program that was built here, before its sources. */
const mark = marks.go;
/** A program with more folders is too large to run here. */
const most = 200;

const isSource = (name: string): boolean => name.endsWith('.go') && !name.endsWith('_test.go');

/** The folder of `go.mod` at or above a folder, and the name of its module. */
function moduleOf(process: Process, folder: string): readonly [root: string, name: string] | undefined {
  const name = /^module\s+(\S+)/m.exec(process.fs.read(normalizePath('go.mod', folder)) ?? '')?.[1];
  if (name !== undefined) return [folder, name];
  return folder === '/' ? undefined : moduleOf(process, normalizePath('..', folder));
}

/** The texts of a package's files and, for a module, of all packages below its folder. */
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

/** The variables that `-ldflags "-X main.version=1.0"` sets. */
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

/** Writes the program that `go build` or `go install` makes, with its sources in it. False where there is none. */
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
  fs.write(path, packed(mark, { ...program, values: linkedValues(words) }));
  fs.change(path, { mode: 0o755 });
  return true;
}

/** The program that a command line starts: one that was built here, `go run`, or `go-wrapper run` of `golang:onbuild`. */
export function goProgramOf(
  process: Process,
  [name = '', ...words]: readonly string[],
  cwd: string,
): GoProgram | undefined {
  if (name === 'go' && words[0] === 'run')
    return sourcesOf(process, normalizePath(words.slice(1).find((word) => !word.startsWith('-')) ?? '.', cwd));
  // That script runs the program that it has built from the folder.
  if (name === 'go-wrapper' && words[0] === 'run') return sourcesOf(process, cwd);
  const places = name.includes('/') ? [cwd] : (process.env.get('PATH') ?? '').split(':');
  const found = places.map((folder) => process.fs.read(normalizePath(name, folder))).find((text) => text !== undefined);
  return unpacked(mark, found);
}

/** The words that a program gets, with its name first. `go run` keeps its own flags and the sources. */
export function ownWords(argv: readonly string[]): readonly string[] {
  if (argv[0] === 'go-wrapper') return ['app', ...argv.slice(2)];
  if (argv[0] !== 'go') return argv;
  const first = argv.findIndex((word, at) => at > 1 && !word.startsWith('-'));
  const end = argv.findIndex((word, at) => at > first && !word.endsWith('.go'));
  return ['main', ...(end < 0 ? [] : argv.slice(end))];
}
