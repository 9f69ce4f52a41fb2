import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';

export const splitMakeWords = (text: string): string[] => text.split(/\s+/).filter((word) => word !== '');

/** Expands a wildcard pattern with `*` and `?`. The paths keep their folders as written in the pattern. */
export function expandMakeWildcard({ fs, cwd }: Process, pattern: string): string[] {
  let found = [pattern.startsWith('/') ? '/' : ''];
  for (const part of pattern.split('/').filter((one) => one !== '')) {
    const isPattern = /[*?[]/.test(part);
    const fits = new RegExp(
      `^${part
        .replace(/[.+^${}()|\\]/g, '\\$&')
        .replaceAll('*', '.*')
        .replaceAll('?', '.')}$`,
    );
    found = found.flatMap((front) => {
      const folder = normalizePath(front, cwd);
      const names = !isPattern
        ? [part]
        : fs.isFolder(folder)
          ? fs.list(folder).filter((name) => fits.test(name) && !name.startsWith('.'))
          : [];
      return names.filter((name) => fs.exists(normalizePath(name, folder))).map((name) => `${front}${name}/`);
    });
  }
  return found.map((path) => path.replace(/(?<=.)\/$/, ''));
}
