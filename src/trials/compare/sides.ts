// Reads the stacks before and after a change, and decides which are the same stack.
import type { History, UnreadChange } from '../../client/revision';
import { say } from '../../formats/message';
import { folderOf } from '../../stack/compose/paths';
import type { ProjectDisk } from '../../stack/project/disk';
import type { FolderProject, OpenedProject, OpenedStack } from '../../stack/project/open';
import { isGuess, listVariants, openProject } from '../../stack/project/open';
import type { AnalysisRequest } from '../analysis/analysis';
import { isSameStack } from '../analysis/names';
import type { ReadStack, ReadStacks } from '../analysis/read-stacks';
import { readStacks } from '../analysis/read-stacks';
import type { Round } from '../analysis/rules';
import { listInputs, readsPath, resolveInputs } from './inputs';
import { keepFormerStacks, listOtherVariants } from './kept-stacks';

export interface Sides extends ReadStacks {
  /** The earlier form of each stack that has one. Both forms have the same name. */
  readonly earlier: ReadonlyMap<OpenedStack, ReadStack>;
  readonly removed: readonly ReadStack[];
  /** The base's stacks in whose place the search now prefers another variant. */
  readonly superseded: readonly ReadStack[];
  /** The removed stack that each renamed one follows. */
  readonly renamed: ReadonlyMap<OpenedStack, ReadStack>;
  /** The stacks whose earlier form exists, but can't be read. */
  readonly withoutBase: ReadonlyMap<OpenedStack, UnreadChange>;
  /** The stacks that can't be read on either side. */
  readonly stillUnread: ReadStacks['unread'];
  readonly formerFolders: readonly FolderProject[];
}

const uncommitted: UnreadChange = {
  reason: say('Git doesn’t track the file, so its earlier version is unknown'),
  step: say('Commit it, or plan it against your swarm or a snapshot.'),
};

const unreadableBase = (error: string): UnreadChange => ({
  reason: say('its earlier version can’t be read: {0}', error),
  step: say('Plan it against your swarm or a snapshot.'),
});

const unrenderedBase: UnreadChange = {
  reason: say('its earlier version is a template that only another tool can render'),
  step: say('Plan it against your swarm or a snapshot.'),
};

export async function readSides(
  given: OpenedProject,
  now: AnalysisRequest,
  past: AnalysisRequest,
  history: History,
): Promise<Sides> {
  const former = await openBase(given, past.files.disk);
  const kept = keepFormerStacks(given, former);
  const opened = { ...kept, stacks: [...kept.stacks, ...(await findChangedVariants(kept, now, history))] };
  const later = await readStacks(opened, now);

  const listed = [...former.stacks, ...former.neighbours];
  const inPlace = new Map<OpenedStack, OpenedStack>();
  const withoutBase = new Map<OpenedStack, UnreadChange>();
  const taken = new Set<string>();
  for (const stack of [...opened.stacks, ...opened.neighbours]) {
    const same = await findInPlace(stack, listed, past.files.disk);
    if (!same) continue;

    taken.add(same.files[0]);
    // An ignored neighbour is the same on both sides, but a reported stack must not be compared with itself.
    if (history.isCommitted(same.files[0]) || !opened.stacks.includes(stack)) inPlace.set(stack, same);
    else withoutBase.set(stack, uncommitted);
  }

  const left = listed.filter(({ files }) => !taken.has(files[0]));
  const before = await readStacks({ ...opened, stacks: [...inPlace.values(), ...left], neighbours: [] }, past);
  const unpaired = new Set(before.stacks.filter((read) => left.includes(read.opened)));
  for (const [stack, same] of inPlace) {
    const unread = before.unread.find((old) => old.opened === same);
    if (unread) withoutBase.set(stack, unreadableBase(unread.error));
    else if (before.templates.some((old) => old.opened === same)) withoutBase.set(stack, unrenderedBase);
  }

  const all = [...later.stacks, ...later.neighbours];
  const earlier = new Map<OpenedStack, ReadStack>();
  const predecessors = new Map<OpenedStack, ReadStack>();
  const pair = (given: ReadStack): ReadStack => {
    // The base is presumed to work, so its uncommitted inputs exist, however the user has named the stack.
    const read = { ...given, isSearched: true };
    if (withoutBase.has(read.opened)) return read;

    const same = before.stacks.find((old) => old.opened === inPlace.get(read.opened)) ?? findMoved(read, unpaired, all);
    if (!same) return read;
    if (same.stack !== read.stack && hasStatedName(same) && hasStatedName(read)) {
      unpaired.add(same);
      predecessors.set(read.opened, same);
      return read;
    }

    const keepsName = read.opened.isNameGuessed && !all.some(({ stack }) => stack === same.stack);
    const { stack, knownName } = keepsName ? same : read;
    const isInBase = read.opened.replaces === undefined && !isGuess(same.opened);
    const shared = { stack, knownName, isSearched: true, isInBase };
    unpaired.delete(same);
    earlier.set(read.opened, { ...same, ...shared });
    return { ...read, ...shared };
  };
  const stacks = later.stacks.map(pair);
  const neighbours = later.neighbours.map(pair);

  const isGone = (old: ReadStack) => !all.some(({ stack }) => stack === old.stack);
  const renamed = new Map([...predecessors].filter(([stack, old]) => opened.stacks.includes(stack) && isGone(old)));
  const isAsked = (old: ReadStack) =>
    [...renamed.values()].includes(old) ||
    (given.folders.length > 0 && former.stacks.some(({ files }) => files[0] === old.opened.files[0]));
  const removed = [...unpaired].filter((old) => isAsked(old) && isGone(old));

  const stillUnread = later.unread.filter(({ error }) => before.unread.some((old) => old.error === error));
  return {
    ...later,
    stacks,
    neighbours,
    unread: later.unread.filter((one) => !stillUnread.includes(one)),
    earlier,
    removed,
    superseded: [...unpaired].filter((old) => isAsked(old) && !isGone(old) && left.includes(old.opened)),
    renamed,
    withoutBase,
    stillUnread,
    formerFolders: former.folders,
  };
}

