import type { Content } from '../../../formats/lazy-bytes';
import { LazyBytes, longestText } from '../../../formats/lazy-bytes';
import { asText, bytesOf, toStoredContent } from '../../../formats/octets';
import type { Micros } from '../../runtime';
import type { FileFacts, FileStat } from './file-facts';
import { fileStat, pipeBit, usualFileMode, usualFolderMode } from './file-facts';
import type { MadeFiles } from './made';
import { isKernels } from './made';
import { PathTree, treeOf } from './path-tree';
import { normalizePath, pastLastLink, pastLinkBelow } from './paths';

/** A volume or host folder shown at a path of a container. */
export interface MountedFiles {
  /** Absolute, without a final slash. */
  readonly target: string;
  readonly files: FileSystem;
  /** Folder of `files` that is shown; empty: its root. */
  readonly source: string;
  readonly readOnly: boolean;
}

export interface FileSystemLayers {
  /** The image's files; shared by all its containers and never written. */
  readonly base?: ReadonlyMap<string, Content>;
  /** Modes and owners of the image's files. */
  readonly facts?: Readonly<Record<string, FileFacts>> | undefined;
  /** Its symbolic links with their targets; shared as the files are. */
  readonly links?: ReadonlyMap<string, string> | undefined;
  /** Files whose content is made when it is read, as /etc/hosts: mounts that can be written but not taken away. */
  readonly made?: MadeFiles;
  readonly mounts?: readonly MountedFiles[];
  /** Time for what is written; without it nothing has a time. */
  readonly now?: () => Micros;
  /** Time of what was there from the beginning. */
  readonly born?: Micros;
  /** Nothing but mounts and /dev/shm can be written. */
  readonly readOnly?: boolean;
  /** A folder that is there from the beginning. */
  readonly folder?: string | undefined;
}

/** What was written into a file system, as it is stored. All by absolute path. */
export interface StoredFiles {
  /** Contents; null where a file of the image was taken away. */
  readonly files?: Readonly<Record<string, Content | null>>;
  readonly folders?: readonly string[];
  /** Symbolic links with their targets. */
  readonly links?: Readonly<Record<string, string>>;
  readonly facts?: Readonly<Record<string, FileFacts>>;
  /** What is in memory alone, by the place where it is mounted. */
  readonly mounted?: Readonly<Record<string, StoredFiles>>;
}

/** A container as the author of changes. */
export interface Writer {
  /** It has run a program that is only imitated: its files may only look like the real ones. */
  standsIn: boolean;
}

export { normalizePath };

export const busy = 'Device or resource busy';
const deleted = null;
const noFolders: ReadonlySet<string> = new Set();

/**
 * Files by absolute path: what was written over a shared base. Folders exist when something is in them or when they
 * were made. Nothing is stored until something is written, so an idle container costs nothing.
 */
export class FileSystem {
  readonly #base: ReadonlyMap<string, Content> | undefined;
  readonly #made: MadeFiles | undefined;
  readonly #mounts: readonly MountedFiles[];
  #own: Map<string, Content | typeof deleted> | undefined;
  #folders: Set<string> | undefined;
  /** The paths of both, from the first question about a folder on. */
  #tree: PathTree | undefined;
  /** Called after every change with its path: health probes that look at files wake by it. */
  onChange: ((path: string) => void) | undefined;
  /** Called before a container changes what is at a path through a mount. */
  beforeChange: ((path: string, writer: Writer) => void) | undefined;
  /** Gives the text that an empty file has when it is read through a mount. */
  live: ((path: string) => string | undefined) | undefined;
  /** The container whose files these are, if it can change a folder of a machine. */
  writer: Writer | undefined;
  /** Paths that others put there and that cannot be written (secrets, configs). */
  #given: Map<string, string> | undefined;
  #facts: Map<string, FileFacts> | undefined;
  /** All symbolic links with their targets, once they aren't the image's own any more. */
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

  /** What was written; `inMemory` names the mounts whose files nobody else has. */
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

