// Turns a command's arguments into the stack that it means, with the help of the project file.
import path from 'node:path';
import { subjectOf } from '../../stack/project/names';
import type { Project, ProjectStack } from '../../stack/project/types';
import { stackArguments } from '../arguments';
import { projectAround, shownPath } from '../project';
import { printError, UsageError } from '../usage';

export interface StackTarget {
  /** Undefined if neither the options nor the project name the stack. */
  readonly name?: string;
  readonly files: readonly string[];
  /** The project's files with its variables. */
  readonly variables: readonly string[];
}

export interface SingleTarget {
  readonly target: StackTarget;
  readonly project?: Project;
  /** The project's other stacks. */
  readonly neighbours: readonly ProjectStack[];
}

type StackValues = Parameters<typeof stackArguments>[0];

export const targetOf = ({ name, files, variables }: ProjectStack) => ({
  name,
  files: files.map(shownPath),
  variables,
});

/** One file stands for its whole stack in the project. Several files, and those of `-c`, count as they are given. */
export async function fileTarget(
  command: string,
  values: StackValues,
  positionals: readonly string[],
  usesProject = true,
): Promise<SingleTarget> {
  const { files, stack: name } = stackArguments(values, positionals);
  if (files[0] === undefined) throw new UsageError(`give at least one stack file: 'swarmscope ${command} STACK.yml'`);

  const { project, stacks = [] } = usesProject ? await projectAround(files, name) : {};
  if (!project) return { target: { name, files, variables: [] }, neighbours: [] };
  if (stacks.length > 1 && name === undefined) {
    const names = stacks.map((stack) => stack.name).join(', ');
    throw new UsageError(`the project uses ${files[0]} for the stacks ${names}: choose one with --stack NAME`);
  }

  const first = path.resolve(files[0]);
  const own = stacks.length === 1 ? stacks[0] : undefined;
  if (!own) {
    // A file that the project doesn't list takes the place of its listed variant.
    const neighbours = project.stacks.filter((other) => subjectOf(other.files[0]) !== subjectOf(first));
    return { project, neighbours, target: { name, files, variables: project.variables } };
  }

  const isPart =
    !values['compose-file']?.length && files.length === 1 && own.files.length > 1 && own.files.includes(first);
  const whole = isPart ? own.files.map(shownPath) : files;
  if (isPart) printError(`the project's stack ${own.name} has the files ${whole.join(' + ')}. Use -c for other files`);

  const neighbours = project.stacks.filter((other) => other.name !== own.name);
  return { project, neighbours, target: { name: name ?? own.name, files: whole, variables: own.variables } };
}
