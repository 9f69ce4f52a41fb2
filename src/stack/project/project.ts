// Opens a project: from the nearest project file, or by looking at the files.
import { folderOf } from '../compose/paths';
import type { ProjectDisk } from './disk';
import { isInFolder } from './disk';
import type { FoundStacks } from './find-stacks';
import { findStacks } from './find-stacks';
import { findOwningRepository, isIgnoredFolder } from './git-ignore';
import { nearestProjectFile, readProjectText } from './nearest-file';
import type { ProjectFile } from './project-file';
import { readProjectFile } from './project-file';
import { SearchLimitError, searchFiles } from './search';
import { applyProjectFile } from './stated-project';
import type { Project, ProjectStack } from './types';

/** Returns a folder's stacks, which may be none. Throws for a problem in the project file, and above a limit. */
export async function projectOfFolder(folder: string, disk: ProjectDisk): Promise<Project> {
  const nearest = await nearestProjectFile(folder, disk);
  if (!nearest) {
    const project = await searchProject(folder, disk);
    const [inner, ...more] = project.leftOut.filter(({ kind }) => kind === 'project');
    const isOnlyInner = inner && more.length === 0 && project.stacks.length === 0;
    return isOnlyInner ? projectOfFolder(inner.path, disk) : project;
  }

  const { root, file } = nearest;
  const home = folderOf(file.path);
  const project = applyProjectFile(root, file, await findWithin(root, file, folder, disk));
  if (isInFolder(folder, home)) return project;

  const isAsked = ({ files }: ProjectStack) => files.some((path) => isInFolder(folder, path));
  if (!project.stacks.some(isAsked) && (await isIgnoredFolder(folder, disk))) return searchProject(folder, disk);

  return {
    ...project,
    stacks: project.stacks.filter(isAsked),
    neighbours: project.stacks.filter((stack) => !isAsked(stack)),
    leftOut: project.leftOut.filter(({ path }) => isInFolder(folder, path) || file.absent.has(path)),
  };
}

/**
 * Returns the whole project of the nearest project file above a stack file, if there is one. Throws likewise. With
 * `isQuick`, a file that lists all its stacks spares the search, and so their deploy commands stay unread.
 */
export async function projectOfFile(
  stackFile: string,
  disk: ProjectDisk,
  isQuick = false,
): Promise<Project | undefined> {
  const nearest = await nearestProjectFile(folderOf(stackFile), disk);
  if (!nearest) return undefined;

  const { root, file } = nearest;
  const found = isQuick && listsAllFiles(file) ? nothingFound : await findWithin(root, file, folderOf(stackFile), disk);
  return applyProjectFile(root, file, found);
}

/** Returns a project's files, and searches for them if its stacks needed no search. A huge folder gives none. */
export async function filesOfProject({ root, file, files }: Project, disk: ProjectDisk): Promise<readonly string[]> {
  if (files || file === undefined) return files ?? [];

  const { exclude } = await readProjectFile(file, await readProjectText(file, disk), root, disk);
  const searched = await searchFiles({ root, folder: folderOf(file), exclude }, disk).catch(() => undefined);
  return searched?.files ?? [];
}

/** Returns the first stack's project, with the files of the others. */
export async function joinProjects(
  stacks: readonly { readonly project?: Project | undefined }[],
  disk: ProjectDisk,
): Promise<Project | undefined> {
  const projects = [...new Set(stacks.flatMap(({ project }) => project ?? []))];
  const [first] = projects;
  if (!first) return undefined;

  const lists = await Promise.all(projects.map((project) => filesOfProject(project, disk)));
  return { ...first, files: lists.length === 1 ? lists[0] : [...new Set(lists.flat())] };
}

const nothingFound: FoundStacks = { stacks: [], leftOut: [], listable: [] };

const listsAllFiles = ({ stacks }: ProjectFile): boolean =>
  stacks.length > 0 && stacks.every(({ files }) => files.length > 0);

/** Searches a project file's folder. If that is too large, its list of stacks or the folder `asked` is enough. */
async function findWithin(root: string, file: ProjectFile, asked: string, disk: ProjectDisk): Promise<FoundStacks> {
  const scope = { root, folder: folderOf(file.path), exclude: file.exclude };
  const unsure = file.unsure.flatMap(({ name, files }) => (name === undefined ? files.slice(-1) : []));
  try {
    return await findStacks(scope, disk, unsure);
  } catch (error) {
    if (!(error instanceof SearchLimitError)) throw error;
    if (listsAllFiles(file)) return { ...nothingFound, files: [] };
    if (isInFolder(asked, scope.folder)) throw error;

    return findStacks({ ...scope, folder: asked, excludeFrom: scope.folder }, disk, unsure);
  }
}

/** Finds a folder's stacks without regard to a project file in or above it. */
export async function searchProject(folder: string, disk: ProjectDisk): Promise<Project> {
  const root = (await findOwningRepository(folder, disk)) ?? folder;
  const { listable: _, ...found } = await findStacks({ root, folder, exclude: [] }, disk);
  return { root, ...found, neighbours: [], variables: [], ignore: [] };
}

/** Returns the likeliest stacks that have all the given files: those of the main swarm, and those without other files. */
export function stacksWithFiles({ stacks }: Project, files: readonly string[]): ProjectStack[] {
  const prefer = (all: ProjectStack[], isBetter: (stack: ProjectStack) => boolean) =>
    all.some(isBetter) ? all.filter(isBetter) : all;

  const found = stacks.filter((stack) => files.every((file) => stack.files.includes(file)));
  const sure = prefer(found, ({ evidence }) => evidence.level !== 'guessed');
  const main = prefer(sure, ({ swarm }) => swarm === undefined);
  return prefer(main, (stack) => stack.files.length === files.length);
}
