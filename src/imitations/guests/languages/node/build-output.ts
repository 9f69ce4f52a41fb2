import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import type { Process } from '../../../../simulation/unix/process';
import { toolName } from '../../../../simulation/unix/table';
import { expandNpmScripts } from './front-end';
import { compileTypeScript } from './tsc';

/** The stand-in for a NestJS main file. It requires an unsimulated package, so it is assumed to be a server. */
const nestMain = "// The simulation doesn't compile this program.\nrequire('@nestjs/core').NestFactory.create();\n";

/** Matches a `tsc` command that writes files. */
const compiles =
  /(?:^|[;&] *|\b(?:exec|npx|pnpm|yarn) |\/)tsc(?![\w-])(?![^;&\n]* (?:--noEmit|--version|-v)\b)([^;&|\n]*)/m;

/**
 * Matches commands that copy or move files. Of a build script, the simulation runs only `tsc`, so the output would lack
 * the files that these commands add.
 */
const movesFiles = /\b(?:cd|copy\w*|cp(?:Sync|x|y)?|mv|ncp|rsync)\b/;

/** Writes the output of `tsc`, and stand-ins for the runtime that `jlink` builds and the main file of `nest build`. */
export function buildOutput(process: Process): void {
  const { argv, cwd, fs } = process;
  const leave = (name: string, text: string, mode: number): void => {
    const path = normalizePath(name, cwd);
    if (fs.exists(path)) return;
    fs.write(path, text);
    fs.change(path, { mode });
  };
  const runtime = toolName(argv[0] ?? '') === 'jlink' ? optionValue(argv, '--output') : undefined;
  const version = process.env.get('JAVA_VERSION');
  if (runtime) leave(`${runtime}/bin/java`, '\x7fELF', 0o755);
  if (runtime && version) leave(`${runtime}/release`, `JAVA_VERSION="${version}"\n`, 0o644);
  const commands = expandNpmScripts(process);
  const isNest = /\bnest build\b/.test(commands);
  const call = compiles.exec(commands);
  if (!isNest && !call) return;
  const after = /"post(?:build|compile)":.*/.exec(fs.read(normalizePath('package.json', cwd)) ?? '') ?? '';
  if (!isNest && !movesFiles.test(`${commands} ${after}`)) compileTypeScript(process, call![1]!.trim().split(/\s+/));
  const settings = fs.read(normalizePath('tsconfig.json', cwd)) ?? '';
  if (!isNest && /"noEmit":\s*true/.test(settings)) return;
  const folder = /^[^/\n]*"outDir":\s*"([^"]+)/m.exec(settings)?.[1];
  if (isNest) leave(`${folder ?? 'dist'}/main.js`, nestMain, 0o644);
  else if (folder && !fs.exists(normalizePath(folder, cwd))) fs.makeFolder(normalizePath(folder, cwd));
}