/** A plain plan prefers one variant of a stack, but a change is judged in each one that it touches. */
async function findChangedVariants(opened: OpenedProject, now: AnalysisRequest, { root, changes }: History) {
  const variants = listOtherVariants(opened);
  const { stacks } = await readStacks({ ...opened, stacks: variants, neighbours: [] }, now);

  const changed: OpenedStack[] = [];
  for (const variant of variants) {
    const forms = stacks.flatMap((read) => (read.opened === variant ? read.written : []));
    const inputs = await resolveInputs(listInputs([variant], forms), root, [now.files.disk]);
    if ([...changes.keys()].some((path) => readsPath(inputs, path))) changed.push(variant);
  }
  return changed;
}

/** Returns a round as it was before the change. */
export function findEarlierRound({ stacks, neighbours }: Round, { earlier, removed }: Sides): Round {
  const before = (read: ReadStack) => earlier.get(read.opened) ?? [];
  return { stacks: stacks.flatMap(before), neighbours: [...neighbours.flatMap(before), ...removed] };
}

/** A named file may have moved, so the search covers its project. A mistake in the base's project file is no error. */
function openBase({ folders, stacks }: OpenedProject, disk: ProjectDisk): Promise<OpenedProject> {
  const projects = stacks.flatMap(({ project }) => project ?? []);
  const around = projects.map(({ file, root }) => (file === undefined ? root : folderOf(file)));

  const searched = folders.length > 0 ? folders.map(({ folder }) => folder) : [...new Set(around)];
  return openProject({ folders: searched, onError() {} }, disk);
}

/** Returns the base's stack with the same first file. The base's search may have missed it, or chosen another variant. */
async function findInPlace(stack: OpenedStack, listed: readonly OpenedStack[], disk: ProjectDisk) {
  const isAsGiven = stack.isExact || stack.isUnlisted || stack.replaces !== undefined;
  const candidates = isAsGiven ? [] : listed.filter(({ files }) => files[0] === stack.files[0]);
  const found =
    candidates.find(({ name }) => name === stack.name) ??
    candidates[0] ??
    (isAsGiven ? undefined : findNamesake(stack, listed));
  if (found) return { ...found };

  const kinds = await Promise.all(stack.files.map(async (file) => (await disk.stat(file))?.kind));
  const [first, ...overrides] = stack.files.filter((_, index) => kinds[index] === 'file');
  return first === stack.files[0] ? { ...stack, files: [first, ...overrides] as const } : undefined;
}

/** Returns the base's stack whose name now stands for another first file, as after an edit of its deploy command. */
function findNamesake({ name, files, isNameGuessed, project }: OpenedStack, listed: readonly OpenedStack[]) {
  const old = listed.find((other) => other.name === name);
  if (!old || !project?.stacks.some((own) => own.files[0] === files[0])) return undefined;

  const isStillDeployed = listVariants(project).some(
    (variant) => variant.files[0] === old.files[0] && variant.evidence?.source === 'command',
  );
  return old.files.includes(files[0]) || !(isNameGuessed || isStillDeployed) ? old : undefined;
}

function findMoved(
  read: ReadStack,
  unpaired: ReadonlySet<ReadStack>,
  all: readonly ReadStack[],
): ReadStack | undefined {
  const isFree = (old: ReadStack) => !all.some(({ stack }) => stack === old.stack);
  const candidates = [...unpaired];

  return (
    candidates.find((old) => old.stack === read.stack) ??
    candidates.find((old) => isFree(old) && isSameStack(old, read))
  );
}

/** True if the repository itself gives the name, so that another name makes another stack. */
const hasStatedName = ({ stack, opened: { project } }: ReadStack): boolean =>
  project?.stacks.some(({ name, isNameGuessed }) => name === stack && !isNameGuessed) ?? false;
