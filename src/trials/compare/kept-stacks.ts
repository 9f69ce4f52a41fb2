// Chooses the stacks of a comparison. A plain plan's search isn't enough, because an edit may change what it finds.
import { isInFolder } from '../../stack/project/disk';
import type { FolderProject, OpenedProject, OpenedStack } from '../../stack/project/open';
import { listVariants } from '../../stack/project/open';
import type { Project } from '../../stack/project/types';

const isSame = (one: OpenedStack, other: OpenedStack): boolean => one.files.join('\n') === other.files.join('\n');

/** Returns the variants and jobs of the reported stacks that the request has left out. */
export function listOtherVariants({ stacks, folders }: OpenedProject): OpenedStack[] {
  return folders.flatMap((project) => {
    const isWhole = project.stacks.every((own) => stacks.some((stack) => isSame(stack, own)));
    const isAsked = (variant: OpenedStack) => isWhole || stacks.some(({ name }) => name === variant.name);

    return listVariants(project).filter(
      (variant) => isAsked(variant) && !stacks.some((stack) => isSame(stack, variant)),
    );
  });
}

/** True if a stack's files are still there, but the search no longer takes all of them for a stack's. */
function isLost({ files }: OpenedStack, project: FolderProject): boolean {
  const listsStacks = project.file !== undefined && project.undeployed === undefined;
  const isThere =
    files.every((file) => project.files?.includes(file)) && files.some((file) => isInFolder(project.folder, file));
  if (listsStacks || !isThere) return false;

  // A deploy command may have dropped an override on purpose.
  const found = [...project.stacks, ...project.neighbours, ...listVariants(project)];
  const isCommanded = found.some((stack) => stack.files[0] === files[0] && stack.evidence?.source === 'command');
  return !isCommanded && files.some((file) => !found.some((stack) => stack.files.includes(file)));
}

/**
 * What is a stack in the base stays one, as long as its files exist and the user doesn't exclude them. The search may
 * take it for something else after a typo, or for a variant after it has got its neighbour's port.
 */
export function keepFormerStacks(given: OpenedProject, former: OpenedProject): OpenedProject {
  const isDemoted = (stack: OpenedStack, project: Project) => {
    const variant = listVariants(project).find((one) => isSame(one, stack));
    const ranBeside = former.stacks.some((other) => other !== stack && other.files[0] === variant?.replaces);
    return ranBeside && stack.replaces === undefined;
  };

  const kept = [...former.stacks, ...listOtherVariants(former)].flatMap((stack) => {
    const project = given.folders.find((one) => isLost(stack, one) || isDemoted(stack, one));
    if (!project) return [];

    // Another stack may have taken over the name, and then this one is judged on its own.
    const holder = project.stacks.find(({ name, files }) => name === stack.name && files[0] !== stack.files[0]);
    return { ...stack, project, replaces: stack.replaces ?? holder?.files[0] };
  });

  // The search may have found only a part of such a stack.
  const isReplaced = (found: OpenedStack) =>
    kept.some((stack) => isSame(stack, found) || (stack.name === found.name && isPartOf(found, stack)));
  return { ...given, stacks: [...given.stacks.filter((found) => !isReplaced(found)), ...kept] };
}

const isPartOf = (part: OpenedStack, whole: OpenedStack): boolean =>
  whole.replaces === part.replaces && part.files.every((file) => whole.files.includes(file));
