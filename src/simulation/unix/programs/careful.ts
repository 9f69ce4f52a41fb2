// Programs that overwrite and remove files use these. On the user's machine the files are real.
import type { Files } from '../files';
import { normalizePath } from '../files/file-system';
import { moreInput } from '../input';
import type { Options } from '../options';
import type { Process } from '../process';
import type { Run } from '../run-command';

/** Puts a question, and gives true when the next line of the input says yes. */
export type Asking = (question: string) => Run<boolean>;

export function asking({ stdin, stderr }: Process): Asking {
  let rest = '';
  return function* (question) {
    stderr(question);
    for (rest += stdin.take(); !rest.includes('\n') && !stdin.ended; rest += stdin.take()) yield moreInput(stdin);
    const isYes = /^y/i.test(rest);
    rest = rest.replace(/^.*\n?/, '');
    return isYes;
  };
}

/** Whether an option such as `-i` counts: a later `-f` takes it back. */
export function asksBy({ flags }: Options, letter: string): boolean {
  const letters = [...flags.keys()];
  return letters.indexOf(letter) > letters.indexOf('f');
}

/** The path that the kernel finds for a name: `..` leaves the folder that a link leads to. Undefined where the way has no such folder. */
export function physicalPath(fs: Files, name: string, cwd: string): string | undefined {
  if (!name.includes('..')) return normalizePath(name, cwd);
  let path = name.startsWith('/') ? '/' : cwd;
  for (const part of name.split('/').filter((one) => one !== '')) {
    if (part === '..' && !fs.isFolder(path)) return undefined;
    const isLink = part === '..' && fs.readLink(path) !== undefined;
    path = normalizePath(part, isLink ? fs.resolve(path) : path);
  }
  return path;
}
