// Folds the answers of many containers into a few rows.
import { byName } from '../../model/rows/rows';
import type { AnswerRow, Client, Explanation } from '../protocol';
import { topicOf } from './merge-causes';
import { finalTargets } from './targets';

/** The answer that one service, or one container without a service, got on one node. */
export interface PlacedAnswer {
  readonly client: string;
  readonly node: string;
  readonly result: string;
  readonly finding: Explanation;
  /** Set for a real swarm's own answer. */
  readonly isUnexpected?: boolean;
}

/** Two answers are equal if they lead to the same containers, or fail in the same way. */
export function answerKey({ result, finding }: Pick<PlacedAnswer, 'result' | 'finding'>): string {
  const ends = [...finding.targets, ...finalTargets(finding)].map(({ address, owner }) => `${address} ${owner}`);
  return JSON.stringify([result, finding.isGood, ends.sort(), [...new Set(finding.causes.map(topicOf))].sort()]);
}

/** Sorts good answers first, then common ones, then those that lead to more tasks. */
const usualFirst = (a: readonly PlacedAnswer[], b: readonly PlacedAnswer[]): number =>
  Number(b[0]!.finding.isGood) - Number(a[0]!.finding.isGood) ||
  b.length - a.length ||
  finalTargets(b[0]!.finding).length - finalTargets(a[0]!.finding).length;

/**
 * Folds equal answers into one row. A row differs if it isn't what a real swarm should answer or, on a simulation, if one
 * of its services gets a better or more common answer on another node. Such rows come first, and then the other failures.
 */
export function foldAnswers(answers: readonly PlacedAnswer[]): AnswerRow[] {
  const groups = [...Map.groupBy(answers, answerKey).values()].sort(usualFirst);
  const seen = new Set<string>();

  const rows = groups.map((group): AnswerRow => {
    const clients = listClients(group);
    const differs = group[0]?.isUnexpected ?? clients.some(({ name }) => seen.has(name));
    for (const { name } of clients) seen.add(name);

    const { result, finding } = group[0]!;
    return { clients, result, finding: { ...finding, causes: group.flatMap((one) => one.finding.causes) }, differs };
  });
  return rows.reverse().sort((a, b) => Number(b.differs) - Number(a.differs));
}

function listClients(group: readonly PlacedAnswer[]): Client[] {
  const names = [...new Set(group.map(({ client }) => client))].sort(byName);
  const nodes = new Map(names.map((name) => [name, [] as string[]]));
  for (const { client, node } of group) nodes.get(client)?.push(node);

  return [...nodes].map(([name, own]) => ({ name, nodes: own.sort(byName) }));
}
