// Turns the arguments of `swarmscope images` into the stacks whose images it reads.
import path from 'node:path';
import { isInFolder, repositoryOf } from '../../stack/project/disk';
import type { OpenedStack } from '../../stack/project/open';
import { isUnsure } from '../../stack/project/open';
import type { Project } from '../../stack/project/types';
import type { ImageSource } from '../../trials/analysis/recording/named-images';
import { stackArguments } from '../arguments';
import { openForTrial, openOneStack } from '../open';
import type { OptionValues } from '../options/read';
import { isFolder, projectDisk } from '../project';
import { variablesOf, withProjectVariables } from '../stack-files';
import { UsageError } from '../usage';

export interface SelectedSources {
  readonly sources: readonly ImageSource[];
  readonly project: Project | undefined;
  /** The folder for a new project file. */
  readonly folder: string;
}

/** A folder means all stacks of its project, because a plan deploys the neighbours too. */
export async function selectSources(
  values: OptionValues<'images'>,
  positionals: readonly string[],
): Promise<SelectedSources> {
  const [first = '.', ...more] = stackArguments(values, positionals).files;
  if (more.length > 0 && [first, ...more].some(isFolder))
    throw new UsageError('give one folder, or the files of one stack');
  if (values.prune && (!isFolder(first) || values.stack !== undefined))
    throw new UsageError('--prune needs all stacks of the project, so give a folder and no --stack');

  const env = variablesOf(values);
  const sourceOf = ({ name, files, variables }: OpenedStack): ImageSource => ({
    stack: name ?? path.parse(first).name,
    files,
    env: withProjectVariables(env, variables),
  });

  if (isFolder(first)) {
    const { stacks, neighbours, folders } = await openForTrial(values, positionals);
    const [project] = folders;
    const wanted = values.stack === undefined && project?.file !== undefined ? [...stacks, ...neighbours] : stacks;
    // An unsure file may name images that no registry has any more, which must not fail the command.
    const sure = wanted.filter((stack) => !isUnsure(stack));
    return {
      sources: (sure.length > 0 ? sure : wanted).map(sourceOf),
      project,
      folder: await homeOf(path.resolve(first)),
    };
  }

  const { own, shownPath } = await openOneStack('images', values, positionals);
  for (const file of own.files)
    if (!(await projectDisk.stat(file))) throw new Error(`open ${shownPath(file)}: no such file or directory`);
  return { sources: [sourceOf(own)], project: own.project, folder: await homeOf(path.dirname(path.resolve(first))) };
}

/** A plan of the current folder wouldn't read a project file further down. */
async function homeOf(folder: string): Promise<string> {
  const here = process.cwd();
  const isOwn = isInFolder(here, folder) && (await repositoryOf(here, projectDisk)) !== undefined;
  return isOwn ? here : folder;
}
