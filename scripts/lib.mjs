// Helpers that several scripts share.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

export const root = path.resolve(import.meta.dirname, '..');

/**
 * Returns the path of an npm package's program, to run with Node. Windows can start npm's `.cmd` wrappers only in a
 * shell.
 */
export function bin(packageName, name = packageName) {
  const folder = path.join(root, 'node_modules', packageName);
  return path.join(folder, JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8')).bin[name]);
}

/** Runs npm, bypassing its `.cmd` wrapper on Windows. */
export function npm(args, options) {
  const beside = path.join(process.execPath, '../node_modules/npm/bin/npm-cli.js');
  const script = process.env.npm_execpath ?? (process.platform === 'win32' ? beside : undefined);
  return script ? node([script, ...args], options) : run('npm', args, options);
}

/** Returns the sorted paths below a project folder that pass `accept`. The paths are relative to the project. */
export function files(folder, accept = () => true) {
  const top = path.join(root, folder);
  if (!fs.existsSync(top)) return [];
  return fs
    .readdirSync(top, { recursive: true })
    .map((name) => path.posix.join(folder, name.split(path.sep).join('/')))
    .filter((file) => accept(file))
    .sort();
}

/**
 * Runs a program, by default in the project's folder, and shows its output live. Resolves to the exit code (129 after a
 * signal) and, with `capture`, the program's stdout. With `isPatient`, other programs get the processor first.
 */
export function run(command, args = [], options = {}) {
  const { cwd = root, env = {}, capture = false, quiet = false, isPatient = false, signal } = options;
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, {
      cwd,
      env: { ...process.env, ...env },
      stdio: ['ignore', capture || quiet ? 'pipe' : 'inherit', quiet ? 'pipe' : 'inherit'],
      signal,
    });
    if (isPatient && child.pid) os.setPriority(child.pid, Math.max(os.getPriority(), 5));

    let output = '';
    child.stdout?.on('data', (chunk) => {
      output += chunk;
      if (capture && !quiet) process.stdout.write(chunk);
    });
    child.stderr?.on('data', (chunk) => {
      output += chunk;
    });
    child.once('error', reject);
    child.once('close', (code, name) => resolve({ code: code ?? 128 + (name ? 1 : 0), output }));
  });
}

export const node = (args, options) => run(process.execPath, args, options);

/** Parses the last `N passed, M failed` in a program's output. Returns undefined if there is none. */
export function counts(output) {
  const found = [...output.matchAll(/(\d+) passed, (\d+) failed/g)].at(-1);
  return found ? { passed: Number(found[1]), failed: Number(found[2]) } : undefined;
}
