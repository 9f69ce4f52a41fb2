// The sentences that count what a report doesn't list.

import type { Difference } from '../compare/comparison';
import type { Assumption, AssumptionKind } from '../complete/fitting/assumption';
import type { Outcome } from '../connections/connection';
import type { ArrowStatus } from '../connections/map/connection-map';
import type { Basis } from './report';

export const counted = (count: number, one: string, several = `${one}s`): string =>
  `${count} ${count === 1 ? one : several}`;

// `Intl.ListFormat` would add 20 milliseconds to each start.
export const listed = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;

const resultWords: readonly (readonly [ArrowStatus, one: string, several: string])[] = [
  ['fails', 'fails', 'fail'],
  ['works', 'works', 'work'],
  ['partly checked', 'is partly checked', 'are partly checked'],
  ['not checked', 'is not checked', 'are not checked'],
];

/** Returns "1 connection works.", or "Of 35 connections, 2 fail and 33 work." */
export function connectionCount(connections: readonly Pick<Outcome, 'result' | 'isPartial'>[]): string | undefined {
  const byStatus = Map.groupBy(connections, ({ result, isPartial }) =>
    result === 'works' && isPartial ? 'partly checked' : result,
  );
  const counts = resultWords.flatMap(([status, one, several]) => {
    const count = byStatus.get(status)?.length;
    return count ? { count, verb: count === 1 ? one : several } : [];
  });

  const [first] = counts;
  const total = counted(connections.length, 'connection');
  if (counts.length < 2) return first && `${total} ${first.verb}.`;
  return `Of ${total}, ${listed(counts.map(({ count, verb }) => `${count} ${verb}`))}.`;
}

export const silencedSentence = (count = 0): string | undefined =>
  count > 0 ? `${counted(count, 'problem is', 'problems are')} silenced.` : undefined;

/** The kinds that are counted by name. A lone one of those in `named` is called by its name. */
const assumptionNouns: Readonly<Partial<Record<AssumptionKind, readonly [one: string, several?: string]>>> = {
  variable: ['variable'],
  file: ['file'],
  copy: ['file from the repository', 'files from the repository'],
  secret: ['secret'],
  config: ['config'],
  volume: ['volume'],
  folder: ['path on the nodes', 'paths on the nodes'],
  plugin: ['plugin'],
  network: ['network'],
};
const named: readonly AssumptionKind[] = ['network', 'plugin'];

/** These kinds decide results, so each gets its own sentence. */
const spelledOut: readonly AssumptionKind[] = ['ordinary-proxy', 'proxy'];

/** Counts assumptions by kind, in one line. */
export function assumptionSentences(assumptions: readonly Assumption[]): string[] {
  const sentences = assumptions.filter(({ kind }) => spelledOut.includes(kind)).flatMap(({ text }) => text ?? []);
  const byKind = Map.groupBy(assumptions, ({ kind }): string => kind);

  const counts = Object.entries(assumptionNouns).flatMap(([kind, nouns]) => {
    const names = [...new Set(byKind.get(kind)?.map(({ name }) => name))];
    if (names.length === 0) return [];

    const isNamed = names.length === 1 && named.some((other) => other === kind);
    return isNamed ? `the ${nouns[0]} ${names[0]}` : counted(names.length, ...nouns);
  });
  const others = assumptions.filter(({ kind }) => !spelledOut.includes(kind) && !assumptionNouns[kind]).length;
  if (others > 0) counts.push(counted(others, counts.length > 0 ? 'other prerequisite' : 'prerequisite'));

  const summary = `Assumed: ${listed(counts)}. --verbose shows the commands that create them.`;
  const line = [...(counts.length > 0 ? [summary] : []), ...firstSentences([...new Set(sentences)])].join(' ');
  return line ? [line] : [];
}

const maxSentences = 2;

function firstSentences(sentences: readonly string[]): string[] {
  const rest = sentences.length - maxSentences;
  return [...sentences.slice(0, maxSentences), ...(rest > 0 ? [`--verbose lists ${rest} more.`] : [])];
}

const maxStacks = 6;

/** Shortens a long list of stacks. */
export function withFirstStacks(basis: Basis): Basis {
  const rest = basis.stacks.length - maxStacks;
  if (rest <= 1) return basis;

  return { ...basis, stacks: basis.stacks.slice(0, maxStacks), moreStacks: `and ${rest} more, which --verbose lists` };
}

/** Returns "1 problem is fixed, and 3 older ones remain.", or its part that counts something. */
export function olderSentence({ repaired, olderCount }: Difference): string | undefined {
  const noun = repaired.length > 0 ? 'older one' : 'older problem';
  const parts = [];
  if (repaired.length > 0) parts.push(`${counted(repaired.length, 'problem is', 'problems are')} fixed`);
  if (olderCount > 0) parts.push(counted(olderCount, `${noun} remains`, `${noun}s remain`));

  return parts.length > 0 ? `${parts.join(', and ')}.` : undefined;
}
