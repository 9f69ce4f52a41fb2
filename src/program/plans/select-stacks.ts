// Finds and reads the stacks that a command's folder or files mean, with their neighbours.

import { existsSync } from 'node:fs';
import { quoteIfNeeded } from '../../formats/words';
import { beforeDeploy } from '../../stack';
import { filesOfProject } from '../../stack/project/project';
import type { Project, ProjectStack } from '../../stack/project/types';
import { writtenByScripts } from '../../stack/project/written-files';
import type { Assumption } from '../../trials/fitting/assumption';
import { statedAssumption } from '../../trials/fitting/assumption';
import { completeInRepository } from '../../trials/project/complete-in-repository';
import type { UnreadStack } from '../../trials/project/complete-stacks';
import { rivalAssumption } from '../../trials/project/rival-stacks';
import { stackArguments } from '../arguments';
import { isFolder, openFolder, openTogether, projectDisk, withOnlyStack } from '../project';
import type { Surroundings, TrialStack, TrialValues } from '../try-stack';
import { isIgnoredFile, readTrialStack, stackNameOf, surroundingsOf } from '../try-stack';
import type { SingleTarget, StackTarget } from './target';
import { fileTarget, targetOf } from './target';

interface Source extends StackTarget {
  readonly stack: string;
  readonly isNeighbour?: boolean;
  /** The stack, if it has been read already. */
  readonly known?: TrialStack;
}

export type ReadStack = Source & TrialStack;

export interface StackSelection {
  readonly wanted: readonly Source[];
  readonly neighbours: readonly ProjectStack[];
  readonly surroundings: Surroundings;
  readonly project: Project | undefined;
  /** The project, if the arguments mean all stacks of a folder. */
  readonly folder?: Project;
  /** True if the stacks come from a search, so that the user hasn't named their variables' source. */
  readonly isSearched?: boolean;
}

/** Throws if the swarm or a single stack can't be read, or if a folder has no stack. */
export async function selectStacks(
  command: string,
  values: TrialValues,
  positionals: readonly string[],
  usesProject = true,
): Promise<StackSelection> {
  const [first = '.', ...more] = stackArguments(values, positionals).files;
  const mayBeFolder = usesProject && !values['compose-file']?.length;
  const isOneFolder = mayBeFolder && more.length === 0 && isFolder(first);
  const maybeSeveral = mayBeFolder && more.length > 0;

  let opened = isOneFolder ? await openFolder(first) : undefined;
  if (maybeSeveral) opened = await openTogether([first, ...more], values.stack);
  if (!opened) return selectOne(await fileTarget(command, values, positionals, usesProject), values);

  const project = withOnlyStack(opened, values.stack);
  const { stacks, neighbours } = project;
  const wanted = stacks.map((stack) => ({ ...targetOf(stack), stack: stack.name }));
  const folder = values.stack === undefined ? project : undefined;
  return { wanted, neighbours, project, folder, isSearched: true, surroundings: await surroundingsOf(values, project) };
}

async function selectOne({ target, project, neighbours }: SingleTarget, values: TrialValues): Promise<StackSelection> {
  const surroundings = await surroundingsOf(values, project);
  const known = await readTrialStack(target, surroundings, { fillsAll: values.assume });

  return { wanted: [{ ...target, known, stack: await stackNameOf(target, known) }], neighbours, project, surroundings };
}

/**
 * Returns the stacks and their neighbours in the order of deployment, the wanted stacks that can't be read, and the
 * assumptions about the neighbours and rivals.
 */
export async function readStacks(
  { wanted, surroundings, project, neighbours, isSearched }: StackSelection,
  { assume }: TrialValues,
) {
  // If the swarm says which services run, those are the neighbours.
  const others = (surroundings.cluster?.services ? [] : neighbours)
    .filter(({ name }) => !wanted.some(({ stack }) => stack === name))
    .map((other): Source => ({ ...targetOf(other), stack: other.name, isNeighbour: true }));

  // Without a swarm, the repository is all that there is to read.
  const repository =
    project && !surroundings.cluster ? { ...project, files: await filesOfProject(project, projectDisk) } : undefined;
  const inputs = { repository, read: surroundings.outside.read, exists: existsSync, images: surroundings.images };
  const fillsUncommitted = isSearched && !surroundings.cluster;
  const isWritten = writtenByScripts(repository?.root ?? '', repository?.files ?? [], projectDisk);
  const isIgnored = async (file: string) => (await isIgnoredFile(file)) || isWritten(file);

  // The neighbours come first, so that a clash with one of them shows in a plan.
  const read = await completeInRepository([...others, ...wanted], inputs, async (source, examples) => {
    const filling = source.isNeighbour ? { fillsGaps: true, fillsAll: true } : { fillsAll: assume, fillsUncommitted };
    const known = examples.exampleValues || examples.samples?.length ? undefined : source.known;
    return known ?? readTrialStack(source, surroundings, { ...filling, ...examples, isIgnored });
  });

  const { stacks, unread, rivalries } = read;
  const isWanted = ({ stack }: UnreadStack) => wanted.some((source) => source.stack === stack);
  const ofNeighbours = [
    ...rivalries.map(rivalAssumption),
    ...stacks.filter(({ isNeighbour }) => isNeighbour).map(neighbourAssumption),
    ...unread.filter((stack) => !isWanted(stack)).map(({ stack, error }) => absentStack(stack, error)),
  ];
  return { stacks, unread: unread.filter(isWanted), ofNeighbours, rivalries };
}

const absentStack = (stack: string, reason: string): Assumption =>
  statedAssumption('setting', stack, `the stack ${stack} is absent: ${reason}`);

function neighbourAssumption({ stack, files, loaded }: ReadStack): Assumption {
  if (beforeDeploy(loaded).refusal !== undefined) return absentStack(stack, 'Docker refuses its files');

  const options = files.map((file) => `-c ${quoteIfNeeded(file)}`).join(' ');
  return { kind: 'neighbour', name: stack, line: `docker stack deploy ${options} ${quoteIfNeeded(stack)}` };
}
