import { normalizePath } from '../../files/file-system';
import { withoutMask } from '../../files/masked';
import type { Process } from '../../process';

/** One side of a copy: files of here, or of a machine. */
export interface Side {
  readonly fs: Process['fs'];
  /** The shell's own files, where `fs` shows them to a login. */
  readonly local?: Process['fs'] | undefined;
  readonly path: string;
  readonly machine?: string;
}

/** Whether two sides are one place. A login on the shell's own machine has the shell's files. */
export const isSame = (one: Side, other: Side): boolean =>
  withoutMask(one.local ?? one.fs) === withoutMask(other.local ?? other.fs) && one.path === other.path;

/**
 * Copies with modes; `keepsTimes` as by `scp -p`. It leaves out `top`, the whole copy, where that lies in its source, and links
 * to the folders `above`.
 */
export function copy(from: Side, to: Side, keepsTimes = false, top = to, above: readonly string[] = []): void {
  if (isSame(from, top)) return;
  const isNew = !to.fs.exists(to.path);
  if (from.fs.isFolder(from.path)) {
    const real = from.fs.resolve(from.path);
    if (above.includes(real)) return;
    if (!to.fs.isFolder(to.path)) to.fs.makeFolder(to.path);
    for (const name of from.fs.list(from.path))
      copy(
        { ...from, path: normalizePath(name, from.path) },
        { ...to, path: normalizePath(name, to.path) },
        keepsTimes,
        top,
        [...above, real],
      );
    if (!isNew) return;
  } else to.fs.write(to.path, from.fs.read(from.path) ?? '');
  const stat = from.fs.stat(from.path);
  if (stat) to.fs.change(to.path, { mode: stat.mode, ...(keepsTimes && { modified: stat.modified }) });
}
