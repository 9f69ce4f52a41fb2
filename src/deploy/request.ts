// Decides what a run deploys, and where. It knows only the command's arguments and the project file.
import { folderOf } from '../stack/compose/paths';
import type { ProjectDisk } from '../stack/project/disk';
import { isInFolder } from '../stack/project/disk';
import { nearestProjectFile } from '../stack/project/nearest-file';
import type { ListedStack, ProjectFile } from '../stack/project/project-file';
import { divideVariableFiles, isExcluded } from '../stack/project/project-file';
import type { SwarmSettings } from '../stack/project/types';
import { haveSameFiles, mainSwarm, unknownSwarm } from '../stack/project/types';

/** All paths are absolute. */
export interface Arguments {
  /** The Docker context, or true for an engine's address. */
  readonly context: string | true | undefined;
  readonly name: string | undefined;
  /** The files of one stack, which count exactly as they are given. */
  readonly exactFiles: readonly string[];
  /** Each of these files stands for the listed stack that has it. */
  readonly files: readonly string[];
  readonly folders: readonly string[];
}

export interface StatedStack {
  readonly name: string;
  readonly files: readonly [string, ...string[]];
  /** The files with its variables. A later one wins. */
  readonly variables: readonly string[];
  /** The stated files of variables that this checkout lacks, because Git ignores them. */
  readonly missingVariables?: readonly string[];
}

export interface Request {
  /** The project file's settings for the chosen swarm. */
  readonly settings: SwarmSettings;
  readonly stacks: readonly StatedStack[];
}

/** Thrown if neither the arguments nor the project file say something that a deployment needs. */
export class Unstated extends Error {
  override name = 'Unstated';

  constructor(
    readonly missing: 'swarm' | 'stacks',
    message: string,
  ) {
    super(message);
  }
}

export const isUnstated = (error: unknown): error is Unstated => error instanceof Error && error.name === 'Unstated';

/** Throws Unstated, or an error if the arguments contradict the project file. */
export async function readRequest(args: Arguments, disk: ProjectDisk): Promise<Request> {
  const project = await findProject(args, disk);
  const swarm = chooseSwarm(args, project);
  const stacks = chooseStacks(args, project, swarm);
  return { settings: settingsOf(args, project, swarm, stacks), stacks };
}

/** The swarm of a project file that a command is about. */
export interface StatedSwarm extends Pick<Request, 'settings' | 'stacks'> {
  readonly name: string;
}

/**
 * Makes the same decision for a command that only reads, and may guess. So it returns undefined, or no stacks, where a
 * deployment would lack a statement. It throws only if a named context contradicts the key `swarms`.
 */
export async function findStatedSwarm(args: Arguments, disk: ProjectDisk): Promise<StatedSwarm | undefined> {
  // The caller opens the project itself, and reports its problems then.
  const project = await findProject(args, disk).catch(() => undefined);
  if (!project) return undefined;

  let swarm: StatedSwarm | undefined;
  try {
    const name = chooseSwarm(args, project);
    if (name === undefined) return undefined;

    swarm = { name, settings: settingsOf(args, project, name, []), stacks: [] };
    const stacks = chooseStacks(args, project, name);
    return { name, settings: settingsOf(args, project, name, stacks), stacks };
  } catch (error) {
    if (isUnstated(error)) return swarm;
    if (typeof args.context === 'string' && project.swarms.size > 0) throw error;
    return undefined;
  }
}

/** Returns the contexts of a project's swarms, or none if one of them may be anywhere. Throws for a faulty file. */
export async function listStatedContexts(folder: string, disk: ProjectDisk): Promise<string[]> {
  const project = (await nearestProjectFile(folder, disk))?.file;
  const contexts = listSwarms(project).map((swarm) => project?.swarms.get(swarm)?.context);
  return contexts.every((context) => context !== undefined) ? contexts : [];
}

async function findProject(args: Arguments, disk: ProjectDisk): Promise<ProjectFile | undefined> {
  const starts = [...[...args.exactFiles, ...args.files].map(folderOf), ...args.folders];
  const found = await Promise.all([...new Set(starts)].map((start) => nearestProjectFile(start, disk)));
  const [project, ...others] = found.map((nearest) => nearest?.file);
  const other = others.find((file) => file && file.path !== project?.path);
  if (project && other && args.name === undefined)
    throw new Error(`${project.path} and ${other.path} are two projects. Deploy one at a time`);
  return project;
}

