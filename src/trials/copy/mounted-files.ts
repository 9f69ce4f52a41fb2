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
  for (const path of disk ? localMounts(config) : []) {
    const contents = contentsOf(disk!, path);
    if (typeof contents === 'object') found.set(path, contents);
  }
  return found;
}

/** Returns the local paths that `mountedFiles` skips for their size. */
export const oversizedMounts = (config: ComposeConfig, disk?: Files): string[] =>
  disk ? localMounts(config).filter((path) => contentsOf(disk, path) === 'too large') : [];

const localMounts = (config: ComposeConfig): string[] => findOwnMounts(config).filter((path) => path.startsWith('/'));

function contentsOf(disk: Files, source: string): LabFiles | 'too large' | undefined {
  const contents: Record<string, LabFile> = {};
  let files = 0;
  let bytes = 0;
  const paths = [source];
  for (const path of paths) {
    const { kind, size = 0, mode = 0 } = disk.stat(path) ?? {};
    if (kind === 'folder') {
      contents[path] = true;
      const names = disk.list(path).filter((name) => !name.startsWith('.'));
      paths.push(...names.map((name) => `${path}/${name}`));
    } else if (kind === 'file') {
      files++;
      bytes += size;
      if (bytes <= mountLimits.bytes) contents[path] = labFileFromText(disk.read(path) ?? '', mode);
    }
    if (paths.length > mountLimits.files || bytes > mountLimits.bytes) return 'too large';
  }
  return files > 0 ? contents : undefined;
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
