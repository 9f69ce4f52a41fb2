// Finds and reads the stacks that a command's folder or files mean, with their neighbours.

import { existsSync } from 'node:fs';
import { quoteIfNeeded } from '../../formats/words';
import { beforeDeploy } from '../../stack';
import type { Project, ProjectStack } from '../../stack/project/types';
import type { Assumption } from '../../trials/fitting/assumption';
import { statedAssumption } from '../../trials/fitting/assumption';
import type { UnreadStack } from '../../trials/project/complete-stacks';
import { completeStacks } from '../../trials/project/complete-stacks';
import { traefikFitter } from '../../trials/project/traefik-settings';
import { stackArguments } from '../arguments';
import { isFolder, openFolder, withOnlyStack } from '../project';
import { stackFiles } from '../stack-files';
import type { Surroundings, TrialStack, TrialValues } from '../try-stack';
import { readTrialStack, stackNameOf, surroundingsOf } from '../try-stack';
import { UsageError } from '../usage';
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
  if (mayBeFolder && more.length > 0 && [first, ...more].some(isFolder))
    throw new UsageError('give one folder, or the files of one stack');

  if (!mayBeFolder || !isFolder(first))
    return selectOne(await fileTarget(command, values, positionals, usesProject), values);

  const project = withOnlyStack(await openFolder(first), values.stack);
  const { stacks, neighbours } = project;
  const chosen = stacks.find(({ name }) => name === values.stack);
  if (chosen) return selectOne({ project, target: targetOf(chosen), neighbours }, values);

  const wanted = stacks.map((stack) => ({ ...targetOf(stack), stack: stack.name }));
  return { wanted, neighbours, project, folder: project, surroundings: await surroundingsOf(values, project) };
}

async function selectOne({ target, project, neighbours }: SingleTarget, values: TrialValues): Promise<StackSelection> {
  const surroundings = await surroundingsOf(values, project);
  const known = await readTrialStack(target, surroundings, { fillsAll: values.assume });

  return { wanted: [{ ...target, known, stack: await stackNameOf(target, known) }], neighbours, project, surroundings };
}

/**
 * Returns the stacks and their neighbours in the order of deployment, the wanted stacks that can't be read, and the
 * assumptions about the neighbours.
 */
export async function readStacks(
  { wanted, surroundings, project, neighbours }: StackSelection,
  { assume }: TrialValues,
) {
  if (process.stderr.isTTY && wanted.length > 1)
    process.stderr.write(`Deploying ${wanted.length} stacks to a simulated swarm…\n`);

  // If the swarm says which services run, those are the neighbours.
  const others = (surroundings.cluster?.services ? [] : neighbours)
    .filter(({ name }) => !wanted.some(({ stack }) => stack === name))
    .map((other): Source => ({ ...targetOf(other), stack: other.name, isNeighbour: true }));

  const fitsProxy = assume && !surroundings.cluster && project !== undefined;
  const fitProxy = fitsProxy
    ? await traefikFitter(project, stackFiles.read, existsSync, surroundings.images)
    : undefined;

  // The neighbours come first, so that a clash with one of them shows in a plan.
  const { stacks, unread } = await completeStacks([...others, ...wanted], async (source, exampleValues) => {
    const filling = source.isNeighbour ? { fillsGaps: true, fillsAll: true } : { fillsAll: assume };
    const known = exampleValues ? undefined : source.known;
    const stack = known ?? (await readTrialStack(source, surroundings, { ...filling, exampleValues }));
    return fitProxy?.(stack) ?? stack;
  });

  const isWanted = ({ stack }: UnreadStack) => wanted.some((source) => source.stack === stack);
  const ofNeighbours = [
    ...stacks.filter(({ isNeighbour }) => isNeighbour).map(neighbourAssumption),
    ...unread.filter((stack) => !isWanted(stack)).map(({ stack, error }) => absentStack(stack, error)),
  ];
  return { stacks, unread: unread.filter(isWanted), ofNeighbours };
}

const absentStack = (stack: string, reason: string): Assumption =>
  statedAssumption('setting', stack, `the stack ${stack} is absent: ${reason}`);

function neighbourAssumption({ stack, files, loaded }: ReadStack): Assumption {
  if (beforeDeploy(loaded).refusal !== undefined) return absentStack(stack, 'Docker refuses its files');

  const options = files.map((file) => `-c ${quoteIfNeeded(file)}`).join(' ');
  return { kind: 'neighbour', name: stack, line: `docker stack deploy ${options} ${quoteIfNeeded(stack)}` };
}
