// Ranks what a change does, for a dialog that has room for only a few lines.

import { groupBy } from '../../formats/collections';
import { shownText } from '../../formats/credentials';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import { wrongService } from '../../rules/routes/wrong-service';
import { imitatedPrograms } from '../../rules/unchecked/programs';
import { outagesOf } from '../plan/outages';
import type { JudgedPlan } from '../plan/plan';
import { allOfKind, harmlessConnectionChanges, isPartial, losesQuorum, unusedDataOf } from '../plan/verdict';
import { briefOutages, quorumTexts, taskCountText } from './effects';
import type { PlanReport } from './of-plan';
import { specificDoubts } from './open-questions';
import type { Mood, ReportedProblem, Words } from './report';
import { entryOf, isOldFault } from './report';

/** One kind of effect: its first case, and a note that counts the others. */
export interface Consequence {
  readonly mood: Mood | 'neutral';
  readonly text: string;
  readonly others: string | undefined;
}

const maxNames = 10;

interface Fact {
  readonly text: string;
  readonly service?: string | undefined;
}

/** Returns one consequence for each kind of effect, the worst first. Many cases of one kind never hide another kind. */
export function consequencesOf(plan: JudgedPlan, { problems, verdict }: PlanReport, words: Words): Consequence[] {
  const consequence = (mood: Consequence['mood'], [first, ...rest]: readonly Fact[]): Consequence[] =>
    first ? [{ mood, text: first.text, others: othersText(first, rest, words) }] : [];
  const problemsWith = (isOld: boolean) => {
    const chosen = problems.filter(({ rank }) => isOldFault(rank) === isOld);
    const kinds = groupBy(chosen, ({ rank, code }) => (rank === 'harm' ? code : rank));
    return [...kinds.values()].flatMap((same) => consequence(same[0]?.mood ?? 'bad', same.flatMap(factsOf)));
  };

  const { services = [], rollouts } = plan;
  const down = new Set(outagesOf(plan).map(({ service }) => service));
  const outages = briefOutages(plan).map(({ service, text }) => ({ service, text: words(text) }));
  const reasons = services.flatMap(({ service, reason }) => (reason ? { service, text: `${service}: ${reason}` } : []));
  const managers = losesQuorum(plan) ? [] : quorumTexts(plan).map(words);
  const unused = unusedDataOf(plan).map(({ services: [service], summary }) => ({
    service,
    text: words(say('Data that is no longer used: {0}', [summary])),
  }));
  const changed = harmlessConnectionChanges(plan).map((change) => entryOf(change, words));
  // No forecast runs the real applications, so that is no news.
  const limits = allOfKind(plan, 'limit')
    .filter(({ code }) => code !== imitatedPrograms.code)
    .map((limit) => entryOf(limit, words));
  const doubts = [...specificDoubts(plan.judgements, words), ...limits].map(({ message }) => ({
    text: words(say('Not checked: {0}', shownText(message))),
  }));
  const counts = rollouts.flatMap((rollout) => {
    const text = !rollout.isJob && !down.has(rollout.service) && taskCountText(rollout);
    return text ? { service: rollout.service, text: words(text) } : [];
  });

  return [
    ...problemsWith(false),
    ...consequence('warn', outages),
    ...consequence('warn', reasons),
    ...consequence('warn', managers.length > 0 ? [{ text: `${managers[0]}. ${managers.slice(1).join(' ')}` }] : []),
    ...consequence('warn', unused),
    ...consequence(
      'warn',
      changed.map(({ service, message }) => ({ service, text: message })),
    ),
    ...consequence('good', reassurance(plan, { problems, verdict }, words)),
    ...consequence('neutral', counts),
    ...consequence('neutral', doubts),
    ...problemsWith(true),
  ];
}

/** The message of a failure names only the first of its services. */
function factsOf({ rank, code, message, summary = message, services }: ReportedProblem): Fact[] {
  const isShared = rank === 'failure' && code !== wrongService.code && services.length > 1;
  return (isShared ? services : [services[0]]).map((service) => ({ text: summary, service }));
}

function othersText(first: Fact, rest: readonly Fact[], words: Words): string | undefined {
  if (rest.length === 0) return undefined;

  const services = rest.flatMap(({ service }) => (service && service !== first.service ? service : []));
  if (services.length > 0) return words(say('There are more like it for {0}.', shortList(services, maxNames)));
  return words(rest.length === 1 ? say('There is 1 more like it.') : say('There are {0} more like it.', rest.length));
}

/** Gives a good answer only if the change does no harm, and the copy has shown all of it. */
function reassurance(
  plan: JudgedPlan,
  { problems, verdict }: Pick<PlanReport, 'problems' | 'verdict'>,
  words: Words,
): Fact[] {
  const { isSafe } = verdict;
  const onlyDeletes = problems.length === 1 && problems[0]?.rank === 'deletion' && !isPartial(plan);

  const sentences = [];
  if ((isSafe || onlyDeletes) && outagesOf(plan).length === 0) sentences.push(say('No service goes down.'));
  if (isSafe && unusedDataOf(plan).length === 0) sentences.push(say('No data stays behind on a node.'));

  return sentences.length > 0 ? [{ text: sentences.map(words).join(' ') }] : [];
}
