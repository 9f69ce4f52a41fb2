import { asText } from '../../formats/octets';
import type { Files } from '../../simulation/unix/files';
import type { FileStat } from '../../simulation/unix/files/file-facts';
import { byteLength } from '../../simulation/unix/files/file-facts';
import { normalizePath, withoutLinks } from '../../simulation/unix/files/paths';

interface Entry {
  readonly stat: FileStat;
  /** The content of a file that was written. */
  readonly text?: string;
  /**
   * The underlying path with the file's content or the folder's other entries, so that a move or chmod copies nothing.
   */
  readonly source?: string | undefined;
  /** The entries of a folder that differ from those of its source; null for a removed one. */
  readonly children: Map<string, Entry | null>;
}

export interface OverlayChange {
  readonly path: string;
  readonly kind: 'created' | 'changed' | 'deleted';
}

const reasons = {
  EACCES: 'Permission denied',
  EEXIST: 'File exists',
  EINVAL: 'Invalid argument',
  EISDIR: 'Is a directory',
  ENOENT: 'No such file or directory',
  ENOTDIR: 'Not a directory',
  ENOTEMPTY: 'Directory not empty',
};
const failure = (code: keyof typeof reasons): Error => Object.assign(new Error(reasons[code]), { code });

const namesOf = (path: string): string[] => path.split('/').filter(Boolean);

/** A copy-on-write overlay that keeps all changes in memory. It rejects the same operations as a real disk. */
export class MemoryOverlay {
  readonly #root: Entry;

  constructor(
    private readonly below: Files,
    private readonly owner: Pick<FileStat, 'uid' | 'gid'>,
  ) {
    const stat: FileStat = { kind: 'folder', size: 4_096, mode: 0o755, uid: 0, gid: 0, modified: 0 };
    this.#root = { stat, source: '/', children: new Map() };
  }

