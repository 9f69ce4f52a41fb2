import { FileSystem } from '../../../unix/files/file-system';
import { imageFileLayers, resolveImagePath } from '../../images/contents';
import type { ImageDefinition } from '../../images/definition';
import type { Container } from '../container';
import { hostNameFiles, isServerStateFile } from './virtual-files';

/**
 * Returns a container's writable layer: the files that it wrote, and the empty mount points that the runtime created.
 */
export function ownLayerOf({ definition, mounts, task, startedAt }: Container, files: FileSystem): FileSystem {
  const layer = new FileSystem(imageFileLayers(definition));
  layer.restore(files.state());
  for (const path of [...hostNameFiles, ...[...layer.written.keys()].filter(isServerStateFile)]) layer.revert(path);
  const targets = [...mounts.map(({ target }) => target), ...(task?.files?.keys() ?? [])];
  const paths = startedAt > 0 ? targets.map((target) => resolveImagePath(definition, target)) : [];
  for (const path of paths) {
    const isCovered = ['/dev', '/proc', '/sys', ...paths].some((outer) => path.startsWith(`${outer}/`));
    if (isCovered || layer.exists(path)) continue;
    if (files.isFolder(path)) layer.makeFolder(path);
    else layer.write(path, '');
  }
  return layer;
}

/** A change as `docker diff` lists it: 0 is modified, 1 added, 2 deleted. */
export interface PathChange {
  readonly Path: string;
  readonly Kind: 0 | 1 | 2;
}

/**
 * Lists how a container's files differ from its image's, sorted by path. If `image` is given, changes of owner, mode
 * and time count too. The parent folders of a changed path count as changed.
 */
export function changesOf(files: FileSystem, image?: ImageDefinition): PathChange[] {
  const changes = new Map<string, PathChange['Kind']>();
  const around = (path: string): void => {
    for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
      const folder = path.slice(0, end);
      if (!changes.has(folder)) changes.set(folder, files.isOriginal(folder) ? 0 : 1);
    }
  };
  for (const folder of files.madeFolders) {
    if (files.isOriginal(folder)) continue;
    changes.set(folder, 1);
    around(folder);
  }
  for (const [written, content] of files.written) {
    const path = content === null ? removedTop(files, written) : written;
    if (content === null) changes.set(path, 2);
    else changes.set(path, files.isOriginal(path) ? 0 : 1);
    around(path);
  }
  for (const path of files.madeLinks) {
    changes.set(path, files.isOriginal(path) ? 0 : 1);
    around(path);
  }
  const before = image && new FileSystem(imageFileLayers(image));
  for (const path of before ? Object.keys(files.state().facts ?? {}) : []) {
    const [old, now] = [before?.stat(path), files.stat(path)];
    if (!old || !now || changes.has(path) || path === '/') continue;
    const isTouched = now.kind === 'file' && old.modified !== now.modified;
    if (!isTouched && old.mode === now.mode && old.uid === now.uid && old.gid === now.gid) continue;
    changes.set(path, 0);
    around(path);
  }
  return [...changes].map(([Path, Kind]) => ({ Path, Kind })).sort((a, b) => (a.Path < b.Path ? -1 : 1));
}

/** Returns the topmost folder that was deleted along with a path, or the path itself. */
function removedTop(files: FileSystem, path: string): string {
  let top = path;
  for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
    const folder = path.slice(0, end);
    if (files.isFolder(folder)) break;
    top = folder;
  }
  return top;
}
