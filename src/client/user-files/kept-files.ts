// Carries the files of a shell that has no disk over a reload, as JSON.
import { isRecord } from '../../formats/collections';
import type { Files } from '../../simulation/unix/files';

/** An entry with neither a text nor a target is a folder. */
interface KeptFile {
  readonly mode: number;
  readonly text?: string;
  readonly target?: string;
}

/** The files by their paths. A folder comes before its contents. */
export type KeptFiles = Readonly<Record<string, KeptFile>>;

/** In bytes. A browser gives a tab about five megabytes, and the swarms need most of them. */
const largestFile = 2 ** 20;

/** Reads what is below the folders. `isComplete` is false if a file was too large. */
export function keepFiles(source: Files, folders: readonly string[]): { files: KeptFiles; isComplete: boolean } {
  const files: Record<string, KeptFile> = {};
  let isComplete = true;

  const waiting = [...folders];
  for (const folder of waiting) {
    for (const name of source.isFolder(folder) ? source.list(folder) : []) {
      const path = `${folder}/${name}`;
      const target = source.readLink(path);
      const { kind, size = 0, mode = 0 } = source.stat(path) ?? {};

      if (target !== undefined) files[path] = { mode, target };
      else if (kind === 'folder') {
        files[path] = { mode };
        waiting.push(path);
      } else if (size > largestFile) isComplete = false;
      else if (kind === 'file') files[path] = { mode, text: source.read(path) ?? '' };
    }
  }
  return { files, isComplete };
}

export function restoreFiles(files: Files, kept: KeptFiles): void {
  for (const [path, { mode, text, target }] of Object.entries(kept)) {
    if (target !== undefined) files.link(path, target);
    else if (text !== undefined) files.write(path, text);
    else if (!files.isFolder(path)) files.makeFolder(path);

    if (target === undefined) files.change(path, { mode });
  }
}

const isOptionalText = (value: unknown): boolean => value === undefined || typeof value === 'string';

const isKeptFile = (file: unknown): boolean =>
  isRecord(file) && typeof file.mode === 'number' && isOptionalText(file.text) && isOptionalText(file.target);

export const areKeptFiles = (value: unknown): value is KeptFiles =>
  isRecord(value) && Object.values(value).every(isKeptFile);
