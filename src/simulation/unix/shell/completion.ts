import { normalizePath } from '../files/file-system';
import type { Choices } from '../line-editor/choices';
import { programNames } from '../table';
import type { Shell } from './shell';

/** Returns Tab completions: command names for the first word of a command, and file names for other words. */
export function completion(shell: Shell, before: string): Choices {
  const word = /[^\s;|&<>=]*$/.exec(before)![0];
  const from = before.length - word.length;
  const among = (names: readonly string[]): Choices => ({
    from,
    choices: names
      .filter((name) => name.startsWith(word))
      .map((text) => ({ text, label: text.replace(/^.*\/(?=.)/, ''), open: text.endsWith('/') })),
  });
  if (/(?:^|[;|&])\s*$/.test(before.slice(0, from)) && !word.includes('/')) {
    const names = new Set([...programNames().filter((name) => shell.process.hasTool(name)), ...shell.functions.keys()]);
    return among([...names].sort());
  }
  const folder = word.slice(0, word.lastIndexOf('/') + 1);
  const place = normalizePath(folder, shell.cwd);
  const { fs } = shell.process;
  const hidden = word.slice(folder.length).startsWith('.');
  return among(
    (fs.isFolder(place) ? fs.list(place) : [])
      .filter((name) => hidden || !name.startsWith('.'))
      .map((name) => `${folder}${name}${fs.isFolder(normalizePath(name, place)) ? '/' : ''}`),
  );
}
