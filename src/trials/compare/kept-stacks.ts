// Chooses the stacks of a comparison. A plain plan's search isn't enough, because an edit may change what it finds.
import { isInFolder } from '../../stack/project/disk';
import type { FolderProject, OpenedProject, OpenedStack } from '../../stack/project/open';
import { haveSameFiles } from '../../stack/project/types';

/** True if a stack's files are still there, but the search no longer takes all of them for a stack's. */
function isLost({ files }: OpenedStack, project: FolderProject): boolean {
  const isThere =
    files.every((file) => project.files?.includes(file)) && files.some((file) => isInFolder(project.folder, file));
  if (project.listsStacks || !isThere) return false;

  // A deploy command may have dropped an override on purpose.
  const found = [...project.stacks, ...project.neighbours];
  const isCommanded = found.some((stack) => stack.files[0] === files[0] && stack.evidence.source === 'command');
  return !isCommanded && files.some((file) => !found.some((stack) => stack.files.includes(file)));
}

/**
 * A stack of the base stays one, as long as its files exist and the user doesn't exclude them. The search may take it
 * for something else after a typo.
 */
export function keepFormerStacks(given: OpenedProject, former: OpenedProject): OpenedProject {
  const kept = former.stacks.flatMap((stack) => {
    const project = given.folders.find((one) => isLost(stack, one));
    return project ? { ...stack, project } : [];
  });

  // The search may have found only a part of such a stack.
  const isPartOf = (part: OpenedStack, whole: OpenedStack) =>
    part.name === whole.name &&
    part.files.every((file) => whole.files.includes(file)) &&
    !former.stacks.some((old) => haveSameFiles(old, part));
  return {
    ...given,
    stacks: [...given.stacks.filter((found) => !kept.some((stack) => isPartOf(found, stack))), ...kept],
  };
}
