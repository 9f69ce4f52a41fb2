// Reads a stack's name from its own files: one that calls its service `shop_api` works only as `shop`.
import type { LoadedStack } from '../compose/load';
import { statedStackName } from '../language/stack-name';
import type { Candidate } from './candidates';
import type { ProjectDisk } from './disk';
import { nameFromPath } from './names';
import type { Project, ProjectStack } from './types';
import { readUsedTexts } from './used-texts';

async function readStatedName({ config, sources }: LoadedStack, root: string, disk: ProjectDisk) {
  const texts = sources.map(({ document }) => document.text);
  return statedStackName([...texts, ...(await readUsedTexts(config, root, disk))], config);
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