  /** Takes over what was stored, in place of what was written so far. */
  restore({ files = {}, folders = [], links, facts = {}, mounted = {} }: StoredFiles): void {
    this.#ownLinks = links && new Map(Object.entries(links));
    // Earlier releases had a folder where the link /var/run is.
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

  /** Content of a file; undefined when there is none at the path. */
  read(path: string): string | undefined {
    const content = this.#content(path);
    return content === undefined ? undefined : asText(content);
  }

  /** As `read`, in bytes. */
  bytes(path: string): Uint8Array | undefined {
    const content = this.#content(path);
    return typeof content === 'string' ? bytesOf(content) : content?.all();
  }

  /** As `bytes`, without reading many bytes that stand elsewhere. */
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

  /** Throws the text of the reason (`Read-only file system`, `Is a directory`). */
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
    // A path with a written text isn't a folder. This spares a search for each line that a program appends.
    if (typeof this.#own?.get(path) !== 'string' && this.isFolder(path)) throw new Error('Is a directory');
    this.#own ??= new Map();
    this.#own.set(path, content);
    this.#tree?.add(path);
    this.#stamp(path);
    this.onChange?.(path);
  }

  /** Forgets what was written over a file that is made when it is read. */
  revert(path: string): void {
    this.#own?.delete(path);
  }

  /** Whether a file was written here, and is not the image's. */
  isWritten(path: string): boolean {
    return this.#mountAt(path) !== undefined || (this.#own?.get(path) ?? deleted) !== deleted;
  }

  /** What `stat` tells; `link`: of a link itself. Undefined when there is nothing at the path. */
  stat(path: string, link = false): FileStat | undefined {
    const mounted = this.#mounted(path, link);
    if (mounted) {
      // A folder on the way to another mount is there, whatever this one has.
      const found =
        mounted.files.stat(mounted.path, link) ?? (this.isFolder(path) ? mounted.files.stat('/') : undefined);
      const isUsual = mounted.path === '/' && mounted.files.#facts?.get('/')?.mode === undefined;
      // A mount has no time for what it had from the start.
      const modified = found?.modified || this.#born;
      return found && Object.assign(found, { modified }, isUsual && { mode: usualFolderMode(path) }); // size stays lazy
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
      // A link to an open file of a process leads to where that file goes.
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

  /** Changes mode, owner or time of what is at a path. Throws like `write`. */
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
    // A pipe stays one, whoever may use it.
    const mode = facts.mode === undefined ? undefined : facts.mode | ((old?.mode ?? 0) & pipeBit);
    this.#facts.set(path, { ...old, ...facts, ...(mode !== undefined && { mode }) });
    this.onChange?.(path);
  }

  /** Makes a symbolic link. Throws like `write`. */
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

  /** Where a symbolic link leads, as it was made; undefined for what is none. */
  readLink(path: string): string | undefined {
    const mounted = this.#mounted(path, true);
    if (mounted) return mounted.files.readLink(mounted.path);
    const place = this.#inFolder(path);
    return this.#links?.get(path) ?? (place === path ? this.#special(path)?.target : this.readLink(place));
  }

  /** The path of what a path leads to, without symbolic links. */
  resolve(path: string): string {
    return this.#followed(path);
  }

  /** The file system that has what is at a path, behind all mounts, and its path there. */
  origin(path: string): { readonly files: FileSystem; readonly path: string } {
    const place = this.#followed(path);
    const mounted = this.#mounted(place);
    return mounted ? mounted.files.origin(mounted.path) : { files: this, path: place };
  }

  /** The place that a path means once its symbolic links are followed; of a circle, the path itself. */
  #followed(path: string): string {
    let place = path;
    for (let turn = 0; turn < 40; turn++) {
      const next = this.#pastLink(place);
      if (next === undefined) return place;
      place = next;
    }
    return path;
  }

  /** Follows one link. A link in a mount is only a text: it leads to these files, and not to those that it lies among. */
  #pastLink(path: string): string | undefined {
    const mount = this.#mountAt(path);
    if (!mount) return pastLastLink(path, this.#links);
    const { files, source, target } = mount;
    const folder = files.#followed(source).replace(/^\/$/, '');
    return pastLinkBelow(path, target, (inside) => files.#targetAt(folder + inside));
  }

  /** As `readLink`, for a path whose folders aren't links. */
  #targetAt(path: string): string | undefined {
    const mount = this.#mountAt(path);
    if (!mount) return this.#links?.get(path);
    const { files, source, target } = mount;
    return files.#targetAt(files.#followed(source).replace(/^\/$/, '') + path.slice(target.length));
  }

  /** The path of something in the folder that its path leads to. */
  #inFolder(path: string): string {
    const end = path.lastIndexOf('/');
    const folder = path.slice(0, end) || '/';
    const place = this.#followed(folder);
    return place === folder ? path : normalizePath(path.slice(end + 1), place);
  }

  /** Whether nobody can write where a path is. */
  isReadOnly(path: string): boolean {
    return this.#mountAt(path)?.readOnly ?? (this.#readOnly && !path.startsWith('/dev/shm/'));
  }

