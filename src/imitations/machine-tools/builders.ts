import type { Process, Program } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { asksVersion, versionProgram } from '../../simulation/unix/programs/versions';
import { call, derive, finish } from '../../simulation/unix/run-command';
import { findProgram, toolName } from '../../simulation/unix/table';
import { buildGo } from '../guests/languages/go/build';
import { buildJava } from '../guests/languages/java/build';
import { buildPages } from '../guests/languages/node/front-end';
import { changeProject, readManifest } from '../guests/languages/node/npm';

/**
 * Prints a build tool's version, and refuses any other command. The tools in this file only create the files that a
 * Dockerfile copies into an image.
 */
const refused: Program = (process) => {
  const { argv, stderr } = process;
  const version = versionProgram(argv);
  if (version) return version(process);
  stderr(`${argv.slice(0, 3).join(' ')}: this isn't simulated here. It works in a Dockerfile's RUN\n`);
  return 1;
};

/** Wraps a build tool that writes only placeholder files. These never replace the user's real files. */
export const withStandIns =
  (program: Program): Program =>
  (process) => {
    const { fs, stderr } = process;
    let isTold = false;
    const write: typeof fs.write = (path, content) => {
      if (fs.spare?.(path) && !isTold) {
        stderr(`# ${path} stays as it is: only the simulated machine has what this command makes\n`);
        isTold = true;
      }
      fs.write(path, content);
    };
    return program(derive(process, { fs: { ...fs, write } }));
  };

/**
 * Returns true if the machine has every program that a package script and its nested scripts need. A script that
 * stopped halfway might already have removed files.
 */
function canRun(
  process: Process,
  scripts: ReadonlyMap<string, string>,
  name: string,
  seen = new Set<string>(),
): boolean {
  if (seen.has(name)) return true;
  seen.add(name);
  const lines = scripts
    .get(name)
    ?.replace(/'[^']*'|"[^"]*"|>&/g, '')
    .split(/[;&|]+/);
  const isKnown = (line: string): boolean => {
    const [, program = '', next = ''] = /^\s*(?:\w+=\S*\s+)*(\S*)\s*(?:run\s+)?(\S*)/.exec(line)!;
    if (/^(?:npm|pnpm|yarn)$/.test(program)) return canRun(process, scripts, next, seen);
    return /^(?:cd|exit|export|)$/.test(program) || typeof findProgram(process, program) !== 'string';
  };
  return lines?.every(isKnown) ?? false;
}

/**
 * Makes `npm run NAME` and `yarn NAME` run a project's script if the machine has its programs. `other` handles all
 * other cases.
 */
export const withScripts = (other: Program): Program =>
  function* (process) {
    const [tool, ...words] = process.argv;
    const [name = '', ...rest] = /^run(?:-script)?$/.test(words[0] ?? '') ? words.slice(1) : words;
    const manifest = readManifest(process);
    const scripts = new Map(Object.entries(Object(manifest.scripts)).map(([key, text]) => [key, String(text)]));
    const steps = [`pre${name}`, name, `post${name}`].filter((step) => scripts.has(step));
    const isCalled =
      words[0] !== name || /^(?:re)?start$|^stop$|^test$/.test(name) || (tool !== 'npm' && name !== 'install');
    if (!isCalled || !scripts.has(name) || !steps.every((step) => canRun(process, scripts, step)))
      return yield* finish(other, process);
    for (const step of steps) {
      const more = step === name ? rest.filter((word, at) => at > 0 || word !== '--') : [];
      const line = [scripts.get(step), ...more].join(' ');
      const title = manifest.name && manifest.version ? `${manifest.name}@${manifest.version} ` : '';
      process.stdout(tool === 'yarn' ? `$ ${line}\n` : `\n> ${title}${step}\n> ${line}\n\n`);
      const argv = ['sh', '-c', `${scripts.get(step)}${more.length > 0 ? ' "$@"' : ''}`, 'sh', ...more];
      const status = yield* call(derive(process, { argv }));
      if (status !== 0) return status;
    }
    return 0;
  };

/** Imitates `npm init -y`, `npm install express`, `yarn add express`, and `npm run build` for web pages. */
export const npm: Program = (process) => (changeProject(process) || buildPages(process) ? 0 : refused(process));

/** Imitates `go mod init`, `go get` and `go build`. */
export const go: Program = (process) => {
  const { argv, cwd, fs, stderr } = process;
  const [, verb = '', what, name] = argv;
  const path = normalizePath('go.mod', cwd);
  if (verb === 'mod' && what === 'init') {
    if (fs.exists(path)) {
      stderr(`go: ${path} already exists\n`);
      return 1;
    }
    const module = name ?? cwd.replace(/^.*\//, '');
    fs.write(path, `module ${module}\n\ngo 1.24\n`);
    stderr(`go: creating new go.mod: module ${module}\n`);
    return 0;
  }
  if (verb === 'build') return buildGo(process) ? 0 : refused(process);
  if (verb !== 'get' && !(verb === 'mod' && /^(?:tidy|download)$/.test(what ?? ''))) return refused(process);
  // Creates `go.sum`, because Dockerfiles copy it along with `go.mod`.
  if (!fs.exists(normalizePath('go.sum', cwd))) fs.write(normalizePath('go.sum', cwd), '');
  return 0;
};

/** Imitates `mvn package`, `gradle build` and `javac`. */
export const javaBuilder: Program = (process) => {
  if (asksVersion(process.argv) || !buildJava(process)) return refused(process);
  const name = toolName(process.argv[0]!);
  if (name.startsWith('mvn')) process.stdout('[INFO] BUILD SUCCESS\n');
  if (name.startsWith('gradle')) process.stdout('\nBUILD SUCCESSFUL\n');
  return 0;
};

/** Accepts `pip install` and does nothing, because Python apps run only in containers. */
export const pip: Program = (process) => (process.argv[1] === 'install' ? 0 : refused(process));

/** Imitates `python3 -m venv DIR`: creates the folder with an `activate` script that can be sourced. */
export function makeVenv({ argv, cwd, fs }: Process): number {
  const folder = normalizePath(argv.at(-1)!, cwd);
  fs.makeFolder(normalizePath('bin', folder));
  fs.write(
    normalizePath('bin/activate', folder),
    `export VIRTUAL_ENV='${folder}'\ndeactivate() { unset VIRTUAL_ENV; unset -f deactivate; }\n`,
  );
  return 0;
}
