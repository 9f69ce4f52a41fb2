import type { Profile } from '../../../../api';
import { DaemonError } from '../../../../api/errors';
import type { LazyBytes } from '../../../../formats/lazy-bytes';
import { mountAt } from '../../../../formats/paths';
import type { Micros } from '../../../runtime';
import { second } from '../../../runtime';
import type { TarEntry } from '../../../unix/archive/tar';
import { readTar, writeLazyTar } from '../../../unix/archive/tar';
import type { FileSystem } from '../../../unix/files/file-system';
import { normalizePath } from '../../../unix/files/file-system';
import { isKernelPath } from '../../../unix/files/made';
import { unpackError } from '../../errors';
import { programFiles } from '../../images/image-archive';
import type { Container } from '../container';
import { groupID, userID } from '../users';
import { ownLayerOf } from './changes';
import { hostNameFiles } from './virtual-files';

/** The content of the `X-Docker-Container-Path-Stat` header. */
export interface PathStat {
  /** The path's last segment, or `.` if the path ends in `/.`. */
  readonly name: string;
  readonly size: number;
  /** The mode as Go's os.FileMode: permission bits, and a high bit for a folder or a link. */
  readonly mode: number;
  readonly time: Micros;
  /** The final target of a symbolic link, or empty for other files. */
  readonly linkTarget: string;
}

const folderBit = 0x8000_0000;
const linkBit = 0x0800_0000;
const nothing = new Uint8Array();

function notFoundError(path: string, reference: string): DaemonError {
  return new DaemonError('not found', `Could not find the file ${path} in container ${reference}`);
}

/** A path that ends in `/` or `/.` names a folder, and a link there is followed. */
const meansFolder = (path: string): boolean => /(?:^|\/)\.?$/.test(path);

/** Resolves the links in a path, except in its last segment. */
function resolveParent(files: FileSystem, path: string): string {
  const place = normalizePath(path);
  if (meansFolder(path)) return files.resolve(place);
  const folder = files.resolve(normalizePath('..', place));
  return `${folder === '/' ? '' : folder}/${nameOf(place)}`;
}

/**
 * Returns the file system that `docker cp` sees at a path. `docker cp` doesn't see tmpfs mounts, so a file copied to
 * such a path is hidden under the mount.
 */
export function filesForCopy(container: Container, files: FileSystem, path: string): FileSystem {
  const mount = mountAt(container.mounts, files.resolve(normalizePath(path)));
  return mount?.type === 'tmpfs' ? ownLayerOf(container, files) : files;
}

/**
 * Returns a path's metadata. `reference` is the client's name for the container. Throws 404, or 500 if a file is
 * addressed as a folder.
 */
export function statPath(container: Container, files: FileSystem, path: string, reference: string): PathStat {
  const place = resolveParent(files, path);
  const stat = files.stat(place, true);
  if (!stat) throw notFoundError(path, reference);
  const asked = normalizePath(path);
  const base = {
    name: /(?:^|\/)\.\/?$/.test(path) ? '.' : nameOf(asked),
    time: stat.modified || container.startedAt || container.created,
    linkTarget: '',
  };
  if (stat.kind === 'link') {
    return { ...base, size: stat.size, mode: linkBit + 0o777, linkTarget: files.resolve(place) };
  }
  if (stat.kind === 'folder') return { ...base, size: 4_096, mode: folderBit + (stat.mode & 0o777) };
  if (meansFolder(path)) {
    const end = path.endsWith('.') ? '/.' : '/';
    throw new DaemonError('system', `lstat ${asked}${end}: not a directory`);
  }
  return { ...base, size: stat.size, mode: stat.mode & 0o777 };
}

/** Packs a file, link or whole folder into a tar archive whose names begin with the path's last segment. */
export function readArchive(
  container: Container,
  files: FileSystem,
  path: string,
  reference: string,
): Uint8Array | LazyBytes {
  const { time, name } = statPath(container, files, path, reference);
  const place = resolveParent(files, path);
  // Names in the root folder begin with one slash, not two.
  const top = name === '/' ? '' : name;
  // The engine doesn't mount secrets and configs for `docker cp`, so it finds their empty mount points.
  const given = new Set([...(container.task?.files?.keys() ?? [])].map((filePath) => files.resolve(filePath)));
  const entries = [...entriesOf(files, place, top, Math.floor(time / second))];
  return writeLazyTar(
    entries.map((entry) =>
      given.has(normalizePath(place + entry.name.slice(top.length))) ? { ...entry, data: nothing } : entry,
    ),
  );
}

export function exportArchive(container: Container, seen: FileSystem): Uint8Array | LazyBytes {
  const files = ownLayerOf(container, seen);
  for (const path of ['/.dockerenv', ...hostNameFiles]) files.write(path, '');
  const time = Math.floor(container.created / second);
  return writeLazyTar(
    files
      .list('/')
      .filter((name) => name !== 'dev' && !isKernelPath(`/${name}`))
      .flatMap((name) => [...entriesOf(files, `/${name}`, name, time)])
      .concat(programFiles(container.definition)),
  );
}

