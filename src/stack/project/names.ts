// Reads a stack's name, and what it is about, from its path.
import type { LoadedStack } from '../compose/load';
import { folderOf } from '../compose/paths';
import { guessStackName } from '../language/stack-name';
import type { Candidate } from './candidates';
import { baseName, pathParts } from './disk';
import { findImpliedNames } from './implied-names';
import { templateEnding, yamlEnding } from './search';

/** Words that say what kind of file or folder this is, and nothing about the stack. */
const usualWord = /^(?:docker|compose|stacks?|swarm|deploy|deployments?|base|ops|envs?|environments?)$/;
export const productionWord = /^(?:prod|production|live)$/;
/** Words for a version that rarely runs on any swarm. */
export const draftWord =
  /^(?:override|dev|develop|development|local|debug|examples?|sample|template|old|bak|copy|archived?)$/;
const stageWord = /^(?:stage|staging|test|testing|qa|uat|new|v\d+)$/;
/** Words that tell the variants of one stack apart. */
export const variantWord = new RegExp([productionWord, stageWord, draftWord].map(({ source }) => source).join('|'));

/** Returns `stack.yml` for `stack.yml.j2`. */
const renderedName = (file: string): string => file.replace(templateEnding, '.yml');

export const wordsOf = (text: string): string[] =>
  renderedName(text)
    .replace(yamlEnding, '')
    .toLowerCase()
    .split(/[\s._()/\\-]+/)
    .filter(Boolean);

/** True if a name has a word such as `dev` or `staging`, and none for production. */
export function isForTests(name: string): boolean {
  const words = wordsOf(name);
  return (
    words.some((word) => variantWord.test(word) && word !== 'override') &&
    !words.some((word) => productionWord.test(word))
  );
}

/** Returns the words such as `staging` that tell the path of one version from that of another. */
export function findVariantWords(path: string, other: string): string[] {
  const shared = new Set(wordsOf(other));
  return wordsOf(path).filter((word) => variantWord.test(word) && !shared.has(word));
}

const ownWords = (name: string): string[] =>
  wordsOf(name).filter((word) => !usualWord.test(word) && !variantWord.test(word));

/** True for `stack.aws.yml` and `docker-compose.yml`. */
export const startsAsUsual = (file: string): boolean => usualWord.test(wordsOf(baseName(file))[0] ?? '');

/** Returns the parts of a path that say something about the stack, the nearest first. */
const tellingParts = (file: string): string[] =>
  pathParts(file)
    .map((part) => ownWords(part).join('-'))
    .filter(Boolean)
    .reverse();

/** Returns `shop` for `shop-dev.yml` and for `shop/deploy/prod/stack.yml`. */
export const subjectOf = (file: string): string => tellingParts(file)[0] ?? '';

const servicesOf = (loaded: LoadedStack | undefined): string[] => Object.keys(loaded?.config.services ?? {});

/** The name leaves room for those of the stack's services. */
export function nameFromPath(file: string, loaded?: LoadedStack): string {
  const isUsual = startsAsUsual(file) && ownWords(baseName(file)).length === 0;
  return guessStackName(isUsual ? `${pathParts(file).at(-2) ?? ''}/stack.yml` : renderedName(file), servicesOf(loaded));
}

/**
 * Names each stack after its deploy command, or else by what its files state, or else after its path. Two stacks may
 * get one name, and then never share a swarm.
 */
export function nameStacks(
  candidates: readonly Candidate[],
  stated: ReadonlyMap<Candidate, string> = new Map(),
): Map<Candidate, string> {
  const givenName = ({ deployed, matched }: Candidate) => (deployed ?? matched)?.name;
  const guessName = (one: Candidate) => one.matched?.likelyName ?? nameFromPath(one.files[0], one.loaded);
  const names = new Map(candidates.map((one) => [one, givenName(one) ?? guessName(one)]));
  const guessed = candidates.filter((one) => givenName(one) === undefined);

  // The folder of `shop/deploy/stack.yml` and `blog/deploy/stack.yml` evidently says nothing about the stack.
  const byName = Map.groupBy(candidates, (one) => names.get(one)?.toLowerCase());
  for (const one of guessed) {
    const same = byName.get(names.get(one)?.toLowerCase()) ?? [];
    if (same.some(({ path }) => folderOf(path) !== folderOf(one.path)))
      names.set(one, guessStackName(`${subjectOf(one.files[0])}/stack.yml`, servicesOf(one.loaded)));
  }

  const taken = new Set(names.values());
  const implied = findImpliedNames(names);
  for (const one of guessed) {
    const name = stated.get(one) ?? implied.get(one);
    if (name === undefined || taken.has(name)) continue;

    names.set(one, name);
    taken.add(name);
  }
  return names;
}
