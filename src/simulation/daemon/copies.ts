import type { LabFiles, LabFingerprints } from '../../api';
import { isAppended, isLink, isOwned } from '../../api';
import { isAtOrBelow } from '../../formats/paths';
import { hashText } from '../runtime/hash';
import type { Files } from '../unix/files';

type UserFile = LabFiles[string];

const folderPrint = 'folder';

/** Returns a fingerprint of a file's version. The fingerprint of a regular file starts with its length. */
export function fileFingerprint(file: UserFile): string | undefined {
  if (file === null) return undefined;
  if (isLink(file)) return `link ${file.link}`;
  if (typeof file === 'string') return fileFingerprint({ text: file, mode: 0o644 });
  if (file === true || file.text === undefined) return folderPrint;
  const { mode = 0 } = isOwned(file) ? file.facts : file;
  return `${file.text.length} ${hashText(file.text)} ${hashText(file.text, 1)}${mode & 0o111 ? ' program' : ''}`;
}

const withoutMode = (print: string | undefined): string | undefined => print?.replace(/ program$/, '');

/**
 * Returns true if the file at a path has this fingerprint, ignoring its mode. Without a fingerprint, returns true if
 * the path is missing.
 */
export function hasFingerprint(files: Files, path: string, print: string | undefined): boolean {
  if (print === undefined) return files.stat(path, true) === undefined;
  if (print === folderPrint) return files.isFolder(path);
  if (print.startsWith('link ')) return print === `link ${files.readLink(path)}`;
  return files.stat(path)?.kind === 'file' && fileFingerprint(files.read(path) ?? '') === withoutMode(print);
}

/**
 * Tracks which versions of the user's files a machine has received for its mounts. Containers may have changed those
 * copies since.
 */
export class FileCopies {
  #prints = new Map<string, string>();

  constructor(private readonly files: Files) {}

  get state(): LabFingerprints | undefined {
    return this.#prints.size > 0 ? Object.fromEntries(this.#prints) : undefined;
  }

  restore(stored: LabFingerprints = {}): void {
    this.#prints = new Map(Object.entries(stored).map(([path, print]) => [path, String(print)]));
  }

  has(path: string): boolean {
    return this.#prints.has(path);
  }

  get(path: string): string | undefined {
    return this.#prints.get(path);
  }

  /**
   * Returns true if the machine has changed its copy of a user's file. Always returns false for a folder, even if files
   * were added to it.
   */
  isChanged(path: string): boolean {
    return this.get(path) !== folderPrint && !hasFingerprint(this.files, path, this.get(path));
  }

  at(path: string): LabFingerprints {
    return Object.fromEntries([...this.#prints].filter(([tracked]) => isAtOrBelow(tracked, path)));
  }

  /**
   * Records the version of a user's file that the machine has received. A null file drops the records at and below the
   * path.
   */
  record(path: string, file: UserFile): void {
    const print = fileFingerprint(file);
    if (print !== undefined) this.#prints.set(path, print);
    else if ((this.#prints.get(path) ?? folderPrint) !== folderPrint) this.#prints.delete(path);
    else for (const tracked of Object.keys(this.at(path))) this.#prints.delete(tracked);
  }

  /**
   * Returns true if a path can be overwritten without losing data: it holds the unchanged copy of a user's file, an
   * empty folder that the user sent, or nothing.
   */
  isUntouched(path: string): boolean {
    const [link, kind] = [this.files.readLink(path), this.files.stat(path, true)?.kind];
    const folder = path.slice(0, path.lastIndexOf('/'));
    // A container may have replaced the user's folder with a file or link.
    const isInCopy = this.#prints.get(folder) === folderPrint && this.files.stat(folder, true)?.kind === 'folder';
    if (!this.has(path) && !isInCopy) return false;
    if (kind === 'folder' && this.files.list(path).length > 0) return false;
    const found = link !== undefined ? { link } : kind && (kind === 'folder' || (this.files.read(path) ?? ''));
    return fileFingerprint(found ?? null) === withoutMode(this.#prints.get(path));
  }

  /**
   * Adjusts an append to a user's file so that it matches this machine's copy of the file. Another client may already
   * have sent some of the appended lines, or different ones.
   */
  adaptToMachine(path: string, file: UserFile): UserFile {
    const print = withoutMode(this.#prints.get(path));
    if (!isAppended(file) || print === undefined) return file;
    const { known, ...whole } = file;
    if (this.isUntouched(path)) return { mode: 0o644, ...whole };
    const got = Number.parseInt(print, 10);
    return got > known && fileFingerprint(file.text.slice(0, got)) === print ? { ...file, known: got } : file;
  }
}