  readonly files: Files = {
    read: (path) => {
      const { text, source } = this.#find(path) ?? {};
      return text ?? (source && this.below.read(source));
    },
    write: (path, content) => this.#write(path, asText(content), false),
    append: (path, text) => this.#write(path, text, true),
    denies: (path, bit) => this.#denies(path, bit),
    isWritten: () => true,
    stat: (path, link) => this.#find(path, !link)?.stat,
    change: (path, facts) => {
      const entry = this.#find(path);
      if (!entry) throw failure('ENOENT');
      this.#put(this.files.resolve(path), { ...entry, stat: { ...entry.stat, ...facts } });
    },
    link: (path, target) => this.#create(path, { ...this.#newFacts(0o777), kind: 'link', size: target.length, target }),
    readLink: (path) => this.#find(path, false)?.stat.target,
    resolve: (path) => this.#resolve(path, true),
    remove: (path) => {
      if (!this.#find(path, false)) return false;
      this.#put(this.#changedName(path), null);
      return true;
    },
    rename: (from, to) => {
      const [source, target] = [this.#changedName(from), this.#changedName(to)];
      const [entry, old] = [this.#at(source), this.#at(target)];
      if (!entry) throw failure('ENOENT');
      if (source === target) return;
      if (target.startsWith(`${source}/`)) throw failure('EINVAL');
      const isFolder = entry.stat.kind === 'folder';
      if (old && isFolder !== (old.stat.kind === 'folder')) throw failure(isFolder ? 'ENOTDIR' : 'EISDIR');
      if (this.#names(old).length > 0) throw failure('ENOTEMPTY');
      this.#put(target, entry);
      this.#put(source, null);
    },
    makeFolder: (path) => {
      if (this.files.isFolder(path)) return;
      this.files.makeFolder(normalizePath('..', path));
      this.#create(path, { ...this.#newFacts(0o755), kind: 'folder', size: 4_096 });
    },
    isFolder: (path) => this.#find(path)?.stat.kind === 'folder',
    exists: (path) => this.#find(path) !== undefined,
    list: (path) => this.#names(this.#find(path)),
  };

  /**
   * Returns the differences from the underlying files. A new or deleted folder is listed only if none of its entries is
   * listed.
   */
  changes(): readonly OverlayChange[] {
    const compare = (path: string, old: Entry | undefined, now: Entry | undefined): OverlayChange[] => {
      const names = new Set(
        old && now?.source === path ? now.children.keys() : [...this.#names(old), ...this.#names(now)],
      );
      const within = [...names]
        .sort()
        .flatMap((name) => compare(normalizePath(name, path), this.#child(old, name), this.#child(now, name)));
      if (old && now) return this.#areAlike(old, now) ? within : [{ path, kind: 'changed' }, ...within];
      return within.length > 0 || old === now ? within : [{ path, kind: old ? 'deleted' : 'created' }];
    };
    return compare('/', { ...this.#root, children: new Map() }, this.#root);
  }

  #write(path: string, more: string, appends: boolean): void {
    const old = this.#find(path)?.stat;
    if (old?.kind === 'device') return;
    if (old?.kind === 'folder') throw failure('EISDIR');
    if (this.#denies(old ? path : normalizePath('..', path), 2)) throw failure('EACCES');
    const [start = '', size] = appends && old ? [this.files.read(path), old.size] : ['', 0];
    const stat: FileStat = { ...this.#newFacts(old?.mode ?? 0o644), kind: 'file', size: size + byteLength(more) };
    this.#put(this.files.resolve(path), { stat, text: start + more, children: new Map() });
  }

  #areAlike(old: Entry, now: Entry): boolean {
    const [before, after] = [old.stat, now.stat];
    if (before.kind !== after.kind || before.mode !== after.mode || before.target !== after.target) return false;
    if (after.kind !== 'file' || old.source === now.source) return true;
    return now.text !== undefined && before.size === after.size && now.text === this.below.read(old.source!);
  }

  #newFacts(mode: number): Omit<FileStat, 'kind' | 'size'> {
    return { ...this.owner, mode, modified: Date.now() * 1_000 };
  }

  #denies(path: string, bit: 1 | 2 | 4): boolean {
    const { stat, source } = this.#find(path) ?? {};
    if (source && this.below.stat(source)?.mode === stat?.mode) return this.below.denies?.(source, bit) ?? false;
    if (!stat) return false;
    if (this.owner.uid !== 0) return (stat.mode & (bit << 6)) === 0;
    return bit === 1 && stat.kind === 'file' && (stat.mode & 0o111) === 0;
  }

  #child(folder: Entry | undefined, name: string): Entry | undefined {
    if (folder?.stat.kind !== 'folder') return undefined;
    if (folder.children.has(name) || !folder.source) return folder.children.get(name) ?? undefined;
    const source = normalizePath(name, folder.source);
    const stat = this.below.stat(source, true);
    return stat && { stat, source, children: new Map() };
  }

  #names(folder: Entry | undefined): string[] {
    if (folder?.stat.kind !== 'folder') return [];
    const all = new Set([...(folder.source ? this.below.list(folder.source) : []), ...folder.children.keys()]);
    return [...all].filter((name) => folder.children.get(name) !== null).sort();
  }

  /** Returns the entry at a path whose links are already resolved. */
  #at(place: string): Entry | undefined {
    return namesOf(place).reduce<Entry | undefined>((folder, name) => this.#child(folder, name), this.#root);
  }

  #resolve(path: string, followsLast: boolean): string {
    return withoutLinks({ readLink: (place) => this.#at(place)?.stat.target }, path, followsLast);
  }

  #find(path: string, followsLast = true): Entry | undefined {
    const plain = this.#at(normalizePath(path));
    if (plain && plain.stat.kind !== 'link') return plain;
    const entry = this.#at(this.#resolve(path, followsLast));
    // An entry that is still a link belongs to a cycle of links.
    return followsLast && entry?.stat.kind === 'link' ? undefined : entry;
  }

  /** Resolves a path that will be created or removed. Throws EACCES unless its folder is writable. */
  #changedName(path: string): string {
    const place = this.#resolve(path, false);
    if (this.#denies(normalizePath('..', place), 2)) throw failure('EACCES');
    return place;
  }

  #create(path: string, stat: FileStat): void {
    if (this.#find(path, false)) throw failure('EEXIST');
    this.#put(this.#changedName(path), { stat, children: new Map() });
  }

  #put(place: string, entry: Entry | null): void {
    const names = namesOf(place);
    const last = names.pop();
    if (last === undefined) throw failure('EACCES');
    let folder = this.#root;
    for (const name of names) {
      const next = this.#child(folder, name);
      if (next?.stat.kind !== 'folder') throw failure(next ? 'ENOTDIR' : 'ENOENT');
      folder.children.set(name, next);
      folder = next;
    }
    folder.children.set(last, entry);
  }
}
