// Lists what plans couldn't check.

import { english } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import { causeOf } from '../../rules/codes';
import type { NextStep } from '../connections/connection';
import { reasonLines } from '../connections/words';
import type { JudgedPlan } from '../plan/plan';
import { allOfKind } from '../plan/verdict';
import { counted } from './counts';
import { isOpenQuestion } from './problems';
import type { Entry, Words } from './report';
import { entryOf, remarkOf } from './report';

/** Returns the doubts about this change that pass. Those that stop it or are accepted are problems. */
export function specificDoubts(judgements: readonly Judgement[], words: Words): Entry[] {
  return judgements
    .filter((judgement) => judgement.isListed && isOpenQuestion(judgement))
    .map(({ problem }) => ({ ...remarkOf(problem, words), evidence: undefined, question: undefined }));
}

const limitsOf = (plans: readonly JudgedPlan[]) => plans.flatMap((plan) => allOfKind(plan, 'limit'));

const connectionsOf = (plans: readonly JudgedPlan[]) => plans.flatMap(({ compared }) => compared?.connections ?? []);

function openConnections(plans: readonly JudgedPlan[], words: Words): Entry[] {
  const connections = connectionsOf(plans);
  const partial = reasonLines(connections.filter(({ result, isPartial }) => result === 'works' && isPartial));
  const unchecked = reasonLines(connections.filter(({ result }) => result === 'not checked'));

  return [...unchecked, ...partial].map((line) => ({ message: words(line) }));
}

/** Returns the steps that would decide open connections, each once. */
export const nextStepsOf = (plans: readonly JudgedPlan[]): NextStep[] => [
  ...new Set(connectionsOf(plans).flatMap(({ nextStep }) => nextStep ?? [])),
];

/** Lists the open questions about the change first, and then the simulation's general limits. */
export function openQuestions(plans: readonly JudgedPlan[], words: Words): Entry[] {
  const standing = new Set(limitsOf(plans).map(({ message }) => words(message)));

  return [
    ...plans.flatMap((plan) => specificDoubts(plan.judgements, words)),
    ...openConnections(plans, words),
    ...[...standing].map((message) => ({ message })),
  ];
}

/** Returns one line with the first open question and the number of the others, or none. */
export function openQuestionSummary(plans: readonly JudgedPlan[]): string[] {
  const questions: Entry[] = [
    ...plans.flatMap((plan) => specificDoubts(plan.judgements, english)),
    ...openConnections(plans, english),
    ...limitsOf(plans).map((limit) => entryOf(limit, english)),
  ];
  const unusual = questions.filter(({ code }) => !causeOf({ code })?.isUsualDoubt);
  const [first, ...others] = new Set(unusual.map(({ message }) => message));
  if (first === undefined) return [];

  const more = others.length > 0 ? [`--verbose lists ${counted(others.length, 'more open question')}.`] : [];
  return [['Not checked:', first, ...more].join(' ')];
}
