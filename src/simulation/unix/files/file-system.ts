import type { Content } from '../../../formats/lazy-bytes';
import { LazyBytes, longestText } from '../../../formats/lazy-bytes';
import { asText, bytesOf, toStoredContent } from '../../../formats/octets';
import type { Micros } from '../../runtime';
import { countWork, stepsOf } from '../work';
import type { FileFacts, FileStat } from './file-facts';
import { fileStat, pipeBit, usualFileMode, usualFolderMode } from './file-facts';
import type { MadeFiles } from './made';
import { isKernelPath } from './made';
import { PathTree, treeOf } from './path-tree';
import { normalizePath, pastLastLink, pastLinkBelow } from './paths';
import type { StoredFiles } from './stored-files';

/** A volume or host folder mounted at a path in a container. */
export interface MountedFiles {
  /** The mount point: an absolute path without a trailing slash. */
  readonly target: string;
  readonly files: FileSystem;
  /** The folder of `files` that is mounted. An empty string means its root. */
  readonly source: string;
  readonly readOnly: boolean;
}

export interface FileSystemLayers {
  /** The image's files, which all its containers share and never write. */
  readonly base?: ReadonlyMap<string, Content>;
  /** Modes and owners of the image's files. */
  readonly facts?: Readonly<Record<string, FileFacts>> | undefined;
  /** The image's symbolic links with their targets, shared like its files. */
  readonly links?: ReadonlyMap<string, string> | undefined;
  /** Files that are generated on read, such as /etc/hosts. Like mounts, they can be written but not removed. */
  readonly made?: MadeFiles;
  readonly mounts?: readonly MountedFiles[];
  /** The clock for modification times. Without it, writes get no timestamp. */
  readonly now?: () => Micros;
  /** The modification time of the initial files. */
  readonly born?: Micros;
  /** True if only mounts and /dev/shm can be written. */
  readonly readOnly?: boolean;
  /** A folder that exists from the start. */
  readonly folder?: string | undefined;
}

/** A container that changes files through a mount. */
export interface Writer {
  /** True if the container has run an imitated program, so its files may only look like the real ones. */
  standsIn: boolean;
}

export { normalizePath };

export const busy = 'Device or resource busy';
const deleted = null;
const noFolders: ReadonlySet<string> = new Set();

/**
 * A file system by absolute path: a layer of changes over a shared base. A folder exists if it has content or was
 * created explicitly. Nothing is allocated until the first write, so an idle container costs nothing.
 */
export class FileSystem {
  readonly #base: ReadonlyMap<string, Content> | undefined;
  readonly #made: MadeFiles | undefined;
  readonly #mounts: readonly MountedFiles[];
  #own: Map<string, Content | typeof deleted> | undefined;
  #folders: Set<string> | undefined;
  /** An index of the written files and created folders, built at the first folder query. */
  #tree: PathTree | undefined;
  /** Called with the path after every change. It wakes health probes that check files. */
  onChange: ((path: string) => void) | undefined;
  /** Called before a container changes a path through a mount. */
  beforeChange: ((path: string, writer: Writer) => void) | undefined;
  /** Supplies the content, such as a manager's raft log, of an empty file that is read through a mount. */
  live: ((path: string) => string | undefined) | undefined;
  /** The container that owns these files. Set only if it can write to a host folder through a mount. */
  writer: Writer | undefined;
  /** Read-only files that were injected from outside, such as secrets and configs. */
  #given: Map<string, string> | undefined;
  #facts: Map<string, FileFacts> | undefined;
  /** A private copy of all symbolic links with their targets, made when the image's links are first changed. */
  #ownLinks: Map<string, string> | undefined;
  readonly #now: (() => Micros) | undefined;
  readonly #born: Micros;
  readonly #readOnly: boolean;
  readonly #firstLinks: ReadonlyMap<string, string> | undefined;

  constructor(layers: FileSystemLayers = {}) {
    this.#firstLinks = layers.links;
    this.#now = layers.now;
    this.#born = layers.born ?? 0;
    this.#readOnly = layers.readOnly ?? false;
    this.#base = layers.base;
    this.#made = layers.made;
    this.#mounts = layers.mounts ?? [];
    if (layers.folder) this.#folders = new Set([layers.folder]);
    if (layers.facts) this.#facts = new Map(Object.entries(layers.facts));
  }

