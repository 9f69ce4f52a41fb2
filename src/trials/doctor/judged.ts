// Lets the judge decide about the doctor's problems. The exit status, the headline and every format follow from that.
import { describeEffects } from '../../diagnosis/diagnose';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Gate } from '../../problems/gate';
import { defaultGate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import { byLevel } from '../../problems/level';
import { repeatedError } from '../../rules/tasks/repeated-error';
import { judge } from '../judge/judge';
import type { Examination, ExaminedProblem } from './report';

type Finding = Judgement<ExaminedProblem>;

export interface JudgedSwarm extends Omit<Examination, 'problems'> {
  readonly judgements: readonly Finding[];
  /** The entries of a report, the worst first. */
  readonly findings: readonly Finding[];
  /** False if the swarm's objects or its connections couldn't be examined. */
  readonly isComplete: boolean;
  /** 1 if a problem stops the gate, and else 2 if too little could be examined to pass it. */
  readonly status: 0 | 1 | 2;
}

/** With `stack`, a value of `--accept` may leave out the stack's name. */
export function judgeSwarm(
  { problems: found, ...facts }: Examination,
  gate: Gate = defaultGate,
  stack?: string,
  planned?: readonly Judgement[],
): JudgedSwarm {
  const { examined, lacksConnections, wait } = facts;
  const problems = found.map((problem): ExaminedProblem => ({ ...problem, stack }));
  const silenced = new Set(problems.filter(({ isSilenced }) => isSilenced));
  const judgements = judge(problems, { gate, silenced, planned, isWait: wait !== undefined });

  // A wait is about one deployment, but "well" must not hide an old error in a log.
  const isShown = ({ isListed, level, code }: Finding) =>
    isListed && (!wait || level !== 'note' || code === repeatedError.code);
  const findings = foldCauses(foldSpecs(judgements.filter(isShown)).sort(byLevel));

  const isStopped = judgements.some(stops);
  const isRead = wait ? wait.outcome !== 'unread' : Boolean(examined);
  const mayPass = isRead && (gate.failOn === 'failure' || !lacksConnections);
  const silencedCount = judgements.filter(({ excuse }) => excuse === 'silenced').length;
  return {
    ...facts,
    judgements,
    findings,
    unchecked: [
      ...facts.unchecked,
      ...(silencedCount > 0 ? [say('Silenced problems: {0}', silencedCount)] : []),
      ...(!isStopped && wait?.basis ? [wait.basis] : []),
    ],
    isComplete: isRead && !lacksConnections,
    status: isStopped ? 1 : mayPass ? 0 : 2,
  };
}

/** Gives the problems with one cause one entry, which is that of a problem that stops the command, if any does. */
function foldCauses(findings: readonly Finding[]): Finding[] {
  return [...Map.groupBy(findings, (one) => one.problem.cause || one).values()].flatMap((same) => {
    const first = same.find(stops) ?? same[0];
    if (!first || same.length === 1) return same;

    const effects = same.flatMap((one) => (one === first ? [] : one.problem));
    const evidence = [...(first.evidence ?? []), ...describeEffects(first.problem, effects)];
    const serviceIDs = first.problem.serviceIDs && [...new Set(same.flatMap((one) => one.problem.serviceIDs ?? []))];
    return { ...first, evidence, problem: { ...first.problem, evidence, serviceIDs } };
  });
}

/** Gives one mistake in the specs of several services one entry. */
function foldSpecs(findings: readonly Finding[]): Finding[] {
  const keyOf = (one: Finding) => (one.problem.kind === 'spec' ? [one.code, one.level, one.outcome].join() : one);

  return [...Map.groupBy(findings, keyOf).values()].flatMap((same) => {
    const [first, ...rest] = same;
    if (!first || rest.length === 0) return same;

    const services = same.flatMap((one) => one.services ?? []);
    const others = shortList(
      services.filter((name) => name !== services[0]),
      3,
    );
    const words = {
      message: others ? say('{0} The same problem affects {1}.', [first.message], others) : first.message,
      evidence: rest.map(({ message }) => message),
      services,
    };
    const serviceIDs = same.flatMap(({ problem }) => problem.serviceIDs ?? []);
    return { ...first, ...words, problem: { ...first.problem, ...words, serviceIDs } };
  });
}
