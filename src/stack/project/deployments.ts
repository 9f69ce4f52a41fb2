// Finds out from a repository's own deploy commands which files are which stack.
import { groupBy } from '../../formats/collections';
import { decodeTextFile } from '../../formats/text';
import { folderOf, toAbsolutePath } from '../compose/paths';
import type { DeployCommand } from './deploy-commands';
import { anyVariable, deployCommandsIn, deployStepsIn, stackAction } from './deploy-commands';
import type { ProjectDisk } from './disk';
import { baseName, pathParts, relativePath, sharedEnd } from './disk';
import { isForTests, subjectOf } from './names';
import type { ProjectStack } from './types';

export interface Deployment {
  readonly files: ProjectStack['files'];
  readonly name: string | undefined;
  /** The file with the command. */
  readonly script: string;
}

const script = /\.(?:sh|bash|zsh|ps1|mk|just)$|^(?:[^.]+|package\.json)$/i;
const manual = /\.(?:md|markdown|rst|adoc)$|^readme/i;
const pipeline =
  /(?:^|\/)(?:\.\w+\/workflows\/[^/]+|\.(?:circleci|woodpecker)\/[^/]+|\.gitlab-ci|\.drone|\.woodpecker|[\w-]*pipelines|taskfile)\.ya?ml$/i;

/** The search reads this many scripts and manuals, the nearest to the top first, and none that is larger. */
export const scriptLimits = { files: 1_000, bytes: 256 * 1024 };

/**
 * Returns the deployments of `stackFiles` that the commands in `files` make, the most credible first. A list of files
 * that has several names appears once.
 */
export async function findDeployments(
  root: string,
  files: readonly string[],
  stackFiles: readonly string[],
  disk: ProjectDisk,
): Promise<Deployment[]> {
  const byName = groupBy(stackFiles, baseName);
  const found: (Deployment & { readonly rank: number })[] = [];

  for (const path of filesWithCommands(root, files)) {
    for (const command of await commandsOf(path, disk)) {
      const folders = [folderOf(path), root];
      const resolved: (string | undefined)[] = [];
      for (const file of command.files)
        resolved.push(await resolve(file, command.folder, folders, byName.get(baseName(file)) ?? [], disk));

      const [first, ...overrides] = resolved.flatMap((file) => file ?? []);
      if (first === undefined || resolved.includes(undefined)) continue;

      found.push({ files: [first, ...overrides], name: command.name, script: path, rank: rankOf(command, path) });
    }
  }

  found.sort((a, b) => a.rank - b.rank);
  return [...groupBy(found, ({ files }) => files.join('\n')).values()].flatMap((same) => {
    const named = same.find(({ name }) => name !== undefined) ?? same[0];
    return named ? [{ files: named.files, name: named.name, script: named.script }] : [];
  });
}

export function filesWithCommands(root: string, files: readonly string[]): string[] {
  const mayHaveCommands = (path: string) =>
    script.test(baseName(path)) || manual.test(baseName(path)) || pipeline.test(relativePath(root, path));

  return files
    .filter(mayHaveCommands)
    .sort((a, b) => pathParts(a).length - pathParts(b).length)
    .slice(0, scriptLimits.files);
}

/** Returns no text for a file that is unreadable or too large. */
export async function readScript(path: string, disk: ProjectDisk): Promise<string> {
  if (((await disk.stat(path))?.size ?? 0) > scriptLimits.bytes) return '';

  return disk.read(path).then(decodeTextFile, () => '');
}

async function commandsOf(path: string, disk: ProjectDisk): Promise<DeployCommand[]> {
  const text = await readScript(path, disk);
  const steps = !manual.test(baseName(path)) && stackAction.test(text) ? deployStepsIn(text) : [];
  return text.includes('stack') ? [...deployCommandsIn(text), ...steps] : steps;
}

/** A command for production counts more than one for a test, and one that runs counts more than one in a manual. */
function rankOf({ name = '', files }: DeployCommand, path: string): number {
  const names = [name, ...files.map(baseName), baseName(path)];
  return 2 * Number(isForTests(names.join('/'))) + Number(manual.test(baseName(path)));
}

/**
 * Returns the one of `namesakes` that a command means. Its path starts at one of `folders`, or else it is that of a
 * copy on a server, which ends like the repository's.
 */
async function resolve(
  written: string,
  changedTo: string | undefined,
  folders: readonly string[],
  namesakes: readonly string[],
  disk: ProjectDisk,
): Promise<string | undefined> {
  const isRelative = !written.startsWith('/') && !written.startsWith(anyVariable);
  const paths = changedTo !== undefined && isRelative ? [`${changedTo}/${written}`, written] : [written];

  for (const file of paths.flatMap((path) => folders.map((folder) => toAbsolutePath(folder, path)))) {
    if (namesakes.includes(file)) return file;
    if (isRelative && (await disk.stat(file))) return undefined;
  }

  const longest = Math.max(...namesakes.map((file) => sharedEnd(file, paths[0] ?? '')));
  const [only, another] = namesakes.filter((file) => sharedEnd(file, paths[0] ?? '') === longest);
  if (only === undefined || another !== undefined) return undefined;

  // Many stacks have a file called `stack.yml`, so its name alone says little in a subfolder.
  const isDistinct = longest > 1 || subjectOf(baseName(only)) !== '' || folders.includes(folderOf(only));
  return isDistinct || pathParts(paths[0] ?? '').length === 1 ? only : undefined;
}
