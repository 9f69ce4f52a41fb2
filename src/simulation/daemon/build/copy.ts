import { assumedText } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { LazyBytes } from '../../../formats/lazy-bytes';
import type { NearEntry } from '../../unix/archive/tar';
import { readTar } from '../../unix/archive/tar';
import type { FileFacts } from '../../unix/files/file-facts';
import type { FileSystem } from '../../unix/files/file-system';
import { normalizePath } from '../../unix/files/file-system';
import { decompressed, isCompressed } from '../../unix/programs/archives/gzip';
import { changedMode } from '../../unix/programs/files/chmod';

export interface Copy {
  readonly from: FileSystem;
  readonly to: FileSystem;
  /** The source paths as written, possibly with `*` and `?`. */
  readonly sources: readonly string[];
  readonly target: string;
  /** The folder against which a relative target is resolved. */
  readonly workingDir: string;
  /** The owner of all copied files. Without an owner, files keep their own. */
  readonly facts: FileFacts;
  /** The mode of the copied files, in the syntax of `chmod`. */
  readonly mode?: string | undefined;
  /** True if archives are extracted, as ADD does. */
  readonly extracts?: boolean;
  /**
   * True for the classic builder, which requires a trailing slash on the target of several sources and sets no owner on
   * extracted files.
   */
  readonly isClassic?: boolean;
}

export const copyFlags: ReadonlySet<string> = new Set(['from', 'chown', 'chmod', 'link', 'checksum', 'keep-git-dir']);

/** Creates a folder and its parents. New folders get the owner and mode in `facts`. */
export function makeFolders(files: FileSystem, path: string, facts: FileFacts): void {
  if (path === '/' || files.isFolder(path)) return;
  // Fail only if a known file is in the way. A placeholder for a build's assumed output may really be a folder.
  if (files.read(path)?.startsWith('\x7fELF') === false)
    throw new DaemonError('system', `mkdir ${path}: not a directory`);
  makeFolders(files, normalizePath('..', path), facts);
  files.makeFolder(path);
  files.change(path, facts);
}

export const modeAfter = (mode: string | undefined, own: number, isFolder = false): number =>
  mode ? changedMode(mode, own, isFolder, 0) : own;

