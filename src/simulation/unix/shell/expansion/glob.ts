import type { Files } from '../../files';
import { fitsPattern, isPattern, unescapePattern } from './pattern';

const most = 1_000_000;

/** Yields a folder and all folders below it, as `**` matches them. */
function* foldersBelow(fs: Files, shown: string, path: string): Generator<{ shown: string; path: string }, void> {
  yield { shown, path };
  for (const name of fs.list(path)) {
    const inner = path === '/' ? `/${name}` : `${path}/${name}`;
    if (!name.startsWith('.') && fs.isFolder(inner) && fs.readLink(inner) === undefined)
      yield* foldersBelow(fs, `${shown}${name}/`, inner);
  }
}

/**
 * Returns the sorted paths that match a glob pattern. Returns undefined if the text isn't a pattern or nothing matches,
 * in which case it stays literal.
 */
export function glob(
  fs: Files,
  pattern: string,
  cwd: string,
  options: ReadonlySet<string> = new Set(),
): string[] | undefined {
  if (!isPattern(pattern)) return undefined;
  const [deep, hidden] = [options.has('globstar'), options.has('dotglob')];
  const folded = (text: string) => (options.has('nocaseglob') ? text.toLowerCase() : text);
  const absolute = pattern.startsWith('/');
  let found: { readonly shown: string; readonly path: string }[] = [
    { shown: absolute ? '/' : '', path: absolute ? '/' : cwd },
  ];
  const pieces = pattern.split('/').filter((piece, index) => piece !== '' || index > 0);
  for (const [index, piece] of pieces.entries()) {
    const last = index === pieces.length - 1;
    const next: typeof found = [];
    for (const { shown, path } of found) {
      const join = (name: string) => ({
        shown: shown + name + (last ? '' : '/'),
        path: path === '/' ? `/${name}` : `${path}/${name}`,
      });
      if (piece === '') {
        if (shown !== '') next.push({ shown, path });
        continue;
      }
      if (deep && piece === '**') {
        for (const one of foldersBelow(fs, shown, path)) {
          if (!last) next.push(one);
          else {
            if (one.shown !== '') next.push(one);
            for (const name of fs.list(one.path)) {
              const inner = one.path === '/' ? `/${name}` : `${one.path}/${name}`;
              if (!name.startsWith('.') && !fs.isFolder(inner)) next.push({ shown: one.shown + name, path: inner });
            }
          }
        }
        continue;
      }
      if (!isPattern(piece)) {
        const one = join(unescapePattern(piece));
        if (piece === '.' || piece === '..' || (last ? fs.exists(one.path) : fs.isFolder(one.path))) next.push(one);
        continue;
      }
      for (const name of fs.list(path)) {
        if (!hidden && name.startsWith('.') && !piece.startsWith('.')) continue;
        if (!fitsPattern(folded(piece), folded(name))) continue;
        const one = join(name);
        if (last || fs.isFolder(one.path)) next.push(one);
        if (next.length > most) break;
      }
    }
    found = next;
  }
  return found.length === 0 ? undefined : found.map(({ shown }) => shown).sort();
}
