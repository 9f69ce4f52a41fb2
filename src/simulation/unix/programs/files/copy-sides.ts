import { normalizePath } from '../../files/file-system';
import { withoutMask } from '../../files/masked';
import type { Process } from '../../process';

/** The source or target of a copy, in the local file system or on another machine. */
export interface Side {
  readonly fs: Process['fs'];
  /** The shell's own file system. Set if `fs` is a remote login's view of that file system. */
  readonly local?: Process['fs'] | undefined;
  readonly path: string;
  readonly machine?: string;
}

/**
 * Returns true if two sides of a copy are the same file. A login on the shell's own machine shares the shell's files.
 */
export const isSameCopySide = (one: Side, other: Side): boolean =>
  withoutMask(one.local ?? one.fs) === withoutMask(other.local ?? other.fs) && one.path === other.path;

/**
 * Copies recursively, keeping file modes, and also times if `keepsTimes` is set (`scp -p`). To avoid endless loops, it
 * skips the copy's destination `top` if that lies inside the source, and any link to a parent folder in `above`.
 */
export function copyBetweenSides(
  from: Side,
  to: Side,
  keepsTimes = false,
  top = to,
  above: readonly string[] = [],
): void {
  if (isSameCopySide(from, top)) return;
  const isNew = !to.fs.exists(to.path);
  if (from.fs.isFolder(from.path)) {
    const real = from.fs.resolve(from.path);
    if (above.includes(real)) return;
    if (!to.fs.isFolder(to.path)) to.fs.makeFolder(to.path);
    for (const name of from.fs.list(from.path))
      copyBetweenSides(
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
