// Turns a command's arguments into an opened project, and gives the analysis this machine's files.
import path from 'node:path';
import type { Arguments, StatedSwarm } from '../deploy/request';
import { findStatedSwarm } from '../deploy/request';
import type { OpenedProject, OpenedStack, OpenRequest } from '../stack/project/open';
import { isUnsure, openProject } from '../stack/project/open';
import type { AnalysisFiles, Variables } from '../trials/analysis/analysis';
import { stackArguments } from './arguments';
import { isFolder, projectDisk, requireStacks, shownPath } from './project';
import type { SwarmLocation } from './real-swarm';
import { stackFiles, withProjectVariables } from './stack-files';
import { printError, UsageError } from './usage';

type StackValues = Parameters<typeof stackArguments>[0] & { readonly base?: string | undefined };

export interface OpenedArguments extends OpenedProject {
  /** Returns a path as the user has typed it, or would. */
  readonly shownPath: (file: string) => string;
  /** True if `docker` deploys the files, so that nothing computes a converted stack's variables. */
  readonly isForDocker?: boolean;
}

/** Sorts the arguments into folders and files. Without any, they mean the current folder. */
export function readPaths(values: StackValues, positionals: readonly string[]) {
  const { files: typed, stack: name } = stackArguments(values, positionals);
  const exactCount = values['compose-file']?.length ?? 0;
  const absolute = typed.map((given) => path.resolve(given));
  const others = typed.length === 0 ? [process.cwd()] : [...new Set(absolute.slice(exactCount))];

  const request = {
    name,
    exactFiles: absolute.slice(0, exactCount),
    files: others.filter((given) => !isFolder(given)),
    folders: others.filter(isFolder),
    includesNamesakes: values.base !== undefined,
  } satisfies OpenRequest;
  return { request, shownPath: (file: string) => typed[absolute.indexOf(file)] ?? shownPath(file) };
}

export function readDeployArguments(values: StackValues & SwarmLocation, positionals: readonly string[]) {
  const { request, shownPath } = readPaths(values, positionals);
  const args: Arguments = { ...request, context: values.host === undefined ? values.context : true };
  return { args, shownPath };
}

/** Returns the project file's swarm that `deploy` would choose for --context or --host. */
export async function readStatedSwarm(
  values: StackValues & SwarmLocation,
  positionals: readonly string[],
): Promise<StatedSwarm | undefined> {
  const { args } = readDeployArguments(values, positionals);
  return args.context === undefined ? undefined : findStatedSwarm(args, projectDisk);
}

/** Opens stacks that are deployed together. Throws if there is none, or if the arguments don't say which. */
export async function openForTrial(
  values: StackValues,
  positionals: readonly string[],
  swarm?: string,
): Promise<OpenedArguments> {
  const { request, shownPath } = readPaths(values, positionals);
  const { exactFiles, files, folders, name } = request;
  const paths = exactFiles.length > 0 ? { name, exactFiles: [...exactFiles, ...files, ...folders] } : request;
  const opened = await openProject({ ...paths, swarm, mergesFiles: true }, projectDisk);

  // A change may remove the last stack.
  if (values.base === undefined) for (const project of opened.folders) requireStacks(project, project.folder);
  requireNamedStack(opened, name);

  const given = [...exactFiles, ...files];
  const hasAll = (stack: OpenedStack) => given.every((file) => stack.files.includes(file));
  const isOneStack = folders.length === 0 && opened.stacks.every(hasAll);
  const stacks = isOneStack ? chooseOne(opened.stacks, given, shownPath) : opened.stacks;

  requireDistinctNames(stacks);
  return { ...opened, stacks, shownPath };
}

/** Opens the files of one stack, for a command that takes no folder. */
export async function openOneStack(command: string, values: StackValues, positionals: readonly string[]) {
  const { files, stack } = stackArguments(values, positionals);
  if (files[0] === undefined) throw new UsageError(`give at least one stack file: 'swarmscope ${command} STACK.yml'`);

  const isExact = files.length > 1 || isFolder(files[0]);
  const opened = await (isExact
    ? openForTrial({ stack, 'compose-file': files }, [])
    : openForTrial(values, positionals));
  const [own] = opened.stacks;
  if (!own) throw new Error(`found no stack in ${files[0]}`);

  return { ...opened, own, neighbours: [] };
}

/** Opens only what `docker stack deploy` would read, and so no project. */
export function openAsDocker(name: string | undefined, typed: readonly string[]): OpenedArguments {
  const { request, shownPath } = readPaths({ 'compose-file': typed }, []);
  const [first = '', ...overrides] = request.exactFiles;

  const evidence = { level: 'stated', source: 'argument', isVerbatim: true } as const;
  return {
    stacks: [{ name, evidence, files: [first, ...overrides], variables: [] }],
    neighbours: [],
    folders: [],
    shownPath,
    isForDocker: true,
  };
}

export function requireNamedStack({ stacks, folders }: OpenedProject, name: string | undefined): void {
  const names = [...new Set(folders.flatMap((project) => project.stacks.map((stack) => stack.name)))];
  if (name !== undefined && stacks.length === 0 && names.length > 0)
    throw new UsageError(`--stack must be one of ${names.join(', ')}`);
}

/** Chooses among the stacks that have all the given files, and says what the user may not expect. */
function chooseOne(owners: readonly OpenedStack[], given: readonly string[], shown: (file: string) => string) {
  const [own, another] = owners;
  if (!own) return [];

  if (another) {
    const names = owners.map(({ name }) => name).join(', ');
    const question = `the project uses ${shown(given[0] ?? '')} for the stacks ${names}: choose one with --stack NAME`;
    if (own.project?.file !== undefined && own.name !== another.name) throw new UsageError(question);
    if (own.name !== another.name) printError(question);
  }

  if (own.files.length > given.length) {
    const whole = own.files.map(shown).join(' + ');
    printError(`the project's stack ${own.name} has the files ${whole}. Use -c for other files`);
  }
  return [own];
}

function requireDistinctNames(stacks: readonly OpenedStack[]): void {
  const searched = stacks.filter((stack) => !stack.isNamed && stack.swarm === undefined && !isUnsure(stack));
  for (const stack of searched) {
    const twin = searched.find((other) => other !== stack && other.name === stack.name);
    if (!twin) continue;

    const both = `${shownPath(stack.files[0])} and ${shownPath(twin.files[0])}`;
    throw new UsageError(`${both} would both be the stack ${stack.name}: give the folder above them instead`);
  }
}

/** `env` has the variables of the command line, which win over those of the project. */
export function machineFiles(env: Variables, more: Partial<AnalysisFiles>): AnalysisFiles {
  const { folder, shellFolder, stdin } = stackFiles.from(env);
  const variablesOf = ({ variables }: OpenedStack) => withProjectVariables(env, variables);

  return { disk: projectDisk, documents: projectDisk.documents, folder, shellFolder, stdin, variablesOf, ...more };
}
