// Starts the user's own programs. The current folder may hold a stranger's files, so it must not supply one.
import fs from 'node:fs';
import path from 'node:path';
import { attempt } from '../../api/errors';
import { isExecutable } from '../../simulation/engine/listeners/shipped-files';

const isWindows = process.platform === 'win32';
const outerQuotes = /^"|"$/g;

/** Windows ignores the case of a variable's name, and usually writes `Path`. */
const findPathKey = (env: NodeJS.ProcessEnv): string =>
  Object.keys(env).find((name) => (isWindows ? name.toUpperCase() : name) === 'PATH') ?? 'PATH';

/** An empty or relative entry of the PATH depends on the current folder, so it is left out. */
const listProgramFolders = (env: NodeJS.ProcessEnv): string[] =>
  (env[findPathKey(env)] ?? '')
    .split(path.delimiter)
    .map((folder) => folder.replace(outerQuotes, ''))
    .filter((folder) => path.isAbsolute(folder));

/**
 * Returns the options that start a program in Node's own folder. Windows looks for a program in the current folder
 * first, and version managers read their settings there. The executable may itself lie among a stranger's files, so it
 * takes the root folder.
 */
export function isolatedOptions(env: NodeJS.ProcessEnv = process.env) {
  const folders = listProgramFolders(env).join(path.delimiter);
  return {
    cwd: isExecutable ? path.parse(process.execPath).root : path.dirname(process.execPath),
    env: { ...env, [findPathKey(env)]: folders || undefined },
    windowsHide: true,
  };
}

/** Finds a program that has to run in the current folder. A name with a folder stands for itself. */
export function findProgram(name: string, env: NodeJS.ProcessEnv): string | undefined {
  if (path.basename(name) !== name) return name;

  const file = isWindows && path.extname(name) !== '.exe' ? `${name}.exe` : name;
  return listProgramFolders(env)
    .map((folder) => path.join(folder, file))
    .find(isProgram);
}

function isProgram(file: string): boolean {
  const stats = attempt(() => fs.statSync(file));
  return stats?.isFile() === true && (isWindows || (stats.mode & 0o111) !== 0);
}
