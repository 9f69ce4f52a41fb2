// Reads the stacks before and after a change, and decides which are the same stack.
import { folderOf } from '../../stack/compose/paths';
import type { ProjectDisk } from '../../stack/project/disk';
import type { OpenedProject, OpenedStack } from '../../stack/project/open';
import { openProject } from '../../stack/project/open';
import type { LeftOut } from '../../stack/project/types';
import type { AnalysisRequest } from '../analysis/analysis';
import { isSameStack } from '../analysis/names';
import type { ReadStack, ReadStacks } from '../analysis/read-stacks';
import { readStacks } from '../analysis/read-stacks';
import type { Round } from '../analysis/rules';

export interface Sides extends ReadStacks {
  /** The earlier form of each stack that has one. Both forms have the same name. */
  readonly earlier: ReadonlyMap<OpenedStack, ReadStack>;
  readonly removed: readonly ReadStack[];
  /** The number of stacks that can't be read on either side. */
  readonly stillUnread: number;
}

export async function readSides(given: OpenedProject, now: AnalysisRequest, past: AnalysisRequest): Promise<Sides> {
  const former = await openBase(given, past.files.disk);
  const opened = { ...given, stacks: [...given.stacks, ...findDamaged(former, given)] };
  const later = await readStacks(opened, now);

  const listed = [...former.stacks, ...former.neighbours];
  const inPlace = new Map<OpenedStack, OpenedStack>();
  for (const stack of [...opened.stacks, ...opened.neighbours]) {
    const same = await findInPlace(stack, listed, past.files.disk);
    if (same) inPlace.set(stack, same);
  }

  const taken = new Set([...inPlace.values()].map(({ files }) => files[0]));
  const left = listed.filter(({ files }) => !taken.has(files[0]));
  const before = await readStacks({ ...opened, stacks: [...inPlace.values(), ...left], neighbours: [] }, past);
  const unpaired = new Set(before.stacks.filter((read) => left.includes(read.opened)));

  const all = [...later.stacks, ...later.neighbours];
  const earlier = new Map<OpenedStack, ReadStack>();
  const pair = (read: ReadStack): ReadStack => {
    const same = before.stacks.find((old) => old.opened === inPlace.get(read.opened)) ?? findMoved(read, unpaired, all);
    if (!same) return read;
    if (same.stack !== read.stack && hasStatedName(same) && hasStatedName(read)) {
      unpaired.add(same);
      return read;
    }

    const keepsName = read.opened.isNameGuessed && !all.some(({ stack }) => stack === same.stack);
    const { stack, knownName } = keepsName ? same : read;
    unpaired.delete(same);
    earlier.set(read.opened, { ...same, stack, knownName, isSearched: read.isSearched });
    return { ...read, stack, knownName };
  };
  const stacks = later.stacks.map(pair);
  const neighbours = later.neighbours.map(pair);

  const isAsked = ({ opened: { files } }: ReadStack) =>
    given.folders.length > 0 && former.stacks.some((stack) => stack.files[0] === files[0]);
  const removed = [...unpaired].filter((old) => isAsked(old) && !all.some(({ stack }) => stack === old.stack));
  const unread = later.unread.filter(({ error }) => !before.unread.some((old) => old.error === error));
  return { ...later, stacks, neighbours, unread, earlier, removed, stillUnread: later.unread.length - unread.length };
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

const unrecognised: readonly LeftOut['kind'][] = ['other', 'suspected', 'unread'];

/** Returns the base's stacks whose files the search no longer recognises, as after a typo in `services`. */
function findDamaged(former: OpenedProject, { folders }: OpenedProject): OpenedStack[] {
  return former.stacks.flatMap((stack) => {
    const isSkipped = ({ path, kind }: LeftOut) => path === stack.files[0] && unrecognised.includes(kind);
    const project = folders.find(({ leftOut }) => leftOut.some(isSkipped));
    return project && !project.stacks.some(({ name }) => name === stack.name) ? { ...stack, project } : [];
  });
}

/** Returns the base's stack with the same first file. The base's search may have missed it, or chosen another variant. */
async function findInPlace(stack: OpenedStack, listed: readonly OpenedStack[], disk: ProjectDisk) {
  const isAsGiven = stack.isExact || stack.isUnlisted || stack.replaces !== undefined;
  const candidates = isAsGiven ? [] : listed.filter(({ files }) => files[0] === stack.files[0]);
  const found = candidates.find(({ name }) => name === stack.name) ?? candidates[0];
  if (found) return { ...found };

  const kinds = await Promise.all(stack.files.map(async (file) => (await disk.stat(file))?.kind));
  const [first, ...overrides] = stack.files.filter((_, index) => kinds[index] === 'file');
  return first === stack.files[0] ? { ...stack, files: [first, ...overrides] as const } : undefined;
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
