// Finds the files that look like stacks, although the repository suggests that they aren't deployed.
import type { Candidate } from './candidates';
import { baseName } from './disk';
import { hasComposeKey } from './evidence';
import { helperJobs } from './helper-jobs';
import { draftWord, findVariantWords, isForTests, productionWord, wordsOf } from './names';
import { isManual } from './scripts/repository-scripts';
import { isOnlyInManual } from './variants';

/** `twins` maps each variant to the version that is preferred to it. */
export function findUnsure(stacks: readonly Candidate[], twins: ReadonlyMap<Candidate, Candidate>): Candidate[] {
  const doubtful = new Set([
    ...stacks.filter(mayBeForOtherUse),
    ...helperJobs(stacks),
    ...[...twins].flatMap(([variant, twin]) => (isDraft(variant, twin) ? variant : [])),
  ]);
  const others = stacks.filter((stack) => !doubtful.has(stack));

  return [...doubtful, ...(commandsNameAll(others) ? others.filter((stack) => !hasCommand(stack)) : [])];
}

const hasCommand = ({ deployed, matched }: Candidate): boolean => (deployed ?? matched) !== undefined;

/** A script that deploys a file under a second name may do so elsewhere, and a file with Compose's keys may be for it. */
const mayBeForOtherUse = (stack: Candidate): boolean =>
  stack.deployed ? stack.deployed.isRepeat === true : !stack.isForSwarm && hasComposeKey(stack);

/** True if a variant's path has a word such as `dev`, or if its twin shows a deployment better. */
function isDraft(variant: Candidate, twin: Candidate): boolean {
  if (hasCommand(variant))
    return (
      isOnlyInManual(variant, twin) &&
      findVariantWords(variant.path, twin.path).every((word) => productionWord.test(word)) &&
      !isForTests(baseName(twin.path))
    );
  if (twin.isForSwarm && !variant.isForSwarm) return true;

  const words = findVariantWords(variant.path, twin.path);
  if (words.length > 0) return words.some((word) => draftWord.test(word));

  // A command or a name for a test doesn't say that the plain version is less deployed.
  if (isForTests(findVariantWords(twin.path, variant.path).join('/'))) return false;
  return twin.deployed !== undefined || (isNamedForSwarm(twin) && !isNamedForSwarm(variant));
}

const isNamedForSwarm = ({ path }: Candidate): boolean =>
  wordsOf(baseName(path)).some((word) => word === 'swarm' || word === 'stack');

/** Such a script stops some stacks for its work, and then starts them again. */
const upkeepWord = /^(?:backups?|restore|recover|recovery|rollback|restart|rotate|maintenance)$/;

const mayListAll = (script: string): boolean =>
  !isManual(script) && !wordsOf(baseName(script)).some((word) => upkeepWord.test(word));

/**
 * True if a script deploys a whole folder, or if scripts list at least half of the stacks. A shorter list is often only
 * the start of a swarm, whose other stacks Portainer or a person deploys.
 */
function commandsNameAll(stacks: readonly Candidate[]): boolean {
  const byScript = Map.groupBy(stacks, ({ deployed, matched }) => (deployed ?? matched)?.script);
  const listed = [...byScript].flatMap(([script, own]) => (script && mayListAll(script) && own.length > 1 ? own : []));

  return listed.filter(({ matched }) => matched).length > 1 || 2 * listed.length >= stacks.length;
}
