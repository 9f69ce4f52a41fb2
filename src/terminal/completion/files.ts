import { normalizePath } from '../../simulation/unix/files/file-system';
import type { CompletionContext, Value } from './context';

/** Returns the files and folders that can complete a partly typed path. */
export function fileCompletions(
  word: string,
  { files, cwd, variable }: Pick<CompletionContext, 'files' | 'cwd' | 'variable'>,
): Value[] {
  const folder = word.slice(0, word.lastIndexOf('/') + 1);
  const expanded = folder.replace(/^(?:~|\$\{?(\w+)\}?)(?=\/)/, (all, name = 'HOME') => variable?.(name) ?? all);
  const place = normalizePath(expanded, cwd);
  if (!files.isFolder(place)) return [];
  const hidden = word.slice(folder.length).startsWith('.');
  return files
    .list(place)
    .filter((name) => hidden || !name.startsWith('.'))
    .map((name) =>
      files.isFolder(normalizePath(name, place))
        ? { text: `${folder}${name}/`, label: `${name}/`, open: true }
        : { text: folder + name, label: name },
    );
}
