// Opens the project that paths belong to. The paths choose which stacks are reported, not which exist or their names.
import { folderOf } from '../compose/paths';
import type { ProjectDisk } from './disk';
import { isInFolder } from './disk';
import { findOwningRepository } from './git-ignore';
import { stacksOfFiles } from './given-files';
import { subjectOf } from './names';
import { projectOfFile, projectOfFolder, stacksWithFiles } from './project';
import { ProjectFileError } from './project-file';
import { SearchLimitError } from './search';
import type { Project, ProjectStack } from './types';
import { keepSwarm } from './types';

/** All paths are absolute. */
export interface OpenRequest {
  readonly folders?: readonly string[];
  /** Each of these files stands for its whole stack. */
  readonly files?: readonly string[];
  /** If true, `files` may also be one stack with its overrides. */
  readonly mergesFiles?: boolean;
  /** The files of one stack, which count exactly as they are given. */
  readonly exactFiles?: readonly string[];
  /** Chooses among a folder's stacks, or names the stack of the files. */
  readonly name?: string | undefined;
  /** Leaves out the stacks of the project's other swarms. */
  readonly swarm?: string | undefined;
  /** If true, `name` also chooses the stacks with that name in other swarms. */
  readonly includesNamesakes?: boolean;
  /** The folders of an editor's workspace. Their stacks exist beside the reported ones, also without a repository. */
  readonly workspace?: readonly string[];
  /** If this is set, it gets the error of a path that can't be opened, and the other paths go on. */
  readonly onError?: (error: unknown) => void;
}

export interface OpenedStack extends Partial<ProjectStack> {
  readonly files: ProjectStack['files'];
  readonly variables: readonly string[];
  readonly project?: Project | undefined;
  /** True if the project doesn't know these files. They may be an override alone, or a rendered copy of a stack. */
  readonly isUnlisted?: boolean;
  /** True if the request names the stack or its files, and not only its folder. */
  readonly isNamed?: boolean;
  /** True if the request names only the override, and the search has found its base. */
  readonly isBaseAssumed?: boolean;
  /** True if no file may be added to these. */
  readonly isExact?: boolean;
}

export interface OpenedProject {
  /** The stacks to report. */
  readonly stacks: readonly OpenedStack[];
  /** The other stacks that exist. */
  readonly neighbours: readonly OpenedStack[];
  /** The project of each folder of the request, with only that folder's stacks and skipped files. */
  readonly folders: readonly FolderProject[];
}

export interface FolderProject extends Project {
  readonly folder: string;
}

/** True if nothing shows that a stack is deployed. Its problems are then at most doubts. */
export const isUnsure = ({ evidence, isNamed }: OpenedStack): boolean => evidence?.level === 'guessed' && !isNamed;

/** Throws for a problem in a project file, and if a folder is above the search's limit. */
export async function openProject(request: OpenRequest, disk: ProjectDisk): Promise<OpenedProject> {
  const { exactFiles = [], files = [], name, workspace = [] } = request;
  const finder = new ProjectFinder(disk, workspace, request.swarm);
  const skip = (error: unknown) => {
    if (!request.onError) throw error;
    request.onError(error);
    return [];
  };

  const isOneStack = request.mergesFiles && name !== undefined && !request.folders?.length;
  const groups = isOneStack ? [{ files }] : await groupFiles(request, finder, disk);
  const choices: Choice[] = [];
  for (const group of [{ files: exactFiles, isExact: true }, ...groups])
    choices.push(...(await chooseByFiles(group, name, finder).catch(skip)));

  const folders: FolderProject[] = [];
  for (const folder of request.folders ?? [])
    await finder.inFolder(folder).then((project) => folders.push({ ...project, folder }), skip);
  choices.push(...chooseInFolders(folders, request));

  const projects = new Set([...choices.map(({ stack }) => stack.project), ...folders]);
  // A problem in another folder of the workspace is reported there.
  for (const folder of workspace) projects.add(await finder.inFolder(folder).catch(() => undefined));

  const taken = new Set(choices.flatMap(({ inPlaceOf }) => inPlaceOf.map(keyOf)));
  const existing = [...projects].flatMap((project) =>
    project ? [...project.stacks, ...project.neighbours].map((stack) => ({ ...stack, project })) : [],
  );
  return {
    stacks: distinct(choices.map(({ stack }) => stack)),
    neighbours: distinct(existing).filter((stack) => !taken.has(keyOf(stack))),
    folders,
  };
}

