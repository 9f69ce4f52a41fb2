import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import type { Process } from '../../../../simulation/unix/process';
import { toolName } from '../../../../simulation/unix/table';

/**
 * The paths of a front-end build tool: its index page, the folder of static files that it copies, and its output
 * folder.
 */
interface Layout {
  /** The source of the index page. Undefined for a tool that generates this page. */
  readonly page?: string;
  readonly copied: string;
  readonly target: string;
}

function jsonIn({ fs, cwd }: Process, name: string) {
  try {
    return Object(JSON.parse(fs.read(normalizePath(name, cwd)) ?? ''));
  } catch {
    return {};
  }
}

function angularTarget(process: Process): string {
  const [[name = '', project = {}] = []] = Object.entries(Object(jsonIn(process, 'angular.json').projects));
  const { builder, options } = Object(Object(project).architect?.build);
  const place = options?.outputPath ?? `dist/${name}`;
  const { base = place, browser = 'browser' } = Object(place);
  return /:application$/.test(builder) ? `${base}/${browser}` : String(base);
}

/** Returns the contents of a tool's config file, without comment lines. */
const settingsOf = ({ fs, cwd }: Process, tool: string): string =>
  ['js', 'ts', 'mjs', 'mts', 'cjs']
    .map((end) => fs.read(normalizePath(`${tool}.config.${end}`, cwd)))
    .join('\n')
    .replace(/^\s*\/\/.*/gm, '');

function hugoLayout(words: readonly string[], { fs, cwd }: Process): Layout {
  // Hugo's images use `/src` as their working directory.
  const source = optionValue(words, '--source', '-s') ?? (cwd === '/' && fs.isFolder('/src') ? '/src' : '.');
  const folder = normalizePath(source, cwd);
  const settings = ['hugo', 'config'].flatMap((name) =>
    ['toml', 'yaml'].map((end) => fs.read(`${folder}/${name}.${end}`)),
  );
  const named = /^publishDir\s*[=:]\s*['"]?([^'"\s]+)/im.exec(settings.join('\n'))?.[1];
  const target = optionValue(words, '--destination', '-d') ?? named ?? 'public';
  return { copied: normalizePath('static', folder), target: normalizePath(target, folder) };
}

/** Returns the layout of a Next.js, Astro or Hugo build, if it produces a static site. */
function generatedLayout(command: string, process: Process): Layout | undefined {
  const hugo = /(?:^|&& |\n)(?:\S*\/)?hugo(?: build)?( -[^&\n]*)? *(?:$|&|\n)/.exec(command);
  if (hugo) return hugoLayout(hugo[1]?.split(' ') ?? [], process);
  const tool = /\b(astro|next) build\b/.exec(command)?.[1];
  if (!tool) return undefined;
  const settings = settingsOf(process, tool);
  const named = /\b(?:dist|out)Dir:\s*['"]([^'"]+)/.exec(settings)?.[1];
  if (tool === 'astro') return /\badapter\b/.test(settings) ? undefined : { copied: 'public', target: named ?? 'dist' };
  if (/\bnext export\b/.test(command)) return { copied: 'public', target: 'out' };
  return /\boutput:\s*['"]export/.test(settings) ? { copied: 'public', target: named ?? 'out' } : undefined;
}

function layoutOf(command: string, process: Process): Layout | undefined {
  if (/\bng build\b/.test(command)) return { page: 'src/index.html', copied: 'public', target: angularTarget(process) };
  const page = 'public/index.html';
  if (/\b(?:react-scripts|craco) build\b/.test(command)) return { page, copied: 'public', target: 'build' };
  if (/\bvue-cli-service build\b/.test(command)) return { page, copied: 'public', target: 'dist' };
  if (!/\bvite build\b/.test(command)) return generatedLayout(command, process);
  return {
    page: 'index.html',
    copied: 'public',
    target: /\boutDir:\s*['"]([^'"]+)/.exec(settingsOf(process, 'vite'))?.[1] ?? 'dist',
  };
}

/**
 * Returns the command line, or for `npm run NAME` and `yarn NAME` the project's script, followed by one line for each
 * script that it calls.
 */
export function expandNpmScripts(process: Process): string {
  const [name = '', ...words] = process.argv;
  if (!/^(?:bun|npm|pnpm|yarn)$/.test(toolName(name))) return process.argv.join(' ');
  const script = words.find((word) => word !== 'run' && !word.startsWith('-')) ?? '';
  const scripts = Object(jsonIn(process, 'package.json').scripts);
  if (!Object.hasOwn(scripts, script)) return process.argv.join(' ');
  const called = new Set([script]);
  for (const one of called) {
    const calls = String(scripts[one]).match(/\b(?:bun|npm|pnpm|yarn|run-[ps]|concurrently)\b[^&;|]*/g) ?? [];
    for (const word of calls.join(' ').split(/[\s"']+(?:npm:)?/)) {
      const fits = (other: string) =>
        other === word || (/.\*$/.test(word) && other.startsWith(word.replace(/\*+$/, '')));
      for (const other of Object.keys(scripts).filter(fits)) called.add(other);
    }
  }
  return [...called].map((one) => scripts[one]).join('\n');
}

const generatedPage = "<!DOCTYPE html>\n<p>The simulation doesn't generate the pages of this site.</p>\n";

/** Creates the output folder of a front-end build: the index page and the static files, but no scripts. */
export function buildPages(process: Process): boolean {
  const { cwd, fs } = process;
  const layout = layoutOf(expandNpmScripts(process), process);
  if (!layout) return false;
  const target = normalizePath(layout.target, cwd);
  const page = layout.page === undefined ? generatedPage : fs.read(normalizePath(layout.page, cwd));
  if (page === undefined) return false;
  const copy = (from: string, to: string): void => {
    fs.makeFolder(to);
    for (const name of fs.list(from)) {
      if (`${from}/${name}` === target) continue;
      if (fs.isFolder(`${from}/${name}`)) copy(`${from}/${name}`, `${to}/${name}`);
      else fs.write(`${to}/${name}`, fs.read(`${from}/${name}`) ?? '');
    }
  };
  copy(normalizePath(layout.copied, cwd), target);
  // Keeps an index page that the real tool generated.
  if (layout.page === undefined && fs.exists(`${target}/index.html`)) return true;
  fs.write(`${target}/index.html`, page.replaceAll('%PUBLIC_URL%', '').replaceAll('<%= BASE_URL %>', '/'));
  return true;
}
