// Turns the arguments of `check` into the stacks that it checks.
import path from 'node:path';
import { subjectOf } from '../../stack/project/names';
import type { Project, ProjectStack } from '../../stack/project/types';
import { stackArguments } from '../arguments';
import type { OptionValues } from '../options/read';
import { foundText, isFolder, openFolder, projectAround, shownPath, withOnlyStack } from '../project';

export interface SelectedStack {
  /** The paths as messages show them. Later files override earlier ones. */
  readonly files: readonly string[];
  readonly name?: string;
  /** The project's files with its variables. */
  readonly variables?: readonly string[];
  /** True if the user named one file, which may be the override of a base file beside it. */
  readonly mayHaveBase?: boolean;
}

/** Stacks that share a cluster, and so are checked together. */
export interface Selection {
  readonly project?: Project;
  readonly stacks: readonly SelectedStack[];
  /** The project's other stacks. They only tell which names and networks exist. */
  readonly neighbours: readonly SelectedStack[];
  readonly isFolder?: boolean;
  /** What the search of a folder has found and left out. */
  readonly summary?: string;
}

/** Selects the stacks. A folder without a stack, or a project file with a mistake, goes to `onError`. */
export async function selectStacks(
  values: OptionValues<'check'>,
  positionals: readonly string[],
  onError: (error: unknown) => void,
): Promise<Selection[]> {
  const parts = values['compose-file'] ?? [];
  const { files, stack } = stackArguments(values, positionals);
  const names = files.length === 0 ? ['.'] : [...new Set(files.slice(parts.length))];
  const singles = names.filter((name) => !isFolder(name));

  const orNone = (error: unknown) => {
    onError(error);
    return [];
  };
  const selections = await selectFiles(parts, singles, stack).catch(orNone);
  const folders: Selection[] = [];
  for (const folder of names.filter(isFolder)) folders.push(...(await selectFolder(folder, stack).catch(orNone)));
  return [...selections, ...folders];
}

const shown = (stack: ProjectStack): SelectedStack => ({ ...stack, files: stack.files.map(shownPath) });

async function selectFolder(folder: string, name: string | undefined): Promise<Selection[]> {
  const project = withOnlyStack(await openFolder(folder), name);
  const select = (stacks: readonly ProjectStack[], neighbours: readonly ProjectStack[]): Selection => ({
    project,
    stacks: stacks.map(shown),
    neighbours: neighbours.map(shown),
    isFolder: true,
  });

  // A variant never runs beside its twin, but its mistakes matter as much.
  const variants = name === undefined ? project.leftOut.flatMap(({ stack }) => stack ?? []) : [];
  const all = [...project.stacks, ...project.neighbours];
  const summary = foundText(project) + (variants.length > 0 ? 'Each variant is checked separately.\n' : '');
  return [
    { ...select(project.stacks, project.neighbours), summary },
    ...variants.map((variant) =>
      select(
        [variant],
        all.filter((stack) => stack.name !== variant.name),
      ),
    ),
  ];
}

/** Selects the stacks of named files: one selection for each project file above them, and one for the other files. */
async function selectFiles(
  parts: readonly string[],
  singles: readonly string[],
  name: string | undefined,
): Promise<Selection[]> {
  const byProject = new Map<string | undefined, { project?: Project; stacks: Map<string, SelectedStack> }>();
  const listed = new Set<string>();
  const keyOf = (stack: SelectedStack) => JSON.stringify([stack.name, stack.files]);

  for (const files of [parts, ...singles.map((file) => [file])]) {
    if (files[0] === undefined) continue;

    const first = path.resolve(files[0]);
    const { project, stacks: owners } = await projectAround(files, name);
    const entry = byProject.get(project?.file) ?? { project, stacks: new Map() };
    byProject.set(project?.file, entry);

    const asNamed = { files, name, variables: project?.variables, mayHaveBase: files.length === 1 };
    if (owners.length === 0) {
      entry.stacks.set(keyOf(asNamed), asNamed);
      // A file that the project doesn't list takes the place of its listed variant.
      for (const other of project?.stacks ?? [])
        if (subjectOf(other.files[0]) === subjectOf(first)) listed.add(keyOf(other));
    }

    for (const owner of owners) {
      // One file of a project's stack stands for the whole stack, unless -c names the files.
      const isPart = files !== parts && owner.files.includes(first);
      const stack = { ...(isPart ? shown(owner) : asNamed), name: name ?? owner.name, variables: owner.variables };
      entry.stacks.set(keyOf(stack), stack);
      listed.add(keyOf(owner));
    }
  }

  return [...byProject.values()].map(({ project, stacks }) => ({
    project,
    stacks: [...stacks.values()],
    neighbours: (project?.stacks ?? []).filter((stack) => !listed.has(keyOf(stack))).map(shown),
  }));
}
