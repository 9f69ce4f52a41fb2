// Reads the files that a stack's services get, without a trial. They may name the stack itself, or other stacks' services.
import { decodeTextFile } from '../../formats/text';
import { toAbsolutePath } from '../compose/paths';
import type { ComposeConfig } from '../compose/types';
import type { ProjectDisk } from './disk';
import { staysInRepository } from './disk';

/** A mount with more entries, or a larger file, holds data and no settings. */
const limits = { entries: 100, bytes: 256 * 1024 };

/** Returns the texts of the configs and the mounted files below `root`. */
export async function readUsedTexts(config: ComposeConfig, root: string, disk: ProjectDisk): Promise<string[]> {
  const configs = Object.values(config.configs).flatMap(({ file }) => file ?? []);
  const mounts = Object.values(config.services).flatMap(({ volumes = [] }) =>
    volumes.flatMap(({ type, source }) => (type === 'bind' && source ? source : [])),
  );

  const texts: string[] = [];
  for (const path of new Set([...configs, ...mounts]))
    if (await staysInRepository(root, path, disk)) texts.push(...(await readTexts(path, disk)));
  return texts.filter((text) => !text.includes('\0'));
}

/** Reads a file, or the files in and below a folder. It follows no link in a folder, and skips hidden files. */
async function readTexts(start: string, disk: ProjectDisk): Promise<string[]> {
  const paths = [start];
  const files: string[] = [];
  for (const path of paths) {
    const { kind, size = 0 } = (await disk.stat(path)) ?? {};
    if (kind === 'file' && size > 0 && size <= limits.bytes) files.push(path);
    if (kind !== 'folder') continue;

    const entries = await disk.list(path).catch(() => []);
    if (paths.length + entries.length > limits.entries) return [];

    const visible = entries.filter((entry) => entry.kind !== 'link' && !entry.name.startsWith('.'));
    paths.push(...visible.map(({ name }) => toAbsolutePath(path, name)));
  }
  return Promise.all(files.map((file) => disk.read(file).then(decodeTextFile, () => '')));
}