/** A stack to report, and the project's stacks that it stands for. */
interface Choice {
  readonly stack: OpenedStack;
  readonly inPlaceOf: readonly ProjectStack[];
}

interface FileGroup {
  readonly files: readonly string[];
  readonly isExact?: boolean;
  /** A name that tells the stack from the other named ones. */
  readonly guessedName?: string;
  /** Set for a version of another named stack, such as the one for staging. */
  readonly swarm?: string | undefined;
}

const keyOf = ({ name, files }: OpenedStack): string => JSON.stringify([name, files]);

const distinct = (stacks: readonly OpenedStack[]): OpenedStack[] => [
  ...new Map(stacks.map((stack) => [keyOf(stack), stack])).values(),
];

/** Decides which of the named files are one stack. */
async function groupFiles(request: OpenRequest, finder: ProjectFinder, disk: ProjectDisk): Promise<FileGroup[]> {
  const { files = [], mergesFiles } = request;
  const [first, second] = files;
  if (!mergesFiles || first === undefined || second === undefined) return files.map((file) => ({ files: [file] }));

  const project = await finder.around(first);
  const isListed = project && stacksWithFiles(project, files).length > 0;
  const guessed = isListed ? [] : await stacksOfFiles(files, disk);
  if (guessed.length < 2) return [{ files }];

  return guessed.map((stack, index) => {
    const hasTwin = guessed.slice(0, index).some((other) => subjectOf(other.files[0]) === subjectOf(stack.files[0]));
    return { files: stack.files, guessedName: stack.name, swarm: hasTwin ? stack.name : undefined };
  });
}

async function chooseByFiles(group: FileGroup, name: string | undefined, finder: ProjectFinder): Promise<Choice[]> {
  const { isExact, guessedName, swarm } = group;
  const [first, ...overrides] = group.files;
  if (first === undefined) return [];

  const files = [first, ...overrides] as const;
  const project = await finder.around(first);
  const listed = project?.stacks ?? [];
  const named = listed.filter((stack) => stack.name === name);
  const withFiles = project ? stacksWithFiles({ ...project, stacks: named.length > 0 ? named : listed }, files) : [];
  const owners = withFiles.length > 0 ? withFiles : named.slice(0, 1);

  if (owners.length === 0) {
    const { variables = [], missingVariables } = project ?? {};
    const naming = { name: name ?? guessedName, isNameGuessed: name === undefined };
    const stack = {
      ...naming,
      files,
      variables,
      missingVariables,
      project,
      swarm,
      isExact,
      isNamed: true,
      isUnlisted: true,
    };
    return [{ stack, inPlaceOf: listed.filter((other) => subjectOf(other.files[0]) === subjectOf(first)) }];
  }

  return owners.map((owner) => {
    const isPart = !isExact && overrides.length === 0 && owner.files.includes(first);
    const isOverride = isPart && owner.files.length === 2 && owner.files[1] === first;
    const isSearched = owner.evidence !== undefined && owner.evidence.level !== 'stated';
    const isWhole = isPart || owner.files.every((file) => files.includes(file));
    const isOtherStack = !isWhole || (name ?? owner.name) !== owner.name;
    return {
      stack: {
        ...renamed(owner, name),
        files: isPart ? owner.files : files,
        project,
        swarm: owner.swarm ?? (project?.listsStacks ? undefined : swarm),
        isExact,
        isNamed: true,
        ...(isOtherStack && owner.evidence.isOwnDeployment && { prunes: false }),
        ...(isOverride && isSearched && { isBaseAssumed: true }),
      },
      inPlaceOf: [owner],
    };
  });
}

const renamed = (stack: ProjectStack, name: string | undefined): OpenedStack =>
  name === undefined ? stack : { ...stack, name, isNameGuessed: false };

