import fs from 'node:fs';
import { attempt } from '../../../api/errors';
import { keepFacts } from '../../../unix/files';
import { disk, fsPath } from '../disk';
import type { FileState } from './journal';

/** Changes to real files that can be rolled back. Nothing is deleted before `commit`. */
export class Transaction {
  readonly #undo: (() => void)[] = [];
  readonly #temporary: string[] = [];

  draft(original: string, folder: string, facts: FileState): string {
    const draft = this.#temporaryIn(folder);
    this.#undo.push(() => disk.remove(draft));
    fs.copyFileSync(original, fsPath(draft), fs.constants.COPYFILE_FICLONE);
    keepFacts(disk, draft, facts);
    return draft;
  }

  setAside(path: string, folder: string): string {
    const aside = this.#temporaryIn(folder);
    this.move(path, aside);
    return aside;
  }

  move(from: string, to: string): void {
    disk.rename!(from, to);
    this.#undo.push(() => disk.rename!(to, from));
  }

  create(path: string, make: () => void): void {
    make();
    this.#undo.push(() => (disk.readLink(path) ? disk.remove(path) : fs.rmdirSync(fsPath(path))));
  }

  setMode(path: string, mode: number): void {
    const old = disk.stat(path)!.mode;
    keepFacts(disk, path, { mode });
    this.#undo.push(() => keepFacts(disk, path, { mode: old }));
  }

  /** Writes the original content into the existing file, so that its other hard links are restored too. */
  overwrite(path: string, original: string, facts: FileState): void {
    const { mode, modified, uid, gid } = disk.stat(path)!;
    this.setMode(path, mode | 0o600);
    const old = fs.readFileSync(fsPath(path));
    this.#undo.push(() => writeInto(path, old, { mode, modified, uid, gid }));
    writeInto(path, fs.readFileSync(original), facts);
  }

  commit(): void {
    for (const path of this.#temporary) attempt(() => disk.remove(path));
  }

  /** Undoes all steps in reverse. A file that can't be moved back keeps its temporary name. */
  rollBack(): void {
    for (const step of this.#undo.toReversed()) attempt(step);
  }

  #temporaryIn(folder: string): string {
    const path = `${folder.replace(/\/$/, '')}/.swarmscope-${crypto.randomUUID()}`;
    this.#temporary.push(path);
    return path;
  }
}

/** Overwrites a file and truncates it last, so that the old content still has its space if the disk fills up. */
function writeInto(path: string, content: Uint8Array, facts: Parameters<typeof keepFacts>[2]): void {
  fs.writeFileSync(fsPath(path), content, { flag: 'r+' });
  const descriptor = fs.openSync(fsPath(path), 'r+');
  try {
    fs.ftruncateSync(descriptor, content.length);
  } finally {
    fs.closeSync(descriptor);
  }
  keepFacts(disk, path, facts);
}
