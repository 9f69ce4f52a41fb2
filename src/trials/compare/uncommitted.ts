// A plan on an empty swarm can't show what an edit leaves behind. A comparison with the last commit adds that.

import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import { breaks } from '../../problems/level';
import { identityOf } from '../../problems/problem';
import type { AnalysedStack } from '../analysis/analysis';

/** A task that fails in a new service fails in another way during an update, so its code doesn't count. */
export function keyAcrossTrials({ problem }: Judgement, stack: string): string {
  const code = problem.kind === 'task' ? '' : problem.code;
  return `${problem.kind} ${identityOf({ ...problem, code, stack })}`;
}

const breaksSomething = (one: Judgement): boolean => stops(one) || (one.isListed && breaks(one));

export interface UncommittedEdits {
  readonly stacks: readonly AnalysedStack[];
  /** What the comparison couldn't check. A problem without a stack is about all of them. */
  readonly doubts: readonly Judgement[];
}

/** Adds the failures, the harm and the doubts that only the comparison shows. It never excuses a problem of `plain`. */
export function addHarmOfEdits(plain: AnalysedStack, { stacks, doubts }: UncommittedEdits): AnalysedStack {
  const compared = stacks.find(({ opened }) => opened === plain.opened) ?? plain;
  const open = doubts.filter(({ problem: { stack = plain.stack } }) => stack === plain.stack);

  const keyOf = (judgement: Judgement) => keyAcrossTrials(judgement, plain.stack);
  const known = new Set(plain.judgements.filter(breaksSomething).map(keyOf));
  const added = compared.judgements.filter((one) => breaksSomething(one) && !known.has(keyOf(one)));
  const replaced = new Set(added.map(keyOf));
  const kept = plain.judgements.filter((one) => !replaced.has(keyOf(one)));

  // The report shows the facts of the trial that has failed.
  const shown = added.some(({ level }) => level === 'failure') ? compared : plain;
  return { ...shown, judgements: [...added, ...kept, ...open] };
}