/** With a name, only that stack is chosen. The only stack of a folder takes the name. */
function chooseInFolders(folders: readonly Project[], { name, includesNamesakes }: OpenRequest): Choice[] {
  const isKnown = folders.some(({ stacks }) => stacks.some((stack) => stack.name === name));

  return folders.flatMap((project) => {
    const choose = (stack: ProjectStack, isNamed?: boolean): Choice => ({
      stack: { ...renamed(stack, name), project, isNamed },
      inPlaceOf: [stack],
    });
    if (name === undefined) return project.stacks.map((stack) => choose(stack));

    const sure = project.stacks.filter((stack) => !isUnsure(stack));
    const names = new Set((sure.length > 0 ? sure : project.stacks).map((stack) => stack.name));
    const [wanted] = !isKnown && names.size === 1 ? names : [name];
    const [first, ...namesakes] = project.stacks.filter((stack) => stack.name === wanted);
    return first ? [choose(first, true), ...(includesNamesakes ? namesakes : []).map((stack) => choose(stack))] : [];
  });
}

/** Finds the project of a file or folder, and searches each repository once. */
class ProjectFinder {
  readonly #searches = new Map<string, Promise<Project>>();
  readonly #byProjectFile = new Map<string | undefined, Project | undefined>();

  constructor(
    private readonly disk: ProjectDisk,
    private readonly workspace: readonly string[],
    private readonly swarm: string | undefined,
  ) {}

  /** Without a project file, a file has a project only in a repository or in the workspace. */
  async around(file: string): Promise<Project | undefined> {
    const stated = await projectOfFile(file, this.disk, true);
    if (stated) {
      if (!this.#byProjectFile.has(stated.file)) {
        const whole = stated.files ? stated : await projectOfFile(file, this.disk);
        this.#byProjectFile.set(stated.file, whole && keepSwarm(whole, this.swarm));
      }
      return this.#byProjectFile.get(stated.file);
    }

    // A pipe has no place in a repository.
    const isFile = (await this.disk.stat(file))?.kind === 'file';
    const root = isFile ? await findOwningRepository(folderOf(file), this.disk) : undefined;
    const repository = await this.#searchAbove(root);
    if (repository && stacksWithFiles(repository, [file]).length > 0) return repository;

    return (await this.#searchAbove(this.workspace.find((folder) => isInFolder(folder, file)))) ?? repository;
  }

  async inFolder(folder: string): Promise<Project> {
    const own = await this.#search(folder);
    const whole = own.file === undefined ? await this.#searchAbove(own.root) : undefined;
    if (!whole || whole === own) return own;

    // The whole repository may take a stack of this folder for something else, or skip the folder.
    const isInside = ({ files }: ProjectStack) => files.some((file) => isInFolder(folder, file));
    const found = whole.stacks.filter(isInside);
    const known = own.stacks.map((stack) => stacksWithFiles(whole, stack.files)[0] ?? stack);
    const stacks = found.length > 0 ? found : known;
    return {
      ...whole,
      stacks,
      neighbours: whole.stacks.filter((other) => !stacks.includes(other)),
      leftOut: found.length > 0 ? whole.leftOut.filter(({ path }) => isInFolder(folder, path)) : own.leftOut,
      files: [...new Set([...(own.files ?? []), ...(whole.files ?? [])])],
    };
  }

  #search(folder: string): Promise<Project> {
    const search =
      this.#searches.get(folder) ?? projectOfFolder(folder, this.disk).then((found) => keepSwarm(found, this.swarm));
    this.#searches.set(folder, search);
    return search;
  }

  /** The user hasn't asked about this folder, so neither its size nor another project in it is an error. */
  async #searchAbove(folder: string | undefined): Promise<Project | undefined> {
    if (folder === undefined) return undefined;

    try {
      const project = await this.#search(folder);
      return project.file === undefined ? project : undefined;
    } catch (error) {
      if (error instanceof SearchLimitError || error instanceof ProjectFileError) return undefined;
      throw error;
    }
  }
}
