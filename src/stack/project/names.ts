// Reads a stack's name, and what it is about, from its path.
import { groupBy } from '../../formats/collections';
import { folderOf } from '../compose/paths';
import { guessStackName, statedStackName } from '../language/stack-name';
import type { Candidate } from './candidates';
import { baseName, pathParts } from './disk';
import { findImpliedNames } from './implied-names';
import { templateEnding, yamlEnding } from './search';

/** Words that say what kind of file or folder this is, and nothing about the stack. */
const usualWord = /^(?:docker|compose|stacks?|swarm|deploy|deployments?|base|ops|envs?|environments?)$/;
export const productionWord = /^(?:prod|production|live)$/;
/** Words that tell the variants of one stack apart. */
export const variantWord =
  /^(?:prod|production|live|override|dev|develop|development|stage|staging|test|testing|qa|uat|local|debug|examples?|sample|template|old|new|bak|copy|archived?|v\d+)$/;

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

const asStackName = (text: string, { loaded }: Candidate): string =>
  guessStackName(`${text}/stack.yml`, Object.keys(loaded.config.services));

export function nameFromPath(candidate: Candidate): string {
  const [file] = candidate.files;
  const isUsual = startsAsUsual(file) && ownWords(baseName(file)).length === 0;
  if (isUsual) return asStackName(pathParts(file).at(-2) ?? '', candidate);

  return guessStackName(renderedName(file), Object.keys(candidate.loaded.config.services));
}

const maxServiceName = 63;

/** Appends a number, and shortens the name so that a guess never makes a service's full name too long. */
function numbered(name: string, number: number, { loaded }: Candidate): string {
  const longest = Math.max(0, ...Object.keys(loaded.config.services).map(({ length }) => length));
  const room = maxServiceName - longest - `-${number}_`.length;
  return `${name.slice(0, Math.max(1, room))}-${number}`;
}

/** Returns the names that the deploy commands give. Of two stacks with one name, the more credible keeps it. */
function givenNames(candidates: readonly Candidate[]): Map<Candidate, string> {
  const holders = new Map<string, Candidate>();
  const commandOf = ({ deployed, matched }: Candidate) => deployed ?? matched;
  for (const candidate of candidates.toSorted((a, b) => (commandOf(a)?.rank ?? 0) - (commandOf(b)?.rank ?? 0))) {
    const name = commandOf(candidate)?.name;
    if (name !== undefined && !holders.has(name)) holders.set(name, candidate);
  }
  return new Map([...holders].map(([name, candidate]) => [candidate, name]));
}

/** Gives each stack a name of its own. */
export function nameStacks(candidates: readonly Candidate[]): Map<Candidate, string> {
  const given = givenNames(candidates);
  const names = new Map(candidates.map((candidate) => [candidate, given.get(candidate) ?? nameFromPath(candidate)]));
  const clashes = () =>
    [...groupBy(names, ([, name]) => name.toLowerCase()).values()].filter(({ length }) => length > 1);

  // Stacks with the same name take more of their paths, and a number as the last resort.
  for (const depth of [1, 2]) {
    for (const same of clashes()) {
      if (new Set(same.map(([{ path }]) => folderOf(path))).size === 1) continue;

      for (const [candidate] of same.filter(([one]) => !given.has(one))) {
        const parts = [...new Set(tellingParts(candidate.files[0]))].slice(0, depth);
        names.set(candidate, asStackName(parts.reverse().join('-'), candidate));
      }
    }
  }
  const taken = new Set(names.values());
  const rename = (candidate: Candidate, name: string) => {
    names.set(candidate, name);
    taken.add(name);
  };
  const claimOf = (candidate: Candidate) => Number(given.has(candidate)) + Number(candidate.isForSwarm);
  const lesser = clashes().flatMap((same) => same.sort(([a], [b]) => claimOf(b) - claimOf(a)).slice(1));
  for (const [candidate, name] of lesser) {
    let number = 2;
    while (taken.has(numbered(name, number, candidate))) number++;
    rename(candidate, numbered(name, number, candidate));
  }

  // A file that calls its own service `shop_api` works only as `shop`.
  const implied = findImpliedNames(names);
  for (const candidate of candidates.filter((one) => !given.has(one))) {
    const { sources, config } = candidate.loaded;
    const texts = sources.map(({ document }) => document.text);
    const stated = statedStackName(texts, config) ?? implied.get(candidate);
    if (stated !== undefined && !taken.has(stated)) rename(candidate, stated);
  }
  return names;
}
