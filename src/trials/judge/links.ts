// Finds the mistakes in the files that are known to cause what a copy shows.

import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf, causesOfError, levelOf } from '../../rules/codes';
import { lostServer } from '../../rules/connections/lost-server';
import { ambiguousName } from '../../rules/names/ambiguous-name';
import { portNotServed } from '../../rules/ports/port-not-served';
import type { FileProblem } from '../../stack/checks/diagnostic';
import { bareName } from '../../stack/checks/discovery/names';
import type { TriedConnection } from '../connections/connection';
import { connectionCodes } from '../connections/words';
import { isBrokenConnection } from '../plan/connection-problem';

type Weighed = Pick<Judgement, 'problem' | 'excuse' | 'isListed'>;

/** The mistake of the service that has to change comes first. A silenced mistake explains only a silenced problem. */
export function findMistakesBehind<One extends Weighed>({ problem, excuse }: Weighed, mistakes: readonly One[]): One[] {
  if (problem.kind === 'file') return [];
  if (problem.kind === 'refusal') return findRefusedMistakes(mistakes);

  const heard = mistakes.filter((mistake) => mistake.excuse !== 'silenced' || excuse === 'silenced');
  const isOfCulprit = (mistake: One) => Number(firstService(mistake.problem) === problem.subject?.name);
  return heard.filter((mistake) => explains(mistake.problem, problem)).sort((a, b) => isOfCulprit(b) - isOfCulprit(a));
}

/** Docker refuses a stack for the errors in the form of its files, or for its only kind of error. */
function findRefusedMistakes<One extends Weighed>(mistakes: readonly One[]): One[] {
  const errors = mistakes.filter(({ problem, excuse }) => excuse !== 'silenced' && problem.severity === 'error');
  const hasOneCause = new Set(errors.map(({ problem }) => problem.code)).size === 1;
  return errors.filter(({ problem, isListed }) => isListed && (hasOneCause || causeOf(problem)?.isAboutFile));
}

export function explains(mistake: Problem, problem: Problem): boolean {
  if (isBrokenConnection(problem)) return explainsConnection(mistake, problem.connection);
  if (firstService(mistake) !== firstService(problem) || !levelOf(problem)) return false;

  const cause = causeOf(mistake);
  const isSameCause = cause === causeOf(problem) && problem.kind !== 'doubt';
  if (problem.kind === 'task') return isStartError(mistake) && (isSameCause || showsSymptomOf(mistake, problem));
  if (problem.code === lostServer.code) return isAboutHost(mistake, problem.host);
  return isSameCause || cause?.leadsTo?.code === problem.code;
}

export const isStartError = (mistake: Problem): boolean =>
  mistake.severity === 'error' && causeOf(mistake)?.stopsTasks !== undefined;

/** A program exits for many reasons, so only its own words prove one. */
function showsSymptomOf(mistake: Problem, { symptom, evidence = [] }: Problem): boolean {
  const cause = causeOf(mistake);
  if (!cause || cause.stopsTasks?.symptom !== symptom) return false;

  return symptom !== 'exit' || evidence.some((line) => causesOfError(english(line)).includes(cause));
}

/** True if a mistake in the files is the cause of a connection's result. */
export function explainsConnection(mistake: Problem, connection: TriedConnection): boolean {
  const { kind, code, preciseCode, service, host, fault, leadsTo = [] } = connection;
  const cause = causeOf(mistake);
  const leadsToIt = code !== undefined && preciseCode === undefined && cause?.leadsTo?.code === code;
  const isCause = leadsToIt || connectionCodes(connection).includes(mistake.code);
  if (!isCause || (kind !== 'port' && kind !== 'route' && !isAboutHost(mistake, host))) return false;

  const owner = firstService(mistake) ?? '';
  const isCulprit = owner === fault?.service && mistake.code === fault.kind;
  return owner === service || isCulprit || (cause === ambiguousName && leadsTo.includes(owner));
}

export const isAboutHost = (mistake: Problem, host = ''): boolean =>
  mistake.host !== undefined && bareName(mistake.host.toLowerCase()) === bareName(host.toLowerCase());

/** Words a mistake's fix for a report, so that every command names the edit that the underline offers. */
export function describeFix(mistake: FileProblem | undefined): Message | undefined {
  const [fix] = mistake?.fixes ?? [];
  // The advice for a port already names the same edit, and its alternative too.
  return mistake?.code === portNotServed.code ? undefined : fix && say('{0}.', [fix.title]);
}
