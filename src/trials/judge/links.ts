// Finds the mistakes in files or specs that are known to cause what a copy or a running swarm shows.

import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import type { SwarmProblem } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf, causesOfError } from '../../rules/codes';
import { lostServer } from '../../rules/connections/lost-server';
import { ambiguousName } from '../../rules/names/ambiguous-name';
import { portNotServed } from '../../rules/ports/port-not-served';
import { misspellsEnable, routeNotEnabled } from '../../rules/routes/route-not-enabled';
import { bareName } from '../../stack/checks/discovery/names';
import type { FileProblem } from '../../stack/checks/file-problem';
import type { TriedConnection } from '../connections/connection';
import { connectionCodes } from '../connections/words';
import { isBrokenConnection, isConnectionProblem } from '../plan/connection-problem';

type Weighed = Pick<Judgement, 'problem' | 'excuse' | 'isListed'>;

export const isMistake = ({ kind }: Problem): boolean => kind === 'file' || kind === 'spec';

/** The problem of the service that has to change comes first. A silenced one explains only a silenced effect. */
export function findFileProblemsBehind<One extends Weighed>(
  { problem, excuse }: Weighed,
  fileProblems: readonly One[],
): One[] {
  if (isMistake(problem)) return [];
  if (problem.kind === 'refusal') return findRefusedFileProblems(fileProblems);

  const heard = fileProblems.filter((fileProblem) => fileProblem.excuse !== 'silenced' || excuse === 'silenced');
  const isOfCulprit = (fileProblem: One) => Number(firstService(fileProblem.problem) === problem.subject?.name);
  return heard
    .filter((fileProblem) => explains(fileProblem.problem, problem))
    .sort((a, b) => isOfCulprit(b) - isOfCulprit(a));
}

/** Docker refuses a stack for the errors in the form of its files, or for its only kind of error. */
function findRefusedFileProblems<One extends Weighed>(fileProblems: readonly One[]): One[] {
  const errors = fileProblems.filter(({ problem, excuse }) => excuse !== 'silenced' && problem.level === 'failure');
  const hasOneCause = new Set(errors.map(({ problem }) => problem.code)).size === 1;
  return errors.filter(({ problem, isListed }) => isListed && (hasOneCause || causeOf(problem)?.isAboutFile));
}

export function explains(fileProblem: Problem, problem: Problem): boolean {
  if (fileProblem.kind === 'spec') return explainsRunning(fileProblem as SwarmProblem, problem as SwarmProblem);
  if (isBrokenConnection(problem)) return explainsConnection(fileProblem, problem.connection);
  if (firstService(fileProblem) !== firstService(problem) || problem.level === 'note') return false;

  const cause = causeOf(fileProblem);
  const isSameCause = cause === causeOf(problem) && problem.kind !== 'doubt';
  if (problem.kind === 'task')
    return isStartError(fileProblem) && (isSameCause || showsSymptomOf(fileProblem, problem));
  if (problem.code === lostServer.code && isConnectionProblem(problem))
    return isAboutHost(fileProblem, problem.host) || explainsConnection(fileProblem, problem.connection);
  return isSameCause || cause?.leadsTo?.code === problem.code;
}

function explainsRunning(
  spec: SwarmProblem,
  problem: SwarmProblem & { readonly connections?: readonly TriedConnection[] },
): boolean {
  if (problem.connections) return problem.connections.some((one) => explainsConnection(spec, one));

  const isSameCause = spec.code === problem.code || causeOf(spec)?.leadsTo?.code === problem.code;
  return isSameCause && [problem.subject.id, ...(problem.serviceIDs ?? [])].includes(spec.subject.id);
}

const isStartError = (fileProblem: Problem): boolean =>
  fileProblem.level === 'failure' && causeOf(fileProblem)?.stopsTasks !== undefined;

/** A program exits for many reasons, so only its own words prove one. */
function showsSymptomOf(fileProblem: Problem, { symptom, evidence = [] }: Problem): boolean {
  const cause = causeOf(fileProblem);
  if (!cause || cause.stopsTasks?.symptom !== symptom) return false;

  if (symptom !== 'exit' || cause.stopsTasks?.isAtOnce) return true;
  return evidence.some((line) => causesOfError(english(line)).includes(cause));
}

/** True if a problem in the files is the cause of a connection's result. */
export function explainsConnection(fileProblem: Problem, connection: TriedConnection): boolean {
  const { kind, code, preciseCode, service, host, fault, leadsTo = [] } = connection;
  const cause = causeOf(fileProblem);
  const isPrecise = preciseCode === undefined || (preciseCode === routeNotEnabled.code && misspellsEnable(fileProblem));
  const leadsToIt = code !== undefined && isPrecise && cause?.leadsTo?.code === code;
  const isCause = leadsToIt || connectionCodes(connection).includes(fileProblem.code);
  if (!isCause || (kind !== 'port' && kind !== 'route' && !isAboutHost(fileProblem, host))) return false;

  const owner = firstService(fileProblem) ?? '';
  const isCulprit = owner === fault?.service && fileProblem.code === fault.kind;
  return owner === service || isCulprit || (cause === ambiguousName && leadsTo.includes(owner));
}

export const isAboutHost = (fileProblem: Problem, host = ''): boolean =>
  fileProblem.host !== undefined && bareName(fileProblem.host.toLowerCase()) === bareName(host.toLowerCase());

/** Words a file problem's fix for a report, so that every command names the edit that the underline offers. */
export function describeFix(fileProblem: FileProblem | undefined): Message | undefined {
  const [fix] = fileProblem?.fixes ?? [];
  // The advice for a port already names the same edit, and its alternative too.
  return fileProblem?.code === portNotServed.code ? undefined : fix && say('{0}.', [fix.title]);
}
