// The project of a command's folder or files, on the real disk.

import type { Dirent, Stats } from 'node:fs';
import fs from 'node:fs';
import path from 'node:path';
import { english } from '../formats/message';
import { oneLineIn } from '../formats/one-line';
import type { FolderEntry, ProjectDisk } from '../stack/project/disk';
import { repositoryOf } from '../stack/project/disk';
import { stacksOfFiles } from '../stack/project/given-files';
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

/**
 * Returns the project that several arguments make, or undefined if they are the files of one stack. With `name`,
 * files are always one stack.
 */
export async function openTogether(names: readonly string[], name: string | undefined): Promise<Project | undefined> {
  const files = names.filter((given) => !isFolder(given)).map((file) => path.resolve(file));
  const folders: Project[] = [];
  for (const folder of names.filter(isFolder)) folders.push(await openFolder(folder));
  if (folders.length === 0 && name !== undefined) return undefined;

  const { project, stacks: owners } = await projectAround(files);
  if (folders.length === 0 && owners.length > 0) return undefined;

  const guessed = await stacksOfFiles(files, projectDisk);
  if (folders.length === 0 && guessed.length < 2) return undefined;
  if (guessed.length === 0 && files.length > 0) throw new UsageError('one of the stack files is missing or unreadable');

  const ofFiles = guessed.flatMap((stack) => {
    const listed = project ? stacksWithFiles(project, stack.files) : [];
    return listed.length > 0 ? listed : { ...stack, variables: project?.variables ?? [] };
  });
  const stacks = distinctStacks([...folders.flatMap((folder) => folder.stacks), ...ofFiles]);
  const root = (await repositoryOf(process.cwd(), projectDisk)) ?? process.cwd();
  const main: Project = project ??
    folders[0] ?? { root, stacks, neighbours: [], leftOut: [], variables: [], ignore: [] };

  return {
    ...main,
    stacks,
    neighbours: [...main.stacks, ...main.neighbours].filter((other) => !stacks.some((own) => own.name === other.name)),
    leftOut: folders.flatMap(({ leftOut }) => leftOut),
    undeployed: undefined,
    files: folders.length > 0 ? [...new Set(folders.flatMap((folder) => folder.files ?? []))] : main.files,
  };
}

function distinctStacks(all: readonly ProjectStack[]): ProjectStack[] {
  const byName = new Map<string, ProjectStack>();
  for (const stack of all) {
    const [first] = byName.get(stack.name)?.files ?? stack.files;
    if (first !== stack.files[0]) {
      const both = `${shownPath(first)} and ${shownPath(stack.files[0])}`;
      throw new UsageError(`${both} would both be the stack ${stack.name}: give the folder above them instead`);
    }
    byName.set(stack.name, stack);
  }
  return [...byName.values()];
}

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

const workflowPath = /[\\/]\.(?:github|gitea|forgejo)[\\/]/;

/** Nobody takes a workflow for a stack, so a reader needn't hear that it was left out. */
export const withoutWorkflows = (project: Project): Project => ({
  ...project,
  leftOut: project.leftOut.filter(({ kind, path }) => kind !== 'other' || !workflowPath.test(path)),
});

export const leftOutText = (project: Project): string[] => oneLineIn(leftOutLines(project, process.cwd()).map(english));

/** Says which stacks a project has, and what it leaves out. */
export function foundText(project: Project): string {
  const { stacks, file } = project;
  const count = stacks.length === 1 ? '1 stack' : `${stacks.length} stacks`;
  const source = file === undefined ? '' : ` with ${shownPath(file)}`;
  const list = stacks.map(({ name, files }) => `${name} (${files.map(shownPath).join(' + ')})`).join(', ');
  // Scripts may read the lines in a pipe, so those stay complete.
  const shown = process.stdout.isTTY ? withoutWorkflows(project) : project;
  return `${[oneLineIn(`Found ${count}${source}: ${list}.`), ...leftOutText(shown)].join('\n')}\n`;
}
