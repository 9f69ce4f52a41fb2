// The file system as a project needs it. All paths are absolute, in the form of the user's system.
import { isSubmoduleStore } from '../../formats/paths';
import { decodeTextFile } from '../../formats/text';
import { folderOf, toAbsolutePath } from '../compose/paths';
import type { SourceDocument } from '../yaml/source';

export interface FolderEntry {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link' | 'other';
}

export interface ProjectDisk {
  list(folder: string): Promise<readonly FolderEntry[]>;
  /** Follows links, and returns undefined if nothing is there. */
  stat(path: string): Promise<{ readonly kind: FolderEntry['kind']; readonly size: number } | undefined>;
  read(path: string): Promise<Uint8Array>;
  /** Resolves all links in the path of an existing file or folder. */
  realPath(path: string): Promise<string>;
  /** If this is set, it keeps the parsed stack files by their text, so that later steps needn't parse them again. */
  readonly documents?: Map<string, SourceDocument>;
}

export const pathParts = (path: string): string[] => path.split(/[\\/]/).filter(Boolean);

export function baseName(path: string): string {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return name === '' || name.includes('\\') ? (pathParts(path).at(-1) ?? '') : name;
}

const unusualSeparator = /\\|\/(?:\/|$)/;

/** Returns the way from a folder to a path, with forward slashes. */
export function relativePath(folder: string, path: string): string {
  if (path.startsWith(`${folder}/`) && !unusualSeparator.test(path)) return path.slice(folder.length + 1);

  const from = pathParts(folder);
  const to = pathParts(path);
  let shared = 0;
  while (shared < from.length && from[shared] === to[shared]) shared++;

  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join('/');
}

/** Returns the number of names at the end of two paths that are the same. */
export function sharedEnd(one: string, other: string): number {
  const first = pathParts(one).reverse();
  const second = pathParts(other).reverse();
  const different = first.findIndex((part, at) => part !== second[at]);
  return different < 0 ? first.length : different;
}

export const isInFolder = (folder: string, path: string): boolean =>
  relativePath(folder, path).split('/', 1)[0] !== '..';

const driveLetter = /^[a-z]:$/i;

/** Returns a folder and all folders above it, the nearest first. */
export function foldersUpFrom(folder: string): string[] {
  const parent = folderOf(folder).replace(driveLetter, '$&\\');
  return pathParts(parent).length < pathParts(folder).length ? [folder, ...foldersUpFrom(parent)] : [folder];
}

/** Returns the top folder of the Git repository that a folder belongs to. */
export async function repositoryOf(folder: string, disk: ProjectDisk): Promise<string | undefined> {
  for (const above of foldersUpFrom(folder)) if (await disk.stat(toAbsolutePath(above, '.git'))) return above;
  return undefined;
}

const gitLink = /^gitdir: (.+?)\s*$/m;

/** Returns the folder with a repository's Git data. In a submodule or a work tree, `.git` is a file that names it. */
export async function gitFolderOf(repository: string, disk: ProjectDisk): Promise<string> {
  const path = toAbsolutePath(repository, '.git');
  if ((await disk.stat(path))?.kind !== 'file') return path;

  const linked = gitLink.exec(await disk.read(path).then(decodeTextFile, () => ''))?.[1];
  return linked === undefined ? path : toAbsolutePath(repository, linked);
}

export const isSubmodule = async (repository: string, disk: ProjectDisk): Promise<boolean> =>
  isSubmoduleStore(await gitFolderOf(repository, disk));

/** True if a path stays in a repository, also through links. `.git` is outside, because CI keeps its token there. */
export async function staysInRepository(root: string, path: string, disk: ProjectDisk): Promise<boolean> {
  const leaves = (way: string) => way.split('/').some((part) => part === '..' || part.toLowerCase() === '.git');
  if (leaves(relativePath(root, path))) return false;
  if (!(await disk.stat(path))) return true;

  return !leaves(relativePath(await disk.realPath(root), await disk.realPath(path)));
}
