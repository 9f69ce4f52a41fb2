// Reads a stack's name from its own files: one that calls its service `shop_api` works only as `shop`.
import { decodeTextFile } from '../../formats/text';
import type { LoadedStack } from '../compose/load';
import { toAbsolutePath } from '../compose/paths';
import { statedStackName } from '../language/stack-name';
import type { Candidate } from './candidates';
import type { ProjectDisk } from './disk';
import { staysInRepository } from './disk';
import { nameFromPath } from './names';
import type { Project, ProjectStack } from './types';

/** A mount with more entries, or a larger file, holds data and no settings. */
const limits = { entries: 100, bytes: 256 * 1024 };

/** Looks into the stack files, and into the configs and mounted files below `root`. */
async function readStatedName(
  { config, sources }: LoadedStack,
  root: string,
  disk: ProjectDisk,
): Promise<string | undefined> {
  const configs = Object.values(config.configs).flatMap(({ file }) => file ?? []);
  const mounts = Object.values(config.services).flatMap(({ volumes = [] }) =>
    volumes.flatMap(({ type, source }) => (type === 'bind' && source ? source : [])),
  );

  const texts = sources.map(({ document }) => document.text);
  for (const path of new Set([...configs, ...mounts]))
    if (await staysInRepository(root, path, disk)) texts.push(...(await readTexts(path, disk)));
  return statedStackName(texts, config);
}

/** Names files that the search hasn't seen, as it would. */
export async function guessName(loaded: LoadedStack, { files, project }: Unnamed, disk: ProjectDisk): Promise<string> {
  return (await readStatedName(loaded, project?.root ?? loaded.folder, disk)) ?? nameFromPath(files[0], loaded);
}

interface Unnamed extends Pick<ProjectStack, 'files'> {
  readonly project?: Project | undefined;
}

/** Returns the names that the stacks state. A deploy command's name wins, so those stacks aren't read. */
export async function readStatedNames(stacks: readonly Candidate[], root: string, disk: ProjectDisk) {
  const names = new Map<Candidate, string>();
  for (const stack of stacks.filter(({ deployed, matched }) => (deployed ?? matched)?.name === undefined)) {
    const name = await readStatedName(stack.loaded, root, disk);
    if (name !== undefined) names.set(stack, name);
  }
  return names;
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
