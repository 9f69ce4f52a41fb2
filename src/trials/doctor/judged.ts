// Lets the judge decide about the doctor's problems. The exit status, the headline and the printed severities follow from that.
import type { Unchecked } from '../../observation/swarm-problem';
import { bySeverity } from '../../observation/swarm-problem';
import type { Gate } from '../../problems/gate';
import { defaultGate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import type { Severity } from '../../problems/problem';
import { judge } from '../judge/judge';
import type { Examination, ExaminedProblem } from './report';

export interface JudgedSwarm extends Omit<Examination, 'problems'> {
  /** The worst comes first. */
  readonly judgements: readonly Judgement<ExaminedProblem>[];
  /** 1 if a problem stops the gate, and else 2 if too little could be examined to pass it. */
  readonly status: 0 | 1 | 2;
}

/** `doctor` was released with the word "error" for just the problems that give the exit status 1. */
export function severityOf(judgement: Judgement): Severity {
  if (stops(judgement)) return 'error';
  return judgement.problem.severity === 'note' ? 'note' : 'warning';
}

/** With `stack`, a value of `--accept` may leave out the stack's name. */
export function judgeSwarm(
  { problems: found, ...facts }: Examination,
  gate: Gate = defaultGate,
  stack?: string,
): JudgedSwarm {
  const problems = found.map((problem): ExaminedProblem => ({ ...problem, stack }));
  const judgements = judge(problems, { gate }).sort((a, b) =>
    bySeverity({ severity: severityOf(a) }, { severity: severityOf(b) }),
  );

  const { examined, lacksConnections, wait } = facts;
  const isIncomplete = !(examined || wait) || (gate.failOn !== 'failure' && lacksConnections);
  const isStopped = judgements.some(stops);
  const basis: Unchecked[] = !isStopped && wait?.basis ? [wait.basis] : [];
  return {
    ...facts,
    judgements,
    unchecked: [...facts.unchecked, ...basis],
    status: isStopped ? 1 : isIncomplete ? 2 : 0,
  };
}
