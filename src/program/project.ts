// The project of a command's folder or files, on the real disk.

import type { Dirent, Stats } from 'node:fs';
import fs from 'node:fs';
import path from 'node:path';
import { attempt } from '../api/errors';
import { breakLongLines, maxLineLength } from '../formats/long-lines';
import { english } from '../formats/message';
import { oneLineIn } from '../formats/one-line';
import { quoteIfNeeded } from '../formats/words';
import { findComposeFile } from '../from-compose/compose-file';
import { shortList } from '../observation/swarm-problem';
import type { FolderEntry, ProjectDisk } from '../stack/project/disk';
import type { OpenedStack } from '../stack/project/open';
import { isUnsure } from '../stack/project/open';
import { leftOutLines } from '../stack/project/text';
import type { LeftOut, Project } from '../stack/project/types';
import { unknownSwarm } from '../stack/project/types';
import { lineWidth } from './palette';
import { stackFiles } from './stack-files';

function kindOf(entry: Dirent | Stats): FolderEntry['kind'] {
  if (entry.isFile()) return 'file';
  if (entry.isDirectory()) return 'folder';
  return entry.isSymbolicLink() ? 'link' : 'other';
}

function statOf(file: string) {
  const stats = attempt(() => fs.statSync(file));
  return stats && { kind: kindOf(stats), size: stats.size };
}

export const projectDisk: ProjectDisk = {
  list: async (folder) =>
    fs.readdirSync(folder, { withFileTypes: true }).map((entry) => ({ name: entry.name, kind: kindOf(entry) })),
  stat: async (file) => statOf(file),
  read: stackFiles.read,
  // The native function is quicker, but on Windows it would replace a mapped drive with its network path.
  realPath: async (file) => (process.platform === 'win32' ? fs.realpathSync : fs.realpathSync.native)(file),
  documents: new Map(),
};

export const isFolder = (name: string): boolean => name !== '-' && statOf(name)?.kind === 'folder';

/** Returns a path as the user would type it. */
export const shownPath = (file: string): string => path.relative('.', file) || '.';

/** True for a file that the search can't judge. A guess never fails, so it gets a line and no status. */
export const mayBeStack = ({ kind }: LeftOut): boolean => kind === 'suspected' || kind === 'template';

/** Returns the error for a folder in which the search has found nothing to report. */
export function noStackText(project: Project, folder: string): string | undefined {
  if (project.stacks.length > 0 || project.leftOut.some(mayBeStack)) return undefined;

  const advice = 'Give a stack file or another folder, or list the stacks in swarmscope.yml.';
  return [
    `found no stack in ${path.resolve(folder)}. ${advice}`,
    ...leftOutText(project),
    ...convertAdvice(project),
  ].join('\n');
}

/** Names `convert` if a project has a Compose file and no stack. */
function convertAdvice({ stacks, leftOut }: Project): string[] {
  const files = leftOut.filter(({ kind }) => kind === 'compose' || kind === 'suspected');
  const usual = files.find((file) => findComposeFile([path.basename(file.path)]));
  const chosen = usual ?? files.find(({ kind }) => kind === 'compose');
  if (stacks.length > 0 || !chosen) return [];

  const words = [chosen.path, path.join(chosen.path, '..', 'stack.yml')].map((file) => quoteIfNeeded(shownPath(file)));
  return [oneLineIn(`To make a stack from the Compose file, run: swarmscope convert ${words.join(' -o ')}`)];
}

export function requireStacks(project: Project, folder: string): Project {
  const error = noStackText(project, folder);
  if (error) throw new Error(error);
  return project;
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
export function foundText(project: Project, all: readonly OpenedStack[] = project.stacks): string {
  const { file } = project;
  const stacks = all.filter((stack) => !isUnsure(stack));
  const count = stacks.length === 1 ? '1 stack' : `${stacks.length} stacks`;
  const source = file === undefined ? '' : ` with ${shownPath(file)}`;
  const list = stacks.map(describeStack).join(', ');
  const sentence = (items: string) => oneLineIn(`Found ${count}${source}${items && ': '}${items}.`);
  const found =
    sentence(list).length > maxLineLength ? sentence(shortList(stacks.map(({ name = '' }) => name))) : sentence(list);

  const unsure = all.filter(isUnsure).map(({ files }) => files.map(shownPath).join(' + '));
  const doubt = unsure.length > 0 ? [oneLineIn(`Unsure, so never an error: ${shortList(unsure, 3)}.`)] : [];
  return breakLongLines(
    `${[found, ...doubt, ...leftOutText(project), ...convertAdvice(project)].join('\n')}\n`,
    lineWidth(),
  );
}

function describeStack({ name, files, swarm }: OpenedStack): string {
  const details = [files.map(shownPath).join(' + '), swarmNote(swarm)];
  return `${name} (${details.filter(Boolean).join(', ')})`;
}

export function swarmNote(swarm: string | undefined): string | undefined {
  return swarm === unknownSwarm ? 'in another swarm' : swarm && `in the swarm ${swarm}`;
}
