// Lists what plans couldn't check.

import { english } from '../../formats/message';
import type { Gate } from '../../problems/gate';
import type { Entry } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { nextStepText } from '../connections/causes';
import type { NextStep } from '../connections/connection';
import { reasonLines } from '../connections/words';
import type { Plan } from '../plan/plan';
import { problemsOfPlan } from '../problems/of-plan';
import { counted } from './counts';
import { isOpenQuestion } from './problems';
import type { Words } from './report';

/** Returns the doubts about this change that the gate neither stops nor accepts. Those are problems. */
export function specificDoubts(plan: Plan, gate: Gate): Entry[] {
  return problemsOfPlan(plan)
    .filter((problem) => isOpenQuestion(problem, gate))
    .map(({ code, message, fix, service }) => ({ code, message, fix, service }));
}

export const standingDoubts = ({ notChecked = [] }: Plan) => notChecked.filter(({ kind }) => kind === 'standing');

const connectionsOf = (plans: readonly Plan[]) => plans.flatMap(({ compared }) => compared?.connections ?? []);

function openConnections(plans: readonly Plan[], words: Words): Entry[] {
  const connections = connectionsOf(plans);
  const partial = reasonLines(connections.filter(({ result, isPartial }) => result === 'works' && isPartial));
  const unchecked = reasonLines(connections.filter(({ result }) => result === 'not checked'));

  return [...unchecked, ...partial].map((line) => ({ message: words(line) }));
}

/** Returns the steps that would decide open connections, each once. */
export const nextStepsOf = (plans: readonly Plan[]): NextStep[] => [
  ...new Set(connectionsOf(plans).flatMap(({ nextStep }) => nextStep ?? [])),
];

const stepEntries = (plans: readonly Plan[], words: Words): Entry[] =>
  nextStepsOf(plans).map((step) => ({ message: words(nextStepText(step)) }));

/** Lists the open questions about the change first, and then the simulation's general limits. */
export function openQuestions(plans: readonly Plan[], gate: Gate, words: Words): Entry[] {
  const standing = new Set(plans.flatMap(standingDoubts).map(({ message }) => message));

  return [
    ...plans.flatMap((plan) => specificDoubts(plan, gate)),
    ...openConnections(plans, words),
    ...stepEntries(plans, words),
    ...[...standing].map((message) => ({ message })),
  ];
}

/** Returns one line with the first open question and the number of the others, or none. */
export function openQuestionSummary(plans: readonly Plan[], gate: Gate): string[] {
  const questions: Entry[] = [
    ...plans.flatMap((plan) => specificDoubts(plan, gate)),
    ...openConnections(plans, english),
    ...plans.flatMap(standingDoubts),
  ];
  const unusual = questions.filter(({ code }) => !causeOf({ code })?.isUsualDoubt);
  const [first, ...others] = new Set(unusual.map(({ message }) => message));
  if (first === undefined) return [];

  const more = others.length > 0 ? [`--verbose lists ${counted(others.length, 'more open question')}.`] : [];
  const steps = stepEntries(plans, english).map(({ message }) => message);
  return [['Not checked:', first, ...more, ...steps].join(' ')];
}