const listStacks = (project: ProjectFile | undefined): ListedStack[] =>
  project?.stacks.filter((stack) => !isExcluded(stack, project)) ?? [];

const listSwarms = (project: ProjectFile | undefined): string[] =>
  [...new Set([...listStacks(project).map(swarmOf), ...(project?.swarms.keys() ?? [])])].filter(
    (swarm) => swarm !== unknownSwarm,
  );

/**
 * A stranger's file must not make us send requests, so its addresses need the user to name the context. And `prune` is
 * stated only for the listed stacks as a whole: with fewer files, it would remove the services of the others.
 */
function settingsOf(
  { context }: Arguments,
  project: ProjectFile | undefined,
  swarm: string | undefined,
  stacks: readonly StatedStack[],
): SwarmSettings {
  const { prune, url, ...settings } = project?.swarms.get(swarm ?? '') ?? {};
  const here = listStacks(project).filter((entry) => swarmOf(entry) === swarm && entry.files.length > 0);
  const isWhole = (stack: StatedStack) => here.some(({ name, files }) => name === stack.name && hasAll(stack, files));
  const isPruneStated = prune === false || (stacks.length > 0 && stacks.every(isWhole));

  return { ...settings, ...(isPruneStated && { prune }), url: typeof context === 'string' ? url : [] };
}

function chooseStacks(args: Arguments, project: ProjectFile | undefined, swarm: string | undefined): StatedStack[] {
  const listed = listStacks(project);
  const here = listed.filter((stack) => swarm !== undefined && swarmOf(stack) === swarm);
  const isWhollyGiven = args.name !== undefined && args.exactFiles.length + args.files.length > 0;
  if (project && swarm !== undefined && here.length === 0 && listed.length > 0 && !isWhollyGiven)
    refuseEmptySwarm(project, swarm);

  const chosen = args.name === undefined ? chooseByPaths(args, here, project) : [chooseByName(args, here, listed)];
  return chosen.map(({ name = '', files: [first, ...overrides], variables }): StatedStack => {
    if (first === undefined) throw new Unstated('stacks', `nothing states the files of the stack ${name}`);

    const stated = [...(project?.variables ?? []), ...variables];
    return { name, files: [first, ...overrides], ...divideVariableFiles(stated, project?.absent) };
  });
}

/** Throws for a swarm that has settings, but no stack. Its author has usually meant the stacks of the main swarm. */
function refuseEmptySwarm(project: ProjectFile, swarm: string): void {
  const { path, swarms } = project;
  const ofMain = listStacks(project).filter((stack) => swarmOf(stack) === mainSwarm);
  if (!swarms.has(swarm) || swarm === mainSwarm) return;

  const start = `the swarm ${swarm} has no stack`;
  const addition = `add "swarm: ${swarm}" to each stack that runs there`;
  if (ofMain.length === 0 || swarms.has(mainSwarm)) throw new Error(`${start}. In ${path}, ${addition}`);

  const context = swarms.get(swarm)?.context ?? swarm;
  throw new Error(
    `${start}, because the stacks without the key "swarm" belong to the swarm ${mainSwarm}. In ${path}, rename ${swarm} to ${mainSwarm}, as in "swarms: {${mainSwarm}: {context: ${context}}}", or ${addition}`,
  );
}

const swarmOf = ({ swarm = mainSwarm }: ListedStack): string => swarm;

