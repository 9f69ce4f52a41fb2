// Gives each problem its age, its level and its outcome. Every command and view takes them from here.

import { fileLineText } from '../../formats/file-line';
import { say } from '../../formats/message';
import type { Gate } from '../../problems/gate';
import { defaultGate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import { levels, positionOfLevel } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import { levelOf } from '../../rules/codes';
import { isFileProblem } from '../../stack/checks/file-problem';
import { isAccepted } from './acceptance';
import { findAge } from './age';
import { findAcceptingComment, writeAcceptingComment } from './comments';
import { findException } from './exceptions';
import type { Facts } from './facts';
import { findFileProblemsBehind } from './links';

/** A problem's judgement before the gate. `mayStop` is false if no gate could stop it. */
type Weighed<One extends Problem = Problem> = Omit<Judgement<One>, 'outcome'> & { readonly mayStop: boolean };

/** Takes all problems of one stack, change or swarm, and returns their judgements in the same order. */
export function judge<One extends Problem>(problems: readonly One[], facts: Facts = {}): Judgement<One>[] {
  const weighed = problems.map((problem) => weigh(problem, facts));
  const fileProblems = weighed.filter(({ problem }) => isFileProblem(problem));

  const links = new Map(weighed.map((one) => [one, findFileProblemsBehind(one, fileProblems)]));
  const covered = new Set([...links].flatMap(([effect, behind]) => behind.filter((one) => covers(effect, one))));

  return weighed.map((one) => {
    const behind = links.get(one) ?? [];
    const linked = behind.length > 0 ? { ...one, fileProblems: behind.map(({ problem }) => problem) } : one;
    return covered.has(one) ? passForEffect(one) : decide(linked, facts);
  });
}

function weigh<One extends Problem>(problem: One, facts: Facts): Weighed<One> {
  const age = findAge(problem, facts);
  const usual = levelOf(problem);
  const mayStop = problem.severity !== 'note';

  const exception = findException(problem, { ...facts, age, level: usual });
  if (!exception) return { problem, age, level: usual, isListed: true, mayStop };

  const { excuse, reason, lowersTo, isListed = true } = exception;
  return { problem, age, level: lowersTo, excuse, reason, isListed, mayStop: mayStop && lowersTo !== undefined };
}

/**
 * An effect stands for a problem in the files only if a report shows both in the same way, and every gate that stops
 * the problem also stops the effect.
 */
function covers(effect: Weighed, fileProblem: Weighed): boolean {
  if (fileProblem.excuse === 'silenced') return effect.excuse === 'silenced';
  if (!effect.isListed || !fileProblem.isListed) return false;

  return (
    !fileProblem.mayStop || (effect.mayStop && positionOfLevel(effect.level) <= positionOfLevel(fileProblem.level))
  );
}

function passForEffect<One extends Problem>({ mayStop: _, ...fileProblem }: Weighed<One>): Judgement<One> {
  const outcome = fileProblem.excuse === 'silenced' ? 'silenced' : 'passes';
  return {
    ...fileProblem,
    outcome,
    excuse: 'covered',
    isListed: false,
    reason: say('Its effect is judged in its place.'),
  };
}

function decide<One extends Problem>({ mayStop, ...weighed }: Weighed<One>, facts: Facts): Judgement<One> {
  const { gate = defaultGate } = facts;
  const { problem, level, excuse } = weighed;
  if (excuse === 'silenced') return { ...weighed, outcome: 'silenced' };
  if (!mayStop) return { ...weighed, outcome: 'passes', reason: weighed.reason ?? say('A note stops nothing.') };

  const isSevere = gate.failOn === 'warning' || positionOfLevel(level) <= levels.indexOf(gate.failOn);
  if ((isSevere || level) && isAccepted(problem, gate.accept, weighed.fileProblems))
    return { ...weighed, outcome: 'accepted', reason: say('--accept names it.') };

  const acceptedAt = isSevere || level ? findAcceptingComment(weighed, facts) : undefined;
  if (acceptedAt) {
    const reason = say('The comment at {0} accepts it.', fileLineText(acceptedAt));
    return { ...weighed, outcome: 'accepted', reason, acceptedAt };
  }

  const acceptingComment = writeAcceptingComment(weighed, facts);
  return isSevere
    ? { ...weighed, outcome: 'stops', reason: undefined, acceptingComment }
    : { ...weighed, outcome: 'passes', reason: explainMildness(weighed, gate), acceptingComment };
}

function explainMildness({ level, reason }: Omit<Weighed, 'mayStop'>, { failOn }: Gate) {
  const mild = say('--fail-on {0} would stop it, but the gate is at {1}.', level ?? 'warning', failOn);
  return reason ? say('{0} {1}', [reason], [mild]) : mild;
}
