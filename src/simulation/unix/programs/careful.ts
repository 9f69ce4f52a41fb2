// Safety helpers for programs that overwrite or remove files. On the user's machine, those files are real.
import type { Files } from '../files';
import { normalizePath } from '../files/file-system';
import { moreInput } from '../input';
import type { Options } from '../options';
import type { Process } from '../process';
import type { Run } from '../run-command';

/** Prints a question, and returns true if the next line of input starts with "y". */
export type Asking = (question: string) => Run<boolean>;

export function yesNoPrompt({ stdin, stderr }: Process): Asking {
  let rest = '';
  return function* (question) {
    stderr(question);
    for (rest += stdin.take(); !rest.includes('\n') && !stdin.ended; rest += stdin.take()) yield moreInput(stdin);
    const isYes = /^y/i.test(rest);
    rest = rest.replace(/^.*\n?/, '');
    return isYes;
  };
}

/** Returns true if a prompting option such as `-i` is in effect. A later `-f` cancels it. */
export function isPromptOptionSet({ flags }: Options, letter: string): boolean {
  const letters = [...flags.keys()];
  return letters.indexOf(letter) > letters.indexOf('f');
}

/**
 * Resolves a path as the kernel does: `..` after a symbolic link is the parent of the link's target. Returns undefined
 * if a folder before `..` doesn't exist.
 */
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