/** Returns the name that the project file has for the swarm, or undefined if the file doesn't concern it. */
function chooseSwarm({ context, name, exactFiles, files }: Arguments, project: ProjectFile | undefined) {
  const listed = listStacks(project);
  const swarms = listSwarms(project);
  const [only = mainSwarm, another] = swarms;
  const statedContext = (swarm: string) => project?.swarms.get(swarm)?.context;
  const contexts = swarms.map((swarm) => statedContext(swarm) ?? swarm).join(', ');

  // If the main swarm has all stacks and no settings, then "choose a swarm" would lead nowhere.
  const isMisnamed = swarms.length === 2 && !project?.swarms.has(mainSwarm) && listed.every(({ swarm }) => !swarm);
  if (project && another && isMisnamed && listed.length > 0 && context === undefined)
    refuseEmptySwarm(project, another);

  if (context === undefined) {
    if (another) throw new Error(`the project has several swarms. Choose one with --context: ${contexts}`);
    if (statedContext(only) === undefined)
      throw new Unstated('swarm', 'nothing states the swarm. Add --context NAME or --host ADDRESS');
    return only;
  }

  if (context === true) {
    if (!another) return only;

    const given = [...exactFiles, ...files];
    const named = listed.filter((stack) => stack.name === name && swarmOf(stack) !== unknownSwarm);
    const [owner, rival] = named.length > 1 && given.length > 0 ? named.filter((stack) => hasAll(stack, given)) : named;
    if (owner && !rival) return swarmOf(owner);
    if (name !== undefined && named.length === 0) return undefined;
    throw new Error(`an address doesn't say which swarm of the project you mean. Use --context: ${contexts}`);
  }

  const [match, twin] = swarms.filter((swarm) => (statedContext(swarm) ?? swarm) === context);
  if (twin) throw new Error(`the swarms ${match} and ${twin} of the project both have the context ${context}`);
  if (match) return match;
  if (!another && only === mainSwarm && statedContext(only) === undefined) return only;

  throw new Error(
    `the project has no swarm with the context ${context}, only ${contexts}. To give it one, write this into ${project?.path}: swarms: {${only}: {context: ${context}}}`,
  );
}

const hasAll = ({ files }: Pick<ListedStack, 'files'>, given: readonly string[]): boolean =>
  given.every((file) => files.includes(file));

type Chosen = Pick<ListedStack, 'name' | 'files' | 'variables'>;

/** Only the entry with this very name gives its variables, so that no stack gets those of another one. */
function chooseByName(
  { name, exactFiles, files }: Arguments,
  here: readonly ListedStack[],
  listed: readonly ListedStack[],
): Chosen {
  const namesakes = listed.filter((stack) => stack.name === name);
  const entry =
    namesakes.find((stack) => here.includes(stack)) ?? namesakes.find(({ swarm }) => swarm === unknownSwarm);
  const given = [...exactFiles, ...files];
  const [elsewhere] = namesakes;
  if (!entry && elsewhere && given.length === 0)
    throw new Error(`the project has the stack ${name} only in the swarm ${swarmOf(elsewhere)}`);

  const isPart = entry && exactFiles.length === 0 && files.length <= 1 && hasAll(entry, files);
  return { name, files: isPart ? entry.files : given, variables: entry?.variables ?? [] };
}

function chooseByPaths(
  { exactFiles, files, folders }: Arguments,
  here: readonly ListedStack[],
  project?: ProjectFile,
): Chosen[] {
  const findOwner = (given: readonly string[]) => {
    const owners = here.filter((stack) => hasAll(stack, given));
    const [owner, another] =
      owners.length > 1 ? owners.filter((stack) => haveSameFiles(stack, { files: given })) : owners;
    if (owner && !another) return owner;
    if (owners.length === 0) throw new Unstated('stacks', 'nothing states the name of the stack');
    throw new Error(
      `several stacks have these files. Choose one with --stack: ${owners.map(({ name }) => name).join(', ')}`,
    );
  };

  if (exactFiles.length > 0) return [{ ...findOwner([...exactFiles, ...files]), files: [...exactFiles, ...files] }];

  const isUnsure = (stack: ListedStack) =>
    project?.unsure.some(({ name = stack.name, files }) => name === stack.name && files.at(-1) === stack.files.at(-1));
  const inFolders = folders.flatMap((folder) => {
    const isWhole = project !== undefined && isInFolder(folder, project.path);
    const inside = here.filter((stack) => isWhole || stack.files.some((file) => isInFolder(folder, file)));
    if (inside.every(isUnsure)) throw new Unstated('stacks', 'nothing states which stacks to deploy');
    return inside.filter((stack) => !isUnsure(stack));
  });

  const isOneStack = files.length > 1 && here.some((stack) => hasAll(stack, files));
  const owners = isOneStack ? [findOwner(files)] : files.map((file) => findOwner([file]));
  return [...new Set([...owners, ...inFolders])];
}
