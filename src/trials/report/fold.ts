// Gives problems that differ only in their place one entry. This comes last, and changes no judgement.

import { groupBy } from '../../formats/collections';
import { fileLineText } from '../../formats/file-line';
import type { Message, MessageValue } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { groupProblems } from '../../rules/check/grouping';
import { causeOf } from '../../rules/codes';
import { causes } from '../../rules/list';
import { isFileProblem } from '../../stack/checks/file-problem';
import { shortName } from '../../stack/convert/namespace';
import type { Entry, Words } from './report';

/** A service's name, a line of a file, or another word. The dots of a task's name aren't part of it. */
const word = /[\w./-]+:\d+|[\w-]+/g;

/** Returns a key that is the same for two problems if their message, evidence and fix are, but for the place. */
export function likenessOf(problem: Problem): string {
  const { code, severity, stack = '', services = [], places = [], message, evidence = [] } = problem;
  const fix = isFileProblem(problem) ? (problem.fixes[0]?.title ?? problem.fix) : problem.fix;
  const names = services.flatMap((service) => [service, shortName(stack, service)]);
  const own = new Set([stack, ...names, ...places.map(fileLineText), isFileProblem(problem) && problem.entry]);

  const blankValue = (value: MessageValue): unknown => {
    if (typeof value === 'object') return value.map(blank);
    return own.has(String(value)) ? '' : String(value).replace(word, (found) => (own.has(found) ? '' : found));
  };
  const blank = ({ text, values }: Message): unknown => [text, values.map(blankValue)];
  return JSON.stringify([code, severity, blank(message), evidence.map(blank), fix && blank(fix)]);
}

export interface FoldOptions {
  readonly words: Words;
  /** If true, an entry names all its places, and the warnings about data on a node stay apart. */
  readonly isVerbose?: boolean | undefined;
  /** True if nothing suggests that the swarm has several nodes. */
  readonly isOneNode?: boolean | undefined;
}

export function foldProblems<One extends Problem, Drawn extends Entry>(
  problems: readonly One[],
  toEntry: (problem: One) => Drawn,
  options: FoldOptions,
): Drawn[] {
  const { words, isVerbose } = options;
  const isAboutNodeData = (one: One) => !isVerbose && one.severity === 'warning' && causeOf(one)?.isAboutNodeData;
  const others = sumUp(problems.filter((problem) => !isAboutNodeData(problem)));

  return [
    ...[...groupBy(others, likenessOf).values()].flatMap((same) => joinPlaces(same.map(toEntry), words, isVerbose)),
    ...joinNodeData(problems.filter(isAboutNodeData).map(toEntry), options),
  ];
}

/** Some causes have one sentence that names all their problems in a file. */
function sumUp<One extends Problem>(problems: readonly One[]): One[] {
  const all: readonly Problem[] = problems;
  const listed = all.filter(isFileProblem).filter((problem) => causeOf(problem)?.sumUp);
  const sums = groupProblems(listed);
  const repeats = new Set<Problem>(sums.flatMap((sum) => sum.repeats));
  const firsts = listed.filter((problem) => !repeats.has(problem));
  const messages = new Map<Problem, Message | undefined>(firsts.map((first, index) => [first, sums[index]?.message]));

  return problems
    .filter((problem) => !repeats.has(problem))
    .map((problem) => ({ ...problem, message: messages.get(problem) ?? problem.message }));
}

/** The most places that an entry names below its first one. */
const maxPlaces = 3;

/** Returns a line that counts entries and names their first places, unless there are none. */
export function countPlaces(entries: readonly Entry[], words: Words, most: number): Entry[] {
  if (entries.length === 0) return [];

  const all = entries.flatMap(({ places = [], service }) => (places[0] ? fileLineText(places[0]) : (service ?? [])));
  const places = shortList(all, most);
  const more = places ? say('… and {0} more: {1}', entries.length, places) : say('… and {0} more', entries.length);
  return [{ message: words(more) }];
}

/** Returns the first entry, with the places of the others below it. */
function joinPlaces<One extends Entry>([first, ...rest]: readonly One[], words: Words, isVerbose = false): One[] {
  if (!first || rest.length === 0) return first ? [first] : [];
  return [{ ...first, affects: countPlaces(rest, words, isVerbose ? Infinity : maxPlaces) }];
}

/** Data on one node is one decision for a whole project. */
function joinNodeData<One extends Entry>(warnings: readonly One[], { words, isOneNode }: FoldOptions): One[] {
  const [first] = warnings;
  if (!first) return [];

  if (isOneNode) {
    const message = say(
      'Nothing in the project suggests a second node. If there is one, a task could move away from its data.',
    );
    return [{ ...first, severity: 'note', message: words(message), fix: undefined }];
  }

  const codes = causes.flatMap(({ code, isAboutNodeData }) => (isAboutNodeData ? code : [])).sort();
  const advice = {
    message: words(say('If your swarm has only one node, put "ignore: [{0}]" into swarmscope.yml.', codes.join(', '))),
  };
  const entries = [...groupBy(warnings, ({ code }) => code).values()].flatMap((same) => joinPlaces(same, words));
  return entries.map((entry) =>
    entry === entries.at(-1) ? { ...entry, affects: [...(entry.affects ?? []), advice] } : entry,
  );
}
