// The project of a command's folder or files, on the real disk.
import type { Dirent, Stats } from 'node:fs';
import fs from 'node:fs';
import path from 'node:path';
import { english } from '../formats/message';
import { oneLineIn } from '../formats/one-line';
import type { FolderEntry, ProjectDisk } from '../stack/project/disk';
import { projectOfFile, projectOfFolder, stacksWithFiles } from '../stack/project/project';
import { leftOutLines } from '../stack/project/text';
import type { Project, ProjectStack } from '../stack/project/types';
import { stackFiles } from './stack-files';
import { UsageError } from './usage';

function kindOf(entry: Dirent | Stats): FolderEntry['kind'] {
  if (entry.isSymbolicLink()) return 'link';
  if (entry.isDirectory()) return 'folder';
  return entry.isFile() ? 'file' : 'other';
}

function statOf(file: string) {
  try {
    const stats = fs.statSync(file);
    return { kind: kindOf(stats), size: stats.size };
  } catch {
    return undefined;
  }
}

export const projectDisk: ProjectDisk = {
  list: async (folder) =>
    fs.readdirSync(folder, { withFileTypes: true }).map((entry) => ({ name: entry.name, kind: kindOf(entry) })),
  stat: async (file) => statOf(file),
  read: stackFiles.read,
  realPath: async (file) => fs.realpathSync(file),
};

export const isFolder = (name: string): boolean => name !== '-' && statOf(name)?.kind === 'folder';

/** Returns a path as the user would type it. */
export const shownPath = (file: string): string => path.relative('.', file) || '.';

/** Opens a folder's project. Throws if it has no stack, or if its project file has a mistake. */
export const openFolder = async (folder: string): Promise<Project> =>
  requireStacks(await projectOfFolder(path.resolve(folder), projectDisk), folder);

export function requireStacks(project: Project, folder: string): Project {
  if (project.stacks.length > 0) return project;

  const advice = 'Give a stack file or another folder, or list the stacks in swarmscope.yml.';
  throw new Error([`found no stack in ${path.resolve(folder)}. ${advice}`, ...leftOutText(project)].join('\n'));
}

/**
 * Finds the project file above a stack's files, and the stack that it has for them. `name` chooses among several
 * stacks with these files. Throws if the project file has a mistake.
 */
export async function projectAround(
  files: readonly string[],
  name?: string,
): Promise<{ readonly project?: Project; readonly stacks: readonly ProjectStack[] }> {
  const paths = files.map((file) => path.resolve(file));
  const project = paths[0] === undefined ? undefined : await projectOfFile(paths[0], projectDisk);
  if (!project) return { stacks: [] };

  const named = project.stacks.filter((stack) => stack.name === name);
  return { project, stacks: named.length > 0 ? named : stacksWithFiles(project, paths) };
}

/** Narrows a project to the stack of `--stack`. The only stack of a folder takes that name. */
export function withOnlyStack(project: Project, name: string | undefined): Project {
  if (name === undefined) return project;

  const { stacks, neighbours } = project;
  const chosen = stacks.length === 1 ? stacks[0] : stacks.find((stack) => stack.name === name);
  if (!chosen) throw new UsageError(`--stack must be one of ${stacks.map((stack) => stack.name).join(', ')}`);

  const others = [...stacks, ...neighbours].filter((stack) => stack !== chosen && stack.name !== name);
  return { ...project, stacks: [{ ...chosen, name }], neighbours: others };
}

/** Adds a project's cluster to a command's options, unless they select a cluster themselves. */
export function withProjectCluster<Values extends Partial<Record<'cluster' | 'context' | 'host', string>>>(
  values: Values,
  project: Project | undefined,
): Values {
  const isGiven = (values.cluster ?? values.context ?? values.host) !== undefined;
  return isGiven || project?.cluster === undefined ? values : { ...values, cluster: shownPath(project.cluster) };
}

export const leftOutText = (project: Project): string[] => oneLineIn(leftOutLines(project, process.cwd()).map(english));

/** Says which stacks a project has, and what it leaves out. */
export function foundText(project: Project): string {
  const { stacks, file } = project;
  const count = stacks.length === 1 ? '1 stack' : `${stacks.length} stacks`;
  const source = file === undefined ? '' : ` with ${shownPath(file)}`;
  const list = stacks.map(({ name, files }) => `${name} (${files.map(shownPath).join(' + ')})`).join(', ');
  return `${[oneLineIn(`Found ${count}${source}: ${list}.`), ...leftOutText(project)].join('\n')}\n`;
}
