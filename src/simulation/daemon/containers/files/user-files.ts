import type { FileFacts, FileStat } from '../../../unix/files/file-facts';
import { FileSystem } from '../../../unix/files/file-system';
import { parentOf } from '../../../unix/files/path-tree';

/** A container's files as a non-root user sees them, with permission bits enforced. */
export class UserFiles extends FileSystem {
  constructor(
    private readonly files: FileSystem,
    private readonly uid: number,
    private readonly gid: number,
    private readonly moreGroups: readonly number[] = [],
    /** Returns true if a path's owner is unknown and may be this user. */
    private readonly mayOwn?: (path: string) => boolean,
    private readonly onDenied?: (path: string) => void,
  ) {
    super();
    this.writer = files.writer;
  }

  /**
   * Returns a file's metadata for permission checks. A root-owned file that may really be the user's counts as the
   * user's.
   */
  #stat(path: string): FileStat | undefined {
    const stat = this.files.stat(path);
    return stat?.uid === 0 && this.mayOwn?.(path) ? { ...stat, uid: this.uid } : stat;
  }

  #deny(path: string): never {
    this.onDenied?.(path);
    throw new Error('Permission denied');
  }

  #may(stat: FileStat | undefined, bit: 1 | 2 | 4): boolean {
    if (!stat) return false;
    const shift = stat.uid === this.uid ? 6 : stat.gid === this.gid || this.moreGroups.includes(stat.gid) ? 3 : 0;
    return ((stat.mode >> shift) & bit) !== 0;
  }

  /** Returns true if the user may traverse all parent folders of a path. */
  #reaches(path: string): boolean {
    for (let folder = parentOf(path); folder !== '/'; folder = parentOf(folder)) {
      const stat = this.files.stat(folder);
      if (stat && !this.#may(stat, 1)) return false;
    }
    return true;
  }

  denies(path: string, bit: 1 | 2 | 4): boolean {
    const stat = this.#stat(path);
    return !this.#reaches(path) || (stat !== undefined && !this.#may(stat, bit));
  }

  #checkFolder(path: string, existing: FileStat | undefined): void {
    if (this.files.isReadOnly(path)) throw new Error('Read-only file system');
    const folder = this.#stat(parentOf(path));
    if (!folder && this.mayOwn?.(parentOf(path))) return;
    if (!this.#reaches(path) || !this.#may(folder, 2)) this.#deny(path);
    // In a sticky folder, only a file's owner may remove it.
    if (existing && folder && (folder.mode & 0o1000) !== 0 && existing.uid !== this.uid) this.#deny(path);
  }

  override read(path: string): string | undefined {
    return this.#reaches(path) && this.#may(this.files.stat(path), 4) ? this.files.read(path) : undefined;
  }

  override write(path: string, content: string): void {
    const existing = this.#stat(path);
    if (existing?.kind === 'file') {
      if (!this.#reaches(path) || !this.#may(existing, 2)) this.#deny(path);
      this.files.write(path, content);
      return;
    }
    if (!existing) this.#checkFolder(path, undefined);
    this.files.write(path, content);
    this.files.change(path, { uid: this.uid, gid: this.gid });
  }

  override isReadOnly(path: string): boolean {
    return this.files.isReadOnly(path);
  }

  override isMountPoint(path: string): boolean {
    return this.files.isMountPoint(path);
  }

  override isBound(path: string): boolean {
    return this.files.isBound(path);
  }

  override isWritten(path: string): boolean {
    return this.files.isWritten(path);
  }

  override stat(path: string, link = false): FileStat | undefined {
    return this.#reaches(path) ? this.files.stat(path, link) : undefined;
  }

  override change(path: string, facts: FileFacts): void {
    const found = this.#stat(path);
    const owner = found?.uid === this.uid;
    if (!owner || (facts.uid !== undefined && facts.uid !== this.uid)) throw new Error('Operation not permitted');
    this.files.change(path, facts);
  }

  override link(path: string, target: string): void {
    this.#checkFolder(path, undefined);
    this.files.link(path, target);
  }

  override resolve(path: string): string {
    return this.files.resolve(path);
  }

  override readLink(path: string): string | undefined {
    return this.files.readLink(path);
  }

  override give(path: string, content: string, facts?: FileFacts): void {
    this.files.give(path, content, facts);
  }

  override remove(path: string): boolean {
    const existing = this.files.stat(path, true);
    if (existing) this.#checkFolder(path, existing);
    return this.files.remove(path);
  }

  override makeFolder(path: string): void {
    let nearest = path;
    while (!this.files.isFolder(parentOf(nearest))) nearest = parentOf(nearest);
    // Skip the permission check where owners are unknown, since the real image may have this folder already.
    if (!this.mayOwn?.(nearest)) this.#checkFolder(nearest, undefined);
    const made: string[] = [];
    for (let folder = path; folder !== parentOf(nearest); folder = parentOf(folder)) made.push(folder);
    this.files.makeFolder(path);
    for (const folder of made) this.files.change(folder, { uid: this.uid, gid: this.gid });
  }

  override isFolder(path: string): boolean {
    return this.files.isFolder(path);
  }

  override exists(path: string): boolean {
    return this.#reaches(path) && this.files.exists(path);
  }

  override list(path: string): string[] {
    return this.#reaches(path) && this.#may(this.files.stat(path), 4) ? this.files.list(path) : [];
  }
}
