import type { LabFile, LabFiles } from '../../api';
import { labFileFromText } from '../../client/user-files/user-files';
import type { Files } from '../../simulation/unix/files';
import type { ComposeConfig } from '../../stack/compose/types';
import { findOwnMounts } from '../complete/fitting/fitting-cluster';
import type { TrialCluster } from './trial-cluster';

/** A mount above these limits is assumed to hold data, which no server needs in order to start. */
export const mountLimits = { files: 500, bytes: 4 * 1024 ** 2 };

/** File contents by mounted path. */
export type MountedFiles = ReadonlyMap<string, LabFiles>;

/** Reads the local files that a stack's services mount. Skips folders that are empty or hold only hidden files. */
export function mountedFiles(config: ComposeConfig, disk?: Files): MountedFiles {
  const found = new Map<string, LabFiles>();
  for (const source of disk ? localMounts(config) : []) {
    const entries = listMount(disk!, source);
    if (entries === 'too large' || entries.every(({ isFolder }) => isFolder)) continue;

    const read = ({ path, isFolder, mode }: MountEntry): LabFile =>
      isFolder || labFileFromText(disk!.read(path) ?? '', mode);
    found.set(source, Object.fromEntries(entries.map((entry) => [entry.path, read(entry)])));
  }
  return found;
}

/** Returns the local paths that `mountedFiles` skips for their size. */
export const oversizedMounts = (config: ComposeConfig, disk?: Files): string[] =>
  disk ? localMounts(config).filter((path) => listMount(disk, path) === 'too large') : [];

const localMounts = (config: ComposeConfig): string[] => findOwnMounts(config).filter((path) => path.startsWith('/'));

interface MountEntry {
  readonly path: string;
  readonly isFolder: boolean;
  readonly mode: number;
}

function listMount(disk: Files, source: string): MountEntry[] | 'too large' {
  const entries: MountEntry[] = [];
  let bytes = 0;
  const paths = [source];
  for (const path of paths) {
    const { kind, size = 0, mode = 0 } = disk.stat(path) ?? {};
    if (kind === 'folder') {
      const names = disk.list(path).filter((name) => !name.startsWith('.'));
      paths.push(...names.map((name) => `${path}/${name}`));
    } else if (kind === 'file') bytes += size;
    else continue;

    entries.push({ path, isFolder: kind === 'folder', mode });
    if (paths.length > mountLimits.files || bytes > mountLimits.bytes) return 'too large';
  }
  return entries;
}

/** Pictures and fonts are most of a mounted folder's bytes, and no result of a plan depends on more than their start. */
const mediaName = /\.(png|jpe?g|gif|webp|avif|ico|woff2?|[ot]tf)$/i;
const mediaStart = 64;

/** Cuts off the pictures and fonts, which a plan would copy to each machine for nothing. */
export function shortenMedia(files: MountedFiles): MountedFiles {
  const shorten = (path: string, file: LabFiles[string]) => {
    if (!mediaName.test(path)) return file;

    const text = textOfLabFile(file).slice(0, mediaStart);
    if (typeof file === 'string') return text;
    return file && file !== true && 'mode' in file ? { ...file, text } : file;
  };

  const shortenAll = (contents: LabFiles): LabFiles =>
    Object.fromEntries(Object.entries(contents).map(([path, file]) => [path, shorten(path, file)]));
  return new Map([...files].map(([source, contents]) => [source, shortenAll(contents)]));
}

/** Copies the files to every machine, as a user would have to. */
export async function copyMountedFiles(trial: TrialCluster, files: MountedFiles): Promise<void> {
  if (files.size === 0 || trial.isExact) return;
  const { nodes, lab } = trial.client;
  for (const { ID } of await nodes.list()) for (const contents of files.values()) await lab.storeFiles(ID, contents);
}

export function textOfLabFile(file: LabFiles[string]): string {
  if (typeof file === 'string') return file;

  return (file && file !== true && 'text' in file && file.text) || '';
}
