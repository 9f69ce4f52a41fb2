// Applies a project file to the result of a search. What the file states replaces what the search has guessed.
import { say } from '../../formats/message';
import { isInFolder } from './disk';
import type { FoundStacks } from './find-stacks';
import { nameFromPath } from './names';
import type { ListedStack, ProjectFile } from './project-file';
import { divideVariableFiles, isExcluded, ProjectFileError, placeInProjectFile } from './project-file';
import type { LeftOut, Project, ProjectStack } from './types';
import { haveSameFiles, inProjectOrder, mainSwarm } from './types';

/** Throws if the file lists a stack without its files, and the search hasn't found it. */
export function applyProjectFile(root: string, file: ProjectFile, searched: FoundStacks): Project {
  const { path, cluster, images, ignore, absent, copies } = file;
  const listsStacks = file.stacks.length > 0;
  const listed = listsStacks ? file.stacks.map((entry) => readEntry(entry, file, searched)) : searched.stacks;

  const stacks = addUnsure(listed, file, searched)
    .filter((stack) => !isExcluded(stack, file))
    .map((stack) => ({
      ...followSettings(stack, file),
      ...divideVariableFiles([...file.variables, ...stack.variables], absent),
    }));

  const used = [cluster, images, ...stacks.flatMap(({ files }) => files)].filter((one) => one !== undefined);
  const isUsed = (entry: LeftOut) =>
    used.some((one) => one === entry.path || (entry.kind === 'excluded' && isInFolder(entry.path, one)));
  const unlisted = new Set(listsStacks ? searched.stacks.flatMap(({ files }) => files) : []);
  const leftOut = [...[...absent].map(leaveAbsentOut), ...[...unlisted].map(leaveUnlistedOut), ...searched.leftOut];

  return {
    root,
    file: path,
    listsStacks,
    stacks: inProjectOrder(stacks),
    neighbours: [],
    isOneNode: file.isOneNode ?? (listsStacks ? undefined : searched.isOneNode),
    isOneNodeStated: file.isOneNode,
    leftOut: leftOut.filter((entry) => !isUsed(entry)),
    files: searched.files,
    copies,
    ...divideVariableFiles(file.variables, absent),
    cluster,
    images,
    ignore: ignore.map(({ code, place }) => ({ code, place: placeInProjectFile(file, place) })),
  };
}

/** Settings for a swarm show that `swarmscope deploy` sends its stacks, unless a script still gives them to Docker. */
function followSettings(stack: ProjectStack, { swarms }: ProjectFile): ProjectStack {
  const settings = swarms.get(stack.swarm ?? mainSwarm);
  if (!settings) return stack;
  if (stack.evidence.isOwnDeployment === false) return { ...stack, prunes: settings.prune ?? stack.prunes };

  const evidence = { ...stack.evidence, isOwnDeployment: true, isVerbatim: !stack.evidence.isRewritten };
  return { ...stack, evidence, prunes: settings.prune ?? (stack.evidence.isOwnDeployment && stack.prunes) };
}

const leaveAbsentOut = (path: string): LeftOut => ({
  path,
  kind: 'unread',
  reason: say('swarmscope.yml lists the file, but the file doesn’t exist here and is covered by .gitignore'),
});

const leaveUnlistedOut = (path: string): LeftOut => ({
  path,
  kind: 'unlisted',
  reason: say('not listed in swarmscope.yml'),
});

/** A listed stack keeps what its deploy command says: whether it prunes, and whether a tool changes its files first. */
function readEntry(entry: ListedStack, file: ProjectFile, searched: FoundStacks): ProjectStack {
  const { place, swarm, variables } = entry;
  const known = [...searched.stacks, ...searched.listable];
  const [first, ...overrides] = entry.files;
  const files =
    first === undefined ? known.find(({ name }) => name === entry.name)?.files : ([first, ...overrides] as const);
  if (!files) {
    const message = `"${entry.name}" needs "files", because the search found no stack of that name`;
    throw new ProjectFileError({ ...file, problems: [{ place, message }] });
  }

  const name = entry.name ?? nameFromPath(files[0]);
  const same = known.filter((stack) => haveSameFiles(stack, { files }));
  const found = same.find((stack) => stack.name === name) ?? same[0];
  const { prunes } = found ?? known.find((stack) => stack.files[0] === files[0]) ?? {};
  const evidence = { ...found?.evidence, level: 'stated', source: 'project-file', file: file.path } as const;
  return { name, isNameGuessed: entry.name === undefined, evidence, prunes, files, variables, swarm };
}

/** An entry of `unsure` marks the stacks that end with its file. If there is none, or it has a name, it adds one. */
function addUnsure(stacks: readonly ProjectStack[], file: ProjectFile, searched: FoundStacks): ProjectStack[] {
  const means = ({ name, files }: ListedStack, stack: ProjectStack) =>
    (name ?? stack.name) === stack.name && files.at(-1) === stack.files.at(-1);
  const asUnsure = (stack: ProjectStack): ProjectStack => ({
    ...stack,
    evidence: { ...stack.evidence, level: 'guessed' },
    swarm: undefined,
  });

  const added = file.unsure.filter((entry) => !stacks.some((stack) => means(entry, stack)));
  return [
    ...stacks.map((stack) => (file.unsure.some((entry) => means(entry, stack)) ? asUnsure(stack) : stack)),
    ...added.map((entry) => asUnsure(readEntry(entry, file, searched))),
  ];
}