  /** Whether something is mounted at a path: a program can't take that away, or put another file in its place. */
  isMountPoint(path: string): boolean {
    const isMade = path.startsWith('/etc/') && this.#made?.read(path) !== undefined;
    return isMade || this.#given?.has(path) === true || this.#mounts.some(({ target }) => target === path);
  }

  /** Whether a path shows a part of other files, as a bind mount does. A volume is shown whole. */
  isBound(path: string): boolean {
    return Boolean(this.#mountAt(path)?.source);
  }

  #checkWritable(path: string): void {
    if (this.isReadOnly(path) || this.#given?.has(path) || (this.#made && isKernels(path)))
      throw new Error('Read-only file system');
  }

  #stamp(path: string, now = this.#now): void {
    if (!now) return;
    this.#facts ??= new Map();
    this.#facts.set(path, { ...this.#facts.get(path), modified: now() });
  }

  /** Puts a file there that the container cannot change. */
  give(at: string, content: string, facts: FileFacts = {}): void {
    const path = this.#followed(at);
    this.#given ??= new Map();
    this.#given.set(path, content);
    this.#facts ??= new Map();
    this.#facts.set(path, this.#now ? { modified: this.#now(), ...facts } : facts);
  }

  /** Takes a file, or a folder with all in it, away; false when there is nothing at the path. */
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
    // A folder that became empty is still there.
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

  /** A folder, and the missing ones above it. */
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

  /** Names in a folder, sorted. */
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
    return shown();
  }

  /** Bytes written by the container itself. */
  get writtenBytes(): number {
    let bytes = 0;
    for (const content of this.#own?.values() ?? []) bytes += content?.length ?? 0;
    return bytes;
  }

  /** The written files: path -> content. */
  get written(): ReadonlyMap<string, Content | null> {
    return this.#own ?? new Map();
  }

  /** Paths of the symbolic links that were made since. */
  get madeLinks(): readonly string[] {
    return [...(this.#links ?? [])].flatMap(([path, to]) => (this.#firstLinks?.get(path) === to ? [] : path));
  }

  /** Folders that were made. */
  get madeFolders(): ReadonlySet<string> {
    return this.#folders ?? noFolders;
  }

  /** Whether the image has a file or folder at a path, whatever became of it. */
  isOriginal(path: string): boolean {
    if (this.#base?.has(path) || this.#made?.read(path) !== undefined) return true;
    return path !== '/' && this.#base !== undefined && !treeOf(this.#base).below(path).next().done;
  }

  /** Whether something at a path, or below it, is made when it is read. */
  #isMade(path: string): boolean {
    for (const name of this.#made?.paths(path) ?? []) if (name === path || name.startsWith(`${path}/`)) return true;
    return false;
  }

  /** The trees of the image and of what was written. They also have paths where nothing is any more. */
  #trees(): PathTree[] {
    const trees = this.#base ? [treeOf(this.#base)] : [];
    if (!this.#own && !this.#folders) return trees;
    this.#tree ??= new PathTree([...(this.#own?.keys() ?? []), ...(this.#folders ?? [])]);
    return [...trees, this.#tree];
  }

  *#below(folder: string): Iterable<string> {
    for (const tree of this.#trees()) yield* tree.below(folder);
  }

  /** Whether a path of the trees is a file, or a folder that was made. */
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

  /** A real kernel removes no place of a mount, nothing that one covers, and nothing in one that is read-only. */
  #announceRemoval(path: string): void {
    const mounted = this.#mounted(path, true);
    if (!mounted || mounted.readOnly) return;
    if (this.stat(path, true)?.kind === 'folder')
      for (const name of this.list(path)) this.#announceRemoval(`${path}/${name}`);
    if (!this.#mounts.some(({ target }) => target === path)) this.#announce(mounted);
  }

  #mountAt(path: string): MountedFiles | undefined {
    return this.#mounts.find(({ target }) => path === target || path.startsWith(`${target}/`));
  }

  /** The place of a path in a mount, unless a link leads elsewhere first. `link`: a link at its end is meant itself. */
  #mounted(path: string, link = false): { files: FileSystem; path: string; readOnly: boolean } | undefined {
    const mount = this.#mountAt(path);
    if (!mount || (path !== mount.target && (link ? this.#inFolder(path) : this.#followed(path)) !== path))
      return undefined;
    const { files, source, target, readOnly } = mount;
    // A mount of a link shows what that leads to.
    const inside = (link && path === target ? files.#followed(source) : source) + path.slice(target.length);
    return { files, path: inside || '/', readOnly };
  }
}
