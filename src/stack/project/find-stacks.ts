// The search. It makes every guess about a repository once, and returns what `swarmscope init` writes.
import { withAddOns } from './add-ons';
import type { Candidate } from './candidates';
import { findCandidates, readYamlFiles } from './candidates';
import { findFileUses } from './deployments';
import type { ProjectDisk } from './disk';
import { toProjectStack } from './evidence';
import { nameStacks } from './names';
import { hasOneNode } from './one-node';
import { scriptsAmong } from './scripts/repository-scripts';
import type { SearchScope } from './search';
import { filesAbove, searchFiles } from './search';
import { readStatedNames } from './stated-names';
import { divideIntoSwarms } from './swarms';
import type { Project, ProjectStack } from './types';
import { inProjectOrder } from './types';
import { findUnsure } from './unsure';
import { findVariants } from './variants';

export interface FoundStacks extends Pick<Project, 'stacks' | 'leftOut' | 'files' | 'isOneNode'> {
  /** The stacks that are left out, unless a project file lists them. */
  readonly listable: readonly ProjectStack[];
}

/** `statedUnsure` has the files that a project file calls unsure. Throws above the limits of the search. */
export async function findStacks(
  scope: SearchScope,
  disk: ProjectDisk,
  statedUnsure: readonly string[] = [],
): Promise<FoundStacks> {
  const { root, folder } = scope;
  const searched = await searchFiles(scope, disk);
  const above = await filesAbove(scope, disk);
  const files = above.length === 0 ? searched.files : [...new Set([...searched.files, ...above])];

  const scripts = scriptsAmong(root, files, disk);
  const yaml = await readYamlFiles(searched.yamlFiles, disk, (paths) => findFileUses(scripts, paths, disk));
  const { candidates, unjudged, leftOut } = await findCandidates(folder, yaml);

  const { stacks, twins } = joinVersions(folder, candidates);
  const unsure = new Set([...findUnsure(stacks, twins), ...stacks.filter(({ path }) => statedUnsure.includes(path))]);
  const sure = stacks.filter((stack) => !unsure.has(stack));
  const names = nameVersions(stacks, { twins, unsure, stated: await readStatedNames(stacks, root, disk) });
  const swarms = await divideIntoSwarms(sure, { folder, names, twins, disk });

  const found = [...names].map(([stack, name]) => ({
    ...toProjectStack(stack, name, unsure.has(stack)),
    swarm: swarms.get(stack),
  }));
  return {
    stacks: inProjectOrder(found),
    isOneNode: sure.length > 0 ? hasOneNode(sure.map(({ loaded }) => loaded.config)) : undefined,
    leftOut: [...leftOut, ...searched.leftOut, ...scripts.unread],
    listable: [...nameStacks(unjudged)].map(([stack, name]) => toProjectStack(stack, name, false)),
    files,
  };
}

/** Returns the whole stacks, the variants last. `twins` maps each variant to the version that is preferred to it. */
function joinVersions(folder: string, candidates: readonly Candidate[]) {
  const variants = findVariants(folder, candidates);
  const whole = withAddOns(candidates.filter((candidate) => !variants.has(candidate)));
  const twins = new Map([...variants].map(([variant, preferred]) => [variant, whole.get(preferred) ?? preferred]));

  return { stacks: [...whole.values(), ...variants.keys()], twins };
}

interface Naming {
  readonly twins: ReadonlyMap<Candidate, Candidate>;
  readonly unsure: ReadonlySet<Candidate>;
  readonly stated: ReadonlyMap<Candidate, string>;
}

/** An unsure file changes no name of a real stack. A variant that no command names has the name of its twin. */
function nameVersions(stacks: readonly Candidate[], { twins, unsure, stated }: Naming): Map<Candidate, string> {
  const preferred = stacks.filter((stack) => !twins.has(stack));
  const sure = preferred.filter((stack) => !unsure.has(stack));
  const names = new Map([...nameStacks(preferred, stated), ...nameStacks(sure, stated)]);

  for (const [variant, alone] of nameStacks([...twins.keys()], stated)) {
    const twin = twins.get(variant);
    names.set(variant, variant.deployed?.name ?? variant.matched?.likelyName ?? (twin && names.get(twin)) ?? alone);
  }
  return names;
}
