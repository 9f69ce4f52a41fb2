import { isAtOrBelow } from '../../../../formats/paths';
import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import type { Process } from '../../../../simulation/unix/process';
import { withoutTypes } from './typescript';

type Files = Process['fs'];

/** The settings of a TypeScript project, with absolute paths. */
type Project = Partial<Record<'outDir' | 'rootDir', string> & Record<'files' | 'include' | 'exclude', string[]>>;

/** The maximum number of source files. A larger project isn't compiled. */
const most = 500;

/**
 * Reads a tsconfig.json and the local files that it extends. Throws if one is invalid or doesn't emit separate
 * JavaScript modules.
 */
function projectOf(fs: Files, file: string): Project {
  const text = (fs.read(file) ?? fs.read(`${file}.json`) ?? '')
    .replace(/("(?:\\.|[^"\\])*")|\/\/.*|\/\*[\s\S]*?\*\//g, '$1')
    .replace(/,(?=\s*[\]}])/g, '');
  const { extends: bases = [], compilerOptions: options = {}, ...lists } = JSON.parse(text.trim());
  if (options.noEmit || options.emitDeclarationOnly || options.outFile) throw new Error('it writes no modules');
  const placed = (path: string) => normalizePath(path, normalizePath('..', file));
  const project: Project = {};
  for (const base of [bases].flat()) if (base.startsWith('.')) Object.assign(project, projectOf(fs, placed(base)));
  for (const key of ['outDir', 'rootDir'] as const) if (options[key]) project[key] = placed(options[key]);
  for (const key of ['files', 'include', 'exclude'] as const) if (lists[key]) project[key] = lists[key].map(placed);
  return project;
}

/** Returns true if one of the glob patterns matches a file or one of its parent folders. */
const isNamed = (path: string, patterns: readonly string[]): boolean =>
  patterns.some((pattern) => {
    const marks: Record<string, string> = { '/**': '(?:/.*)?', '*': '[^/]*', '?': '[^/]' };
    const form = pattern.replace(/\/$/, '').replace(/\/\*\*|[^\w/-]/g, (mark) => marks[mark] ?? `\\${mark}`);
    return new RegExp(`^${form}(?:/|$)`).test(path);
  });

const sourcesIn = (fs: Files, folder: string): readonly string[] =>
  fs.list(folder).flatMap((name) => {
    const path = normalizePath(name, folder);
    if (/^(?:\.|node_modules$)/.test(name) || /^\/(?:dev|proc|sys)$/.test(path)) return [];
    return fs.isFolder(path) ? sourcesIn(fs, path) : /(?<!\.d)\.ts$/.test(name) ? [path] : [];
  });

/** Returns the contents of the files that `tsc` writes, by path. Throws if any of them can't be produced. */
function outputOf({ cwd, fs }: Process, words: readonly string[]): ReadonlyMap<string, string> {
  const given = normalizePath(optionValue(words, '--project', '-p', '--build', '-b') ?? '.', cwd);
  const settings = /\.json$/.test(given) ? given : normalizePath('tsconfig.json', given);
  const folder = normalizePath('..', settings);
  const named = words.filter((word) => word.endsWith('.ts')).map((word) => normalizePath(word, cwd));
  const project = named.length > 0 ? { files: named } : projectOf(fs, settings);
  for (const key of ['outDir', 'rootDir'] as const) {
    const value = optionValue(words, `--${key}`);
    if (value) project[key] = normalizePath(value, cwd);
  }
  const { outDir, files, include = files ? [] : [folder], exclude = outDir ? [outDir] : [] } = project;
  const included = sourcesIn(fs, folder).filter((path) => isNamed(path, include) && !isNamed(path, exclude));
  const sources = new Set([...(files ?? []), ...included]);
  const texts = new Map<string, string>();
  for (const path of sources) {
    if (path.endsWith('.d.ts')) continue;
    const source = fs.read(path) ?? '';
    const text = path.endsWith('.ts') ? withoutTypes(source) : source;
    if (text === undefined || sources.size > most) throw new Error(`${path} isn't translated`);
    texts.set(path, text);
    for (const [, name = ''] of source.matchAll(/^(?:import|(?:import|export|\}).*\bfrom) *['"](\.[^'"]*)/gm)) {
      const stem = normalizePath(name.replace(/\.js$/, ''), normalizePath('..', path));
      const forms = ['.ts', '.d.ts', '/index.ts', '/index.d.ts', '.js', '/index.js', ''].map((end) => stem + end);
      const imported = forms.find((one) => fs.exists(one) && !fs.isFolder(one));
      // Gives up on the compilation, because an unsimulated code generator may create the missing file.
      if (imported === undefined) throw new Error(`${name} is missing`);
      sources.add(imported);
    }
  }
  const paths = [...texts.keys()].filter((path) => !path.endsWith('.js'));
  let root = project.rootDir ?? normalizePath('..', paths[0] ?? '/');
  while (root !== '/' && !project.rootDir && !paths.every((path) => isAtOrBelow(path, root)))
    root = normalizePath('..', root);
  const target = (path: string) =>
    normalizePath(`./${path.slice(root.length).replace(/\.ts$/, '.js')}`, outDir ?? root);
  return new Map([...texts].filter(([path]) => isAtOrBelow(path, root)).map(([path, text]) => [target(path), text]));
}

/**
 * Writes all of `tsc`'s JavaScript output for these arguments, or none of it: a partial program would fail where the
 * real one works.
 */
export function compileTypeScript(process: Process, words: readonly string[]): void {
  noteUnchecked(process.sim, 'compiler', 'tsc');
  try {
    for (const [path, text] of outputOf(process, words)) {
      process.fs.makeFolder(normalizePath('..', path));
      process.fs.write(path, text);
    }
  } catch {
    // Writes no output. A placeholder server then answers in place of the program.
  }
}