/** Yields a path's tar entries. Links aren't followed, since a link may point to its own folder. */
function* entriesOf(files: FileSystem, place: string, name: string, born: number): Iterable<TarEntry> {
  const stat = files.stat(place, true);
  const time = Math.floor((stat?.modified ?? 0) / second) || born;
  const owner = { uid: stat?.uid ?? 0, gid: stat?.gid ?? 0 };
  if (stat?.kind === 'link') {
    yield { name, kind: 'link', target: stat.target, mode: 0o777, ...owner, time, data: nothing };
    return;
  }
  const data = files.farBytes(place);
  if (data) {
    yield { name, kind: 'file', mode: stat?.mode ?? 0o644, ...owner, time, data };
    return;
  }
  yield { name, kind: 'folder', mode: stat?.mode ?? 0o755, ...owner, time, data: nothing };
  for (const member of files.list(place)) {
    yield* entriesOf(files, place === '/' ? `/${member}` : `${place}/${member}`, `${name}/${member}`, born);
  }
}

/**
 * Extracts an archive into a container's folder. With `asUser`, the container's user owns the files. Throws before
 * writing: 404 for a missing folder, 403 for a read-only one, 500 for an invalid archive.
 */
export function writeArchive(
  container: Container,
  files: FileSystem,
  path: string,
  bytes: Uint8Array | LazyBytes,
  options: {
    readonly reference: string;
    readonly keepKinds: boolean;
    readonly asUser?: boolean;
    readonly profile: Profile;
  },
): void {
  const folder = files.resolve(normalizePath(path));
  // Files copied to /dev, /proc or /sys would be hidden by the kernel's mounts, so nothing is written.
  if (['/dev', '/proc', '/sys'].includes(folder)) return;
  const { mode } = statPath(container, files, meansFolder(path) ? path : folder, options.reference);
  if (mode < folderBit) throw new DaemonError('system', 'extraction point is not a directory');
  const mount = container.mounts.find(({ target }) => folder === target || folder.startsWith(`${target}/`));
  if (mount?.readOnly) throw new DaemonError('forbidden', 'mounted volume is marked read-only');
  if (!mount && container.hostConfig.ReadonlyRootfs === true)
    throw new DaemonError('forbidden', 'container rootfs is marked read-only');
  let entries: readonly TarEntry[];
  try {
    entries = readTar(bytes, { links: true });
  } catch (error) {
    throw unpackError(error, options.profile);
  }
  const user = (options.asUser && container.config.User?.split(':')[0]) || undefined;
  const owner = user !== undefined && { uid: userID(files, user), gid: groupID(files, user, undefined) };
  const targets = entries.map((entry) => ({ entry, place: normalizePath(entry.name, folder) }));
  for (const { entry, place } of targets) {
    if (folder !== '/' && place !== folder && !place.startsWith(`${folder}/`))
      throw new DaemonError('system', `"${entry.name}" is outside of "${folder}"`);
    const isMounted = hostNameFiles.includes(place) || container.mounts.some(({ target }) => target === place);
    // The engine removes an existing file before writing the new one, which fails for a mounted file.
    if (isMounted && entry.kind !== 'folder' && !files.isFolder(place))
      throw unpackError(new Error(`RemoveAll ${nameOf(place)}: device or resource busy`), options.profile);
    const there = options.keepKinds ? files.stat(place, true) : undefined;
    if (there && (entry.kind === 'folder') !== (there.kind === 'folder'))
      throw new DaemonError(
        'system',
        entry.kind === 'folder'
          ? `cannot overwrite non-directory "${place}" with directory "${folder}"`
          : `cannot overwrite directory "${place}" with non-directory "${folder}"`,
      );
  }
  try {
    for (const { entry, place } of targets) {
      // The target folder keeps its owner and mode.
      if (place === folder && entry.kind === 'folder') continue;
      const there = files.stat(place, true);
      // An existing link is replaced instead of followed, and so is an entry of another kind.
      if (there && (there.kind === 'link' || there.kind !== entry.kind)) files.remove(place);
      if (entry.kind === 'link') {
        files.link(place, entry.target ?? '');
        continue;
      }
      if (entry.kind === 'folder') files.makeFolder(place);
      else files.write(place, entry.data);
      const { uid = 0, gid = 0 } = owner || entry;
      files.change(place, { mode: entry.mode & 0o7777, uid, gid, modified: entry.time * second });
    }
  } catch (error) {
    throw unpackError(error, options.profile);
  }
}

function nameOf(place: string): string {
  return place === '/' ? '/' : place.slice(place.lastIndexOf('/') + 1);
}