/** Returns true if ADD treats the address as a Git repository. */
export const isRepository = (address: string): boolean => /^git@|\.git(?:#.*)?$/.test(address);

/**
 * Adds a placeholder for a remote source of ADD: a folder for a repository, otherwise a file. The real content is
 * unknown.
 */
export function addRemote(
  address: string,
  { to, target, workingDir, facts, mode }: Omit<Copy, 'from' | 'sources'>,
): void {
  const place = normalizePath(target, workingDir);
  if (isRepository(address)) {
    if (!to.isFolder(place)) to.makeFolder(place);
    return;
  }
  const [name] = /[^/]*$/.exec(address.replace(/[?#].*$/, '')) ?? [''];
  const isFolder = /(?:^|\/)\.?$/.test(target) || to.isFolder(place);
  const file = isFolder ? normalizePath(name, place) : place;
  to.write(file, `${assumedText}\n`);
  to.change(file, { mode: modeAfter(mode, 0o600), ...facts });
}

/** Compiles a name with `*`, `?` and `[a-z]` like Go's filepath.Match. */
function patternOf(name: string): RegExp {
  const source = name.replace(/\\.|\[\^?[^\]]+\]|[*?]|[.+^${}()|[\]\\]/g, (part) => {
    if (part === '*') return '[^/]*';
    if (part === '?') return '[^/]';
    return part.length > 1 ? part : `\\${part}`;
  });
  return new RegExp(`^${source}$`);
}

/** Returns the paths that match a pattern, in order. */
function matches(files: FileSystem, pattern: string): readonly string[] {
  let found = ['/'];
  for (const name of normalizePath(pattern).split('/').filter(Boolean)) {
    const isPlain = !/[*?[\\]/.test(name);
    const test = isPlain ? undefined : patternOf(name);
    found = found.flatMap((folder) => {
      const inside = (member: string) => `${folder === '/' ? '' : folder}/${member}`;
      if (!test) return files.exists(inside(name)) ? [inside(name)] : [];
      return files
        .list(folder)
        .filter((member) => test.test(member))
        .map(inside);
    });
  }
  return found;
}

/** Returns the entries of a tar archive, which may be compressed, or undefined for other data. */
export function extractArchive(bytes: Uint8Array): NearEntry[] | undefined {
  try {
    const entries = readTar(isCompressed(bytes) ? decompressed(bytes) : bytes, { links: true });
    return entries.length > 0 ? entries : undefined;
  } catch {
    return undefined;
  }
}

/** Copies files and folders as COPY and ADD do. Returns the missing sources. */
export function copyFiles({ from, to, sources, target, workingDir, facts, mode, extracts, isClassic }: Copy): string[] {
  const place = to.resolve(normalizePath(target, workingDir));
  const missing: string[] = [];
  const found = sources.flatMap((source) => {
    const paths = matches(from, source);
    // A pattern may match nothing, as in `COPY package.json yarn.lock* ./`.
    if (paths.length === 0 && !/[*?[]/.test(source)) missing.push(source);
    return paths;
  });
  const intoFolder = /(?:^|\/)\.{0,2}$/.test(target) || to.isFolder(place);
  if (isClassic && sources.length > 1 && !/(?:^|\/)\.{0,2}$/.test(target))
    throw new DaemonError(
      'invalid',
      'When using COPY with more than one source file, the destination must be a directory and end with a /',
    );
  const below = (folder: string, name: string) => `${folder === '/' ? '' : folder}/${name}`;
  const ofFolders = { ...facts, ...(mode && /^\d/.test(mode) && { mode: modeAfter(mode, 0) }) };
  const copy = (source: string, there: string): void => {
    const stat = from.stat(source, true);
    if (!stat) return;
    const { uid, gid, modified } = stat;
    const own = { mode: modeAfter(mode, stat.mode, stat.kind === 'folder'), uid, gid, modified, ...facts };
    if (stat.kind === 'link') {
      to.link(there, stat.target ?? '');
      return;
    }
    if (stat.kind === 'folder') {
      if (!to.isFolder(there)) to.makeFolder(there);
      to.change(there, own);
      for (const name of from.list(source)) copy(below(source, name), below(there, name));
      return;
    }
    if (to.stat(there, true)?.kind === 'link') to.remove(there);
    to.write(there, from.farBytes(source) ?? new Uint8Array());
    to.change(there, own);
  };
  for (const source of found) {
    if (from.isFolder(source)) {
      // Only a folder's content is copied, not its own owner and mode.
      makeFolders(to, place, ofFolders);
      for (const name of from.list(source)) copy(below(source, name), below(place, name));
      continue;
    }
    const archive = extracts ? extractArchive(from.bytes(source) ?? new Uint8Array()) : undefined;
    if (!archive) {
      makeFolders(to, intoFolder ? place : normalizePath('..', place), ofFolders);
      // A symbolic link that the instruction names is followed.
      copy(from.resolve(source), intoFolder ? below(place, source.slice(source.lastIndexOf('/') + 1)) : place);
      continue;
    }
    const owner = isClassic ? {} : facts;
    for (const { name, kind, data, mode, target: link = '' } of archive) {
      const there = normalizePath(name, place);
      makeFolders(to, kind === 'folder' ? there : normalizePath('..', there), owner);
      if (kind === 'link') to.link(there, link);
      else if (kind !== 'folder') {
        to.write(there, data);
        to.change(there, { mode: mode & 0o7777, ...owner });
      }
    }
  }
  return missing;
}

/** Returns a fingerprint of the files that a step wrote. */
export function fingerprintOfWrites(files: FileSystem): string {
  const mark = (path: string) => ((files.stat(path)?.mode ?? 0) & 0o111 ? '*' : '');
  return [...files.written]
    .map(([path, content]) => `${path}${mark(path)}\n${content instanceof LazyBytes ? content.sum() : content}`)
    .join('\n');
}
