// Lists what plans couldn't check.

import { groupBy } from '../../formats/collections';
import { nextStepText } from '../connections/causes';
import type { NextStep } from '../connections/connection';
import { reasonLines } from '../connections/words';
import type { PlanCode } from '../plan/codes';
import type { Gate } from '../plan/objections';
import { rulingsOn } from '../plan/objections';
import type { Plan } from '../plan/plan';
import { isAboutData } from './problems';
import type { Entry, Words } from './report';

/** These doubts hold for nearly every plan, so a summary leaves them out. */
const usualDoubts: readonly (PlanCode | undefined)[] = [
  'programs',
  'new-images',
  'moved-tags',
  'contents',
  'no-digest',
];

/** Returns the doubts about this change that the gate neither stops nor accepts. Those are problems. */
export function specificDoubts(plan: Plan, gate: Gate): (Entry & { readonly code: PlanCode })[] {
  return rulingsOn(plan, gate)
    .filter(({ objection, isBlocking, isAccepted }) => objection.level === 'doubt' && !isBlocking && !isAccepted)
    .filter(({ objection }) => !isAboutData(objection))
    .map(({ objection: { code, message, fix, service } }) => ({ code, message, fix, service }));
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

const maxKinds = 3;

/** Gives the first kinds of open question one line each. */
export function openQuestionSummary(plans: readonly Plan[], gate: Gate, words: Words): Entry[] {
  const doubts = [...plans.flatMap((plan) => specificDoubts(plan, gate)), ...plans.flatMap(standingDoubts)];
  const kinds = [...groupBy(doubts, ({ code }) => code)].flatMap(([code, same]) => {
    const [first = '', ...others] = new Set(same.map(({ message }) => message));
    const message = others.length > 0 ? `${first} (and ${others.length} more of this kind)` : first;
    return usualDoubts.includes(code) ? [] : { message };
  });

  const all = [...openConnections(plans, words), ...kinds];
  const rest = all.length - maxKinds;
  const shown = rest > 1 ? [...all.slice(0, maxKinds), { message: `and ${rest} more, which --verbose lists` }] : all;
  return [...shown, ...stepEntries(plans, words)];
}