  get #links(): ReadonlyMap<string, string> | undefined {
    return this.#ownLinks ?? this.#firstLinks;
  }

  /** Returns the changes for storage. `inMemory` lists the mounts to include, whose files exist nowhere else. */
  state(inMemory: readonly string[] = []): StoredFiles {
    const mounted = this.#mounts.flatMap(({ target, files }) =>
      inMemory.some((place) => this.#followed(place) === target) ? [[target, files.state()] as const] : [],
    );
    return {
      ...(this.#own?.size && { files: Object.fromEntries(this.#own) }),
      ...(this.#folders?.size && { folders: [...this.#folders] }),
      ...(this.#ownLinks && { links: Object.fromEntries(this.#ownLinks) }),
      ...(this.#facts?.size && { facts: Object.fromEntries(this.#facts) }),
      ...(mounted.length > 0 && { mounted: Object.fromEntries(mounted) }),
    };
  }

  /** Replaces all changes so far with a stored state. */
  restore({ files = {}, folders = [], links, facts = {}, mounted = {} }: StoredFiles): void {
    this.#ownLinks = links && new Map(Object.entries(links));
    // In earlier releases /var/run was a folder, not a link.
    const place = (path: string): string => (path.startsWith('/var/run') ? this.#followed(path) : path);
    const own = Object.entries(files).map(([path, content]) => {
      const isLong = typeof content === 'string' && content.length > longestText;
      return [place(path), isLong ? LazyBytes.of(bytesOf(content)) : content] as const;
    });
    this.#own = new Map(own);
    this.#folders = new Set(folders.map(place));
    this.#tree = undefined;
    this.#facts = new Map(Object.entries(facts));
    for (const mount of this.#mounts) {
      const stored = Object.entries(mounted).find(([target]) => this.#followed(target) === mount.target);
      if (stored) mount.files.restore(stored[1]);
    }
  }

  /** Returns a file's content, or undefined if there is no file at the path. */
  read(path: string): string | undefined {
    const content = this.#content(path);
    countWork((content?.length ?? 0) * stepsOf.character);
    return content === undefined ? undefined : asText(content);
  }

  /** Works like `read`, but returns bytes. */
  bytes(path: string): Uint8Array | undefined {
    const content = this.#content(path);
    countWork((content?.length ?? 0) * stepsOf.character);
    return typeof content === 'string' ? bytesOf(content) : content?.all();
  }

  /** Works like `bytes`, but doesn't load large content that is stored elsewhere. */
  farBytes(path: string): Uint8Array | LazyBytes | undefined {
    const content = this.#content(path);
    return typeof content === 'string' ? bytesOf(content) : content;
  }

  #content(path: string): Content | undefined {
    const mounted = this.#mounted(path);
    if (mounted) {
      const content = mounted.files.#content(mounted.path);
      return content === '' ? (mounted.files.live?.(mounted.path) ?? '') : content;
    }
    const followed = this.#followed(path);
    if (followed !== path) return this.#content(followed);
    const own = this.#own?.get(path);
    if (own !== undefined) return own === deleted ? undefined : own;
    return this.#given?.get(path) ?? this.#made?.read(path) ?? this.#base?.get(path);
  }

  /** Writes a file. Throws an error with the system's message, such as `Read-only file system` or `Is a directory`. */
  write(path: string, given: string | Uint8Array | LazyBytes): void {
    const content = typeof given === 'string' ? given : toStoredContent(given);
    const mounted = this.#mounted(path);
    if (mounted) {
      if (mounted.readOnly) throw new Error('Read-only file system');
      this.#announce(mounted);
      mounted.files.write(mounted.path, content);
      mounted.files.#stamp(mounted.path, this.#now);
      this.onChange?.(path);
      return;
    }
    const place = this.#followed(path);
    if (place !== path) {
      this.write(place, content);
      return;
    }
    const device = this.#special(path);
    if (device && device.kind !== 'folder') {
      this.#made?.write?.(path, asText(content));
      return;
    }
    this.#checkWritable(path);
    // Skip the folder check if the path already holds written text. This saves a search for each line that a program
    // appends.
    if (typeof this.#own?.get(path) !== 'string' && this.isFolder(path)) throw new Error('Is a directory');
    this.#own ??= new Map();
    this.#own.set(path, content);
    this.#tree?.add(path);
    this.#stamp(path);
    this.onChange?.(path);
  }

  /** Discards what was written to a generated file, so that reads return the generated content again. */
  revert(path: string): void {
    this.#own?.delete(path);
  }

  /** Returns true if a file was written here or lies in a mount, rather than coming from the image. */
  isWritten(path: string): boolean {
    return this.#mountAt(path) !== undefined || (this.#own?.get(path) ?? deleted) !== deleted;
  }

  /** Returns a path's metadata, or undefined if it doesn't exist. With `link`, a final symbolic link isn't followed. */
  stat(path: string, link = false): FileStat | undefined {
    const mounted = this.#mounted(path, link);
    if (mounted) {
      // A folder that leads to a nested mount exists even if this mount lacks it.
      const found =
        mounted.files.stat(mounted.path, link) ?? (this.isFolder(path) ? mounted.files.stat('/') : undefined);
      const isUsual = mounted.path === '/' && mounted.files.#facts?.get('/')?.mode === undefined;
      // A mount's initial files have no modification time, so use this file system's creation time.
      const modified = found?.modified || this.#born;
      return found && Object.assign(found, { modified }, isUsual && { mode: usualFolderMode(path) }); // keeps `size` lazy
    }
    const target = this.#links?.get(path);
    const facts = this.#facts?.get(path);
    const owner = { uid: facts?.uid ?? 0, gid: facts?.gid ?? 0, modified: facts?.modified ?? this.#born };
    if (target !== undefined && link) return { kind: 'link', size: target.length, mode: 0o777, target, ...owner };
    const place = link ? this.#inFolder(path) : this.#followed(path);
    if (place !== path) return this.stat(place, link);
    const special = this.#special(path);
    if (special) {
      const { target: leads, ...open } = special;
      // Following a link to a process's open file yields the device that the file refers to.
      return leads === undefined || link ? { ...special, ...owner } : { ...open, ...owner, kind: 'device' };
    }
    const content = this.#content(path);
    if (content !== undefined) {
      const fromImage = this.#own?.get(path) === undefined;
      const isText = typeof content === 'string';
      const mode = facts?.mode ?? usualFileMode(path, isText ? content : '', fromImage);
      if (mode & pipeBit) return { kind: 'pipe', size: 0, mode: mode & ~pipeBit, ...owner };
      return fileStat(path.startsWith('/proc/') ? '' : content, { mode, ...owner });
    }
    if (!this.isFolder(path)) return undefined;
    return { kind: 'folder', size: 4_096, mode: facts?.mode ?? usualFolderMode(path), ...owner };
  }

  /** Changes the mode, owner or modification time of a path. Throws like `write`. */
  change(path: string, facts: FileFacts): void {
    const mounted = this.#mounted(path);
    if (mounted) {
      if (mounted.readOnly) throw new Error('Read-only file system');
      this.#announce(mounted);
      mounted.files.change(mounted.path, facts);
      return;
    }
    const place = this.#followed(path);
    if (place !== path) {
      this.change(place, facts);
      return;
    }
    this.#checkWritable(path);
    this.#facts ??= new Map();
    const old = this.#facts.get(path);
    // A named pipe stays a pipe when its permissions change.
    const mode = facts.mode === undefined ? undefined : facts.mode | ((old?.mode ?? 0) & pipeBit);
    this.#facts.set(path, { ...old, ...facts, ...(mode !== undefined && { mode }) });
    this.onChange?.(path);
  }

  /** Creates a symbolic link. Throws like `write`. */
  link(path: string, target: string): void {
    const mounted = this.#mounted(path, true);
    if (mounted) {
      if (mounted.readOnly) throw new Error('Read-only file system');
      this.#announce(mounted);
      mounted.files.link(mounted.path, target);
      mounted.files.#stamp(mounted.path, this.#now);
      return;
    }
    const place = this.#inFolder(path);
    if (place !== path) {
      this.link(place, target);
      return;
    }
    this.#checkWritable(path);
    this.#ownLinks ??= new Map(this.#firstLinks);
    this.#ownLinks.set(path, target);
    this.#stamp(path);
    this.onChange?.(path);
  }

  /** Returns a symbolic link's target as written, or undefined if the path isn't a link. */
  readLink(path: string): string | undefined {
    const mounted = this.#mounted(path, true);
    if (mounted) return mounted.files.readLink(mounted.path);
    const place = this.#inFolder(path);
    return this.#links?.get(path) ?? (place === path ? this.#special(path)?.target : this.readLink(place));
  }

  /** Resolves all symbolic links in a path. */
  resolve(path: string): string {
    return this.#followed(path);
  }

  /** Follows all mounts, and returns the file system that really holds a path, with the path inside it. */
  origin(path: string): { readonly files: FileSystem; readonly path: string } {
    const place = this.#followed(path);
    const mounted = this.#mounted(place);
    return mounted ? mounted.files.origin(mounted.path) : { files: this, path: place };
  }

  /** Resolves the symbolic links in a path. Returns the path unchanged if the links form a cycle. */
  #followed(path: string): string {
    let place = path;
    for (let turn = 0; turn < 40; turn++) {
      const next = this.#pastLink(place);
      if (next === undefined) return place;
      place = next;
    }
    return path;
  }

  /** Follows one link. The target of a link in a mount is resolved in this file system, not in the mounted one. */
  #pastLink(path: string): string | undefined {
    const mount = this.#mountAt(path);
    if (!mount) return pastLastLink(path, this.#links);
    const { files, target } = mount;
    if (!files.#links?.size && files.#mounts.length === 0) return undefined;

    const folder = files.#followed(mount.source).replace(/^\/$/, '');
    return pastLinkBelow(path, target, (inside) => files.#targetAt(folder + inside));
  }

  /** Works like `readLink`, for a path whose parent folders aren't links. */
  #targetAt(path: string): string | undefined {
    const mount = this.#mountAt(path);
    if (!mount) return this.#links?.get(path);
    const { files, source, target } = mount;
    return files.#targetAt(files.#followed(source).replace(/^\/$/, '') + path.slice(target.length));
  }

  /** Resolves the symbolic links in a path's parent folder, but not in its last component. */
  #inFolder(path: string): string {
    const end = path.lastIndexOf('/');
    const folder = path.slice(0, end) || '/';
    const place = this.#followed(folder);
    return place === folder ? path : normalizePath(path.slice(end + 1), place);
  }

  /** Returns true if a path lies on a read-only file system or mount. */
  isReadOnly(path: string): boolean {
    return this.#mountAt(path)?.readOnly ?? (this.#readOnly && !path.startsWith('/dev/shm/'));
  }

  /** Returns true if a path is a mount point, which programs can't remove or replace. */
  isMountPoint(path: string): boolean {
    const isMade = path.startsWith('/etc/') && this.#made?.read(path) !== undefined;
    return isMade || this.#given?.has(path) === true || this.#mounts.some(({ target }) => target === path);
  }

  /** Returns true if a path lies in a mount of a subfolder, as with a bind mount. Volumes are mounted whole. */
  isBound(path: string): boolean {
    return Boolean(this.#mountAt(path)?.source);
  }

  #checkWritable(path: string): void {
    if (this.isReadOnly(path) || this.#given?.has(path) || (this.#made && isKernelPath(path)))
      throw new Error('Read-only file system');
  }

  #stamp(path: string, now = this.#now): void {
    if (!now) return;
    this.#facts ??= new Map();
    this.#facts.set(path, { ...this.#facts.get(path), modified: now() });
  }

  /** Adds a file that the container can't change. */
  give(at: string, content: string, facts: FileFacts = {}): void {
    const path = this.#followed(at);
    this.#given ??= new Map();
    this.#given.set(path, content);
    this.#facts ??= new Map();
    this.#facts.set(path, this.#now ? { modified: this.#now(), ...facts } : facts);
  }

  /** Removes a file, or a folder with all its content. Returns false if the path doesn't exist. */
  remove(path: string): boolean {
    const mounted = this.#mounted(path, true);
    if (mounted) {
      if (mounted.readOnly) throw new Error('Read-only file system');
      if (mounted.files.beforeChange) this.#announceRemoval(path);
      const removed = mounted.files.remove(mounted.path);
      if (removed) this.onChange?.(path);
      return removed;
    }
    if (this.#links?.has(path)) {
      this.#checkWritable(path);
      this.#ownLinks ??= new Map(this.#firstLinks);
      this.#ownLinks.delete(path);
      this.onChange?.(path);
      return true;
    }
    const place = this.#inFolder(path);
    if (place !== path) return this.remove(place);
    if (!this.exists(path)) return false;
    if (this.#given?.has(path) || (this.#made && this.#isMade(path))) throw new Error(busy);
    this.#checkWritable(path);
    this.#own ??= new Map();
    this.#facts?.delete(path);
    const links = [...(this.#links?.keys() ?? [])].filter((name) => name.startsWith(`${path}/`));
    if (links.length > 0) this.#ownLinks ??= new Map(this.#firstLinks);
    for (const name of links) this.#ownLinks!.delete(name);
    for (const name of path === '/' ? [] : [path, ...this.#below(path)]) {
      this.#folders?.delete(name);
      if (!this.#base?.has(name)) this.#own.delete(name);
      else this.#own.set(name, deleted);
    }
    if (path !== '/') this.#tree?.delete(path);
    // Keep the parent folder even if it is now empty.
    const parent = path.slice(0, path.lastIndexOf('/'));
    if (parent !== '' && !this.exists(parent)) {
      this.#folders ??= new Set();
      this.#folders.add(parent);
      this.#tree?.add(parent);
    }
    this.onChange?.(path);
    return true;
  }

  makeFolder(path: string): void {
    const mounted = this.#mounted(path);
    if (mounted) {
      if (mounted.readOnly) throw new Error('Read-only file system');
      this.#announce(mounted);
      const made = mounted.files.#missing(mounted.path);
      mounted.files.makeFolder(mounted.path);
      for (const folder of made) mounted.files.#stamp(folder, this.#now);
      return;
    }
    const place = this.#followed(path);
    if (place !== path) {
      this.makeFolder(place);
      return;
    }
    this.#checkWritable(path);
    if (this.#now) for (const folder of this.#missing(path)) this.#stamp(folder);
    this.#folders ??= new Set();
    this.#folders.add(path);
    this.#tree?.add(path);
    this.onChange?.(path);
  }

  /** Returns a folder's path followed by those of its missing ancestors. */
  #missing(path: string): readonly string[] {
    const above = normalizePath('..', path);
    return this.isFolder(above) ? [path] : [path, ...this.#missing(above)];
  }

  isFolder(path: string): boolean {
    if (path === '/') return true;
    const prefix = `${path}/`;
    if (this.#mounts.some((mount) => mount.target.startsWith(prefix))) return true;
    const mounted = this.#mounted(path);
    if (mounted) return mounted.path === '/' || mounted.files.isFolder(mounted.path);
    const place = this.#followed(path);
    if (place !== path) return this.isFolder(place);
    if (this.#folders?.has(path) || this.#special(path)?.kind === 'folder') return true;
    if (this.#hasContents(path)) return true;
    if (this.#given) for (const name of this.#givenPaths()) if (name.startsWith(prefix)) return true;
    if (this.#made) for (const name of this.#made.paths(path)) if (name.startsWith(prefix)) return true;
    return false;
  }

  exists(path: string): boolean {
    return this.#content(path) !== undefined || this.isFolder(path) || this.#special(path) !== undefined;
  }

  #special(path: string) {
    return this.#made?.special?.(path);
  }

  /** Returns the sorted names in a folder. */
  list(path: string): string[] {
    const mounted = this.#mounted(path);
    const place = mounted ? path : this.#followed(path);
    if (place !== path) return this.list(place);
    const prefix = path === '/' ? '/' : `${path}/`;
    const names = new Set(mounted?.files.list(mounted.path));
    const add = (name: string) => {
      if (name.startsWith(prefix) && name.length > prefix.length) names.add(name.slice(prefix.length).split('/')[0]!);
    };
    for (const mount of this.#mounts) add(mount.target);
    const shown = () => [...names].filter((name) => !this.#made?.hides?.(prefix + name)).sort();
    if (mounted) return shown();
    for (const tree of this.#trees())
      for (const name of tree.within(path)) if (this.#isThere(name) || this.#hasContents(name)) add(name);
    for (const name of this.#givenPaths()) add(name);
    for (const name of this.#made?.paths(path) ?? []) add(name);
    for (const link of this.#links?.keys() ?? []) add(link);
    countWork(names.size * stepsOf.folderEntry);
    return shown();
  }

  /** The number of bytes written by the container itself. */
  get writtenBytes(): number {
    let bytes = 0;
    for (const content of this.#own?.values() ?? []) bytes += content?.length ?? 0;
    return bytes;
  }

  /** The content of each written file, by path. */
  get written(): ReadonlyMap<string, Content | null> {
    return this.#own ?? new Map();
  }

  /** The paths of symbolic links that were added or changed, compared with the image. */
  get madeLinks(): readonly string[] {
    return [...(this.#links ?? [])].flatMap(([path, to]) => (this.#firstLinks?.get(path) === to ? [] : path));
  }

  /** The folders that were created explicitly. */
  get madeFolders(): ReadonlySet<string> {
    return this.#folders ?? noFolders;
  }

  /** Returns true if the image has a file or folder at a path, even if it was changed or removed later. */
  isOriginal(path: string): boolean {
    if (this.#base?.has(path) || this.#made?.read(path) !== undefined) return true;
    return path !== '/' && this.#base !== undefined && !treeOf(this.#base).below(path).next().done;
  }

  /** Returns true if there is a generated file at or below a path. */
  #isMade(path: string): boolean {
    for (const name of this.#made?.paths(path) ?? []) if (name === path || name.startsWith(`${path}/`)) return true;
    return false;
  }

  /** Returns the path indexes of the image and of the written files. They may still list removed paths. */
  #trees(): PathTree[] {
    const trees = this.#base ? [treeOf(this.#base)] : [];
    if (!this.#own && !this.#folders) return trees;
    this.#tree ??= new PathTree([...(this.#own?.keys() ?? []), ...(this.#folders ?? [])]);
    return [...trees, this.#tree];
  }

  *#below(folder: string): Iterable<string> {
    for (const tree of this.#trees()) yield* tree.below(folder);
  }

  /** Returns true if an indexed path is an existing file or an explicitly created folder. */
  #isThere(path: string): boolean {
    if (this.#folders?.has(path)) return true;
    return Boolean(this.#own?.has(path) || this.#base?.has(path)) && this.#content(path) !== undefined;
  }

  #hasContents(folder: string): boolean {
    if (!this.#trees().some((tree) => tree.hasFolder(folder))) return false;
    for (const name of this.#below(folder)) if (this.#isThere(name)) return true;
    return false;
  }

  *#givenPaths(): Iterable<string> {
    for (const name of this.#given?.keys() ?? []) if (this.#content(name) !== undefined) yield name;
  }

  #announce({ files, path }: { files: FileSystem; path: string }): void {
    if (this.writer) files.beforeChange?.(path, this.writer);
  }

  /** Announces each path that a removal deletes. It skips mount points, files they hide and read-only mounts. */
  #announceRemoval(path: string): void {
    const mounted = this.#mounted(path, true);
    if (!mounted || mounted.readOnly) return;
    if (this.stat(path, true)?.kind === 'folder')
      for (const name of this.list(path)) this.#announceRemoval(`${path}/${name}`);
    if (!this.#mounts.some(({ target }) => target === path)) this.#announce(mounted);
  }

  #mountAt(path: string): MountedFiles | undefined {
    // A machine has a mount for each volume, and V8 reads slowly past the end of a string.
    return this.#mounts.find(({ target }) =>
      path.length > target.length ? path[target.length] === '/' && path.startsWith(target) : path === target,
    );
  }

  /** Maps a path into its mount, or to undefined if it crosses a symlink. With `link`, a final one isn't followed. */
  #mounted(path: string, link = false): { files: FileSystem; path: string; readOnly: boolean } | undefined {
    const mount = this.#mountAt(path);
    if (!mount || (path !== mount.target && (link ? this.#inFolder(path) : this.#followed(path)) !== path))
      return undefined;
    const { files, source, target, readOnly } = mount;
    // If the mount's source is a symbolic link, the mount shows the link's target.
    const inside = (link && path === target ? files.#followed(source) : source) + path.slice(target.length);
    return { files, path: inside || '/', readOnly };
  }
}
