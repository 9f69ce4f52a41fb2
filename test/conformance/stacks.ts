import fs from 'node:fs';
import path from 'node:path';

/** Loads the stack files that are compared with the real docker CLI, and its recorded output for them. */

const folder = path.resolve(import.meta.dirname, '../fixtures/stacks');

/** A test case: stack files that are passed to docker together, keyed by file name. */
export interface StackCase {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
}

export interface Recorded {
  /** The stdout of `docker stack config`. Empty if the files are refused. */
  readonly out: string;
  /** The command's stderr: warnings and the error message. */
  readonly err: string;
}

/** The only environment variables that the stack files can use. */
export const environment = { FULL: 'yes', EMPTY: '', TAG: '3', HOME: '/home/me' };

/** The content of the file that some cases refer to in `env_file`. */
export const envFile = 'FOO=1\nBAR="a b"\n# a comment\n  SPACES=x y \nHOME\n';

/** Returns all cases: complete public-style stacks, then small files with one edge case each. */
export function stackCases(): StackCase[] {
  return [...publicStacks(), ...oddCases()];
}

export function publicStacks(): StackCase[] {
  const names = fs.readdirSync(folder).filter((name) => name.endsWith('.yml'));
  return names.sort().map((name) => ({ name, files: { [name]: fs.readFileSync(path.join(folder, name), 'utf8') } }));
}

/** Reads cases.txt, in which a line of `=` separates cases and a line of `+` separates the files of one case. */
function oddCases(): StackCase[] {
  const text = fs.readFileSync(path.join(folder, 'cases.txt'), 'utf8');
  return text.split('\n=====\n').map((files, index) => ({
    name: `case ${index + 1}`,
    files: Object.fromEntries(files.split('\n+++++\n').map((file, at) => [`file${at}.yml`, file])),
  }));
}

const recordings = path.join(folder, 'config.json');

export function readRecordings(): Readonly<Record<string, Recorded>> {
  return fs.existsSync(recordings) ? JSON.parse(fs.readFileSync(recordings, 'utf8')) : {};
}

export function writeRecordings(found: Readonly<Record<string, Recorded>>): void {
  fs.writeFileSync(recordings, `${JSON.stringify(found, null, 1)}\n`);
}

/** Replaces the working directory and its parent in a text with placeholders. */
export function withoutFolders(text: string, cwd: string): string {
  return text.replaceAll(cwd, '<CWD>').replaceAll(`${path.dirname(cwd)}/`, '<UP>/');
}

/**
 * Normalizes a run's messages by removing folders and timestamps. Also sorts them, because Go's maps emit them in
 * random order.
 */
export function settled(text: string, cwd: string): string {
  const lines = withoutFolders(text, cwd).split('\n');
  const plain = lines.map((line) => {
    const warning = /^time=\S+ level=warning msg=(".*")$/.exec(line);
    return warning ? `WARNING: ${JSON.parse(warning[1]!)}` : line;
  });
  return plain
    .filter((line) => line.trim() !== '')
    .sort()
    .join('\n');
}
