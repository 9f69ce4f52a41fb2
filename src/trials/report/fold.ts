// Gives problems that differ only in their place one entry. This comes last, and changes no judgement.

import { fileLineText } from '../../formats/file-line';
import type { Message, MessageValue } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import { groupProblems } from '../../rules/check/grouping';
import { causeOf } from '../../rules/codes';
import { causes } from '../../rules/list';
import type { FileProblem } from '../../stack/checks/file-problem';
import { isFileProblem } from '../../stack/checks/file-problem';
import { shortName } from '../../stack/convert/namespace';
import { describeProblem } from '../judge/wording';
import type { Entry, Words } from './report';

/** A service's name, a line of a file, or another word. The dots of a task's name aren't part of it. */
const word = /[\w./-]+:\d+|[\w-]+/g;

/** Returns a key that is the same for two problems if their message, evidence and fix are, but for the place. */
export function likenessOf(judgement: Judgement): string {
  const { problem, code, level, outcome, services = [], places = [], message, evidence = [], fix } = judgement;
  const { stack = '' } = problem;
  const names = services.flatMap((service) => [service, shortName(stack, service)]);
  const own = new Set([stack, ...names, ...places.map(fileLineText), isFileProblem(problem) && problem.entry]);

  const blankValue = (value: MessageValue): unknown => {
    if (typeof value === 'object') return value.map(blank);
    return own.has(String(value)) ? '' : String(value).replace(word, (found) => (own.has(found) ? '' : found));
  };
  const blank = ({ text, values }: Message): unknown => [text, values.map(blankValue)];
  return JSON.stringify([code, level, outcome, blank(message), evidence.map(blank), fix && blank(fix)]);
}

export interface FoldOptions {
  readonly words: Words;
  /** If true, an entry names all its places, and the warnings about data on a node stay apart. */
  readonly isVerbose?: boolean | undefined;
}

export function foldProblems<One extends Judgement, Drawn extends Entry>(
  judgements: readonly One[],
  toEntry: (judgement: One) => Drawn,
  { words, isVerbose }: FoldOptions,
): Drawn[] {
  const isAboutNodeData = ({ problem }: One) =>
    !isVerbose && problem.level === 'warning' && causeOf(problem)?.isAboutNodeData;
  // Some causes have one sentence that names all their problems in a file.
  const others = mergeRepeats(
    judgements.filter((one) => !isAboutNodeData(one)),
    (problem) => !!causeOf(problem)?.sumUp,
  );

  return [
    ...[...Map.groupBy(others, likenessOf).values()].flatMap((same) => joinPlaces(same.map(toEntry), words, isVerbose)),
    ...joinNodeData(judgements.filter(isAboutNodeData).map(toEntry), words),
  ];
}

/** Gives the repeats of a problem in one file one judgement, if the judge has decided the same for them. */
export function mergeRepeats<One extends Judgement>(all: readonly One[], takes = (_: FileProblem) => true): One[] {
  const keyOf = (one: One) =>
    isFileProblem(one.problem) && takes(one.problem) ? [one.code, one.level, one.outcome, one.excuse].join() : one;

  return [...Map.groupBy(all, keyOf)].flatMap(([key, same]) => {
    const [first] = same;
    if (!first || key === first) return same;

    const merged = groupProblems(same.map(({ problem }) => problem).filter(isFileProblem));
    return merged.map((problem) => ({ ...first, ...describeProblem(problem), problem }));
  });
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
  return [
    { ...first, affects: [...(first.affects ?? []), ...countPlaces(rest, words, isVerbose ? Infinity : maxPlaces)] },
  ];
}

/** Data on one node is one decision for a whole project. */
function joinNodeData<One extends Entry>(all: readonly One[], words: Words): One[] {
  const entries = [...Map.groupBy(all, ({ code, level }) => `${code} ${level}`).values()].flatMap((same) =>
    joinPlaces(same, words),
  );
  const last = entries.findLast(({ level }) => level === 'warning');

  const codes = causes.flatMap(({ code, isAboutNodeData }) => (isAboutNodeData ? code : [])).sort();
  const message = words(
    say('If your swarm has only one node, put "ignore: [{0}]" into swarmscope.yml.', codes.join(', ')),
  );
  return entries.map((entry) =>
    entry === last ? { ...entry, affects: [...(entry.affects ?? []), { message }] } : entry,
  );
}
