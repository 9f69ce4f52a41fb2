// Gives each problem its age, its level and its outcome. Every command and view takes them from here.

import { fileLineText } from '../../formats/file-line';
import { say } from '../../formats/message';
import { defaultGate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import { isMilder } from '../../problems/level';
import type { Problem } from '../../problems/problem';
import { isAccepted } from './acceptance';
import { findAge } from './age';
import { findAcceptingComment, writeAcceptingComment } from './comments';
import { findException } from './exceptions';
import type { Facts } from './facts';
import { findFileProblemsBehind, isMistake } from './links';
import { isPlanned } from './planned';
import { isUsual } from './usual';
import { describeProblem } from './wording';

/** A problem's judgement before the gate. */
type Weighed<One extends Problem = Problem> = Omit<Judgement<One>, 'outcome'>;

/** Takes all problems of one stack, change or swarm, and returns their judgements in the same order. */
export function judge<One extends Problem>(problems: readonly One[], facts: Facts = {}): Judgement<One>[] {
  const weighed = problems.map((problem) => {
    const age = findAge(problem, facts);
    return { problem, age, level: problem.level, isListed: true, ...findException(problem, age, facts) };
  });

  const mistakes = weighed.filter(({ problem }) => isMistake(problem));
  const links = new Map(weighed.map((one) => [one, findFileProblemsBehind(one, mistakes)]));
  const covered = new Set([...links].flatMap(([effect, behind]) => behind.filter((one) => covers(effect, one))));

  return weighed.map((one) => {
    const { reword, ...weight } = one;
    const fileProblems = links.get(one)?.map(({ problem }) => problem) ?? [];
    const worded = { ...weight, ...describeProblem(one.problem, fileProblems, facts.plan), ...reword?.(one.problem) };

    if (covered.has(one)) return passForEffect(worded);
    const judgement = decide(fileProblems.length > 0 ? { ...worded, fileProblems } : worded, facts);
    return isUsual(judgement, facts) ? { ...judgement, isUsual: true } : judgement;
  });
}

type Weight = Pick<Judgement, 'level' | 'excuse' | 'isListed'>;

/** An effect stands for a mistake only if a report shows both, and every gate that stops the mistake stops the effect. */
function covers(effect: Weight, mistake: Weight): boolean {
  if (mistake.excuse === 'silenced') return effect.excuse === 'silenced';
  return effect.isListed && mistake.isListed && !isMilder(effect.level, mistake.level);
}

function passForEffect<One extends Problem>(mistake: Weighed<One>): Judgement<One> {
  const outcome = mistake.excuse === 'silenced' ? 'silenced' : 'passes';
  return { ...mistake, outcome, excuse: 'covered', isListed: false, reason: say('Its effect is judged in its place.') };
}

function decide<One extends Problem>(weighed: Weighed<One>, facts: Facts): Judgement<One> {
  const { gate = defaultGate } = facts;
  const { problem, level, excuse } = weighed;
  if (level === 'note') return { ...weighed, outcome: excuse === 'silenced' ? 'silenced' : 'passes' };

  if (isAccepted(problem, gate.accept, weighed.fileProblems))
    return { ...weighed, outcome: 'accepted', reason: say('--accept names it.') };

  const acceptedInPlan = facts.planned?.filter(({ outcome }) => outcome === 'accepted') ?? [];
  if (isPlanned(problem, acceptedInPlan))
    return { ...weighed, outcome: 'accepted', reason: say('You have accepted it in the plan.') };

  const acceptedAt = findAcceptingComment(weighed, facts);
  if (acceptedAt) {
    const reason = say('The comment at {0} accepts it.', fileLineText(acceptedAt));
    return { ...weighed, outcome: 'accepted', reason, acceptedAt };
  }

  const outcome = isMilder(level, gate.failOn) ? 'passes' : 'stops';
  return { ...weighed, outcome, acceptingComment: writeAcceptingComment(weighed, facts) };
}
