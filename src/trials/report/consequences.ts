// Sorts what a change does, for a dialog that has room for only a few lines.

import { shownText } from '../../formats/credentials';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Level } from '../../problems/level';
import { firstService } from '../../problems/problem';
import { isDataProblem } from '../../rules/data/left-data';
import { imitatedPrograms } from '../../rules/unchecked/programs';
import { quorumTexts } from '../plan/losses';
import { outagesOf } from '../plan/outages';
import type { JudgedPlan } from '../plan/plan';
import { allOfKind, isPartial, listedIn, listHarmless, losesQuorum } from '../plan/verdict';
import { briefOutages, taskCountText } from './effects';
import type { PlanReport } from './of-plan';
import { isOpenQuestion } from './problems';
import type { ReportedProblem, Words } from './report';

/** One kind of effect: its first case, and a note that counts the others. */
export interface Consequence {
  /** A reassurance has no level. */
  readonly level: Level | undefined;
  readonly text: string;
  readonly others: string | undefined;
}

const maxNames = 10;

interface Fact {
  readonly text: string;
  readonly service?: string | undefined;
}

/** Returns one consequence for each kind of effect, the worst first. Many cases of one kind never hide another kind. */
export function consequencesOf(plan: JudgedPlan, report: PlanReport, words: Words): Consequence[] {
  const consequence = (level: Level | undefined, [first, ...rest]: readonly Fact[]): Consequence[] =>
    first ? [{ level, text: first.text, others: othersText(first, rest, words) }] : [];
  const problemsWith = (isOld: boolean) => {
    const chosen = report.problems.filter((problem) => Boolean(problem.isOld) === isOld);
    const kinds = Map.groupBy(chosen, ({ kind, level, code }) =>
      [level, kind === 'file' || kind === 'effect' ? code : kind].join(),
    );
    return [...kinds.values()].flatMap((same) =>
      consequence(same[0]?.level === 'note' ? 'warning' : same[0]?.level, same.flatMap(factsOf)),
    );
  };

  const { services = [], rollouts } = plan;
  const down = new Set(outagesOf(plan).map(({ service }) => service));
  const outages = briefOutages(plan).map(({ service, text }) => ({ service, text: words(text) }));
  const reasons = services.flatMap(({ service, reason }) => (reason ? { service, text: `${service}: ${reason}` } : []));
  const managers = losesQuorum(plan) ? [] : quorumTexts(plan).map(words);
  const unused = listHarmless(plan, 'data').flatMap(({ problem }) =>
    isDataProblem(problem)
      ? { service: problem.services[0], text: words(say('Data that is no longer used: {0}', [problem.summary])) }
      : [],
  );
  const changed = listHarmless(plan, 'connection').map((one) => ({
    service: firstService(one),
    text: words(one.message),
  }));
  // No forecast runs the real applications, so that is no news.
  const limits = allOfKind(plan, 'limit').filter(({ code }) => code !== imitatedPrograms.code);
  const doubts = [...listedIn(plan).filter(isOpenQuestion), ...limits].map(({ message }) => ({
    text: words(say('Not checked: {0}', shownText(words(message)))),
  }));
  const counts = rollouts.flatMap((rollout) => {
    const text = !rollout.isJob && !down.has(rollout.service) && taskCountText(rollout);
    return text ? { service: rollout.service, text: words(text) } : [];
  });

  return [
    ...problemsWith(false),
    ...consequence('warning', outages),
    ...consequence('warning', reasons),
    ...consequence('warning', managers.length > 0 ? [{ text: `${managers[0]}. ${managers.slice(1).join(' ')}` }] : []),
    ...consequence('warning', unused),
    ...consequence('warning', changed),
    ...consequence(undefined, reassurance(plan, report, words)),
    ...consequence('note', counts),
    ...consequence('note', doubts),
    ...problemsWith(true),
  ];
}

/** The message of a failure names only the first of its services. */
function factsOf({ kind, message, summary = message, services = [] }: ReportedProblem): Fact[] {
  return (kind === 'task' && services.length > 1 ? services : [services[0]]).map((service) => ({
    text: summary,
    service,
  }));
}

function othersText(first: Fact, rest: readonly Fact[], words: Words): string | undefined {
  if (rest.length === 0) return undefined;

  const services = rest.flatMap(({ service }) => (service && service !== first.service ? service : []));
  if (services.length > 0) return words(say('There are more like it for {0}.', shortList(services, maxNames)));
  return words(rest.length === 1 ? say('There is 1 more like it.') : say('There are {0} more like it.', rest.length));
}

/** Gives a good answer only if the change does no harm, and the copy has shown all of it. */
function reassurance(plan: JudgedPlan, { problems, verdict }: PlanReport, words: Words): Fact[] {
  const { isSafe } = verdict;
  const onlyDeletes = problems.length === 1 && problems[0]?.kind === 'deletion' && !isPartial(plan);

  const sentences = [];
  if ((isSafe || onlyDeletes) && outagesOf(plan).length === 0) sentences.push(say('No service goes down.'));
  if (isSafe && listHarmless(plan, 'data').length === 0) sentences.push(say('No data stays behind on a node.'));

  return sentences.length > 0 ? [{ text: sentences.map(words).join(' ') }] : [];
}
