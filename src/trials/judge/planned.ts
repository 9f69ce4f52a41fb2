// Finds the problems of a wait among those that the plan of the same release has let pass.

import { isEqual } from 'es-toolkit/predicate';
import type { SwarmProblem } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import { codesOf } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { brokenConnection } from '../../rules/connections/broken-connection';
import { errorResponses } from '../../rules/routes/error-responses';
import type { TriedConnection } from '../connections/connection';
import { connectionCodes } from '../connections/words';
import { isConnectionProblem } from '../plan/connection-problem';

/** What the judge reads of a running swarm's problem. */
export type WaitedProblem = Problem &
  Pick<SwarmProblem, 'endsWait' | 'wasFailing' | 'sites' | 'serviceIDs'> & {
    readonly connections?: readonly TriedConnection[] | undefined;
  };

/** True if these judgements of a plan cover all of a problem. */
export function isPlanned(problem: WaitedProblem, planned: readonly Judgement[]): boolean {
  const { connections = [], services = [], subject } = problem;
  if (connections.length > 0) {
    const open = connections.filter((connection) => !planned.some((one) => coversConnection(one, connection)));
    // A problem has a route's errors beside another connection only if the logs blame them on that.
    return open.length < connections.length && open.every(({ code }) => code === errorResponses.code);
  }

  const isAboutTasks = problem.endsWait || 'reason' in problem || causeOf(problem)?.isTaskFailure;
  const isSame = (one: Judgement) => sharesCode(one, codesOf(problem)) || (isAboutTasks && one.problem.kind === 'task');
  const isCovered = (name: string) => planned.some((one) => one.services?.includes(name) && isSame(one));
  return (subject !== undefined && isCovered(subject.name)) || (services.length > 0 && services.every(isCovered));
}

/** Any two broken connections share a code, so that one says nothing. */
const sharesCode = ({ problem, fileProblems = [] }: Judgement, codes: readonly string[]): boolean =>
  [problem, ...fileProblems].flatMap(codesOf).some((code) => code !== brokenConnection.code && codes.includes(code));

function coversConnection(planned: Judgement, connection: TriedConnection): boolean {
  const { problem, services = [] } = planned;
  const { kind, service, host, cause, leadsTo = [] } = connection;
  if (problem.kind === 'task' || problem.kind === 'outage')
    return [...leadsTo, ...(kind === 'route' ? [service] : [])].some((server) => services.includes(server));

  if (!services.includes(service)) return false;
  if (!isConnectionProblem(problem))
    return (problem.host ?? host) === host && sharesCode(planned, connectionCodes(connection));

  // A plan lists one of a service's connections for each cause.
  const old = problem.connection;
  if (cause && old.result === 'fails' && isEqual(old.cause, cause)) return true;
  if (old.kind !== kind || old.host !== host) return false;
  return (kind === 'reference' && old.port === connection.port) || sharesCode(planned, connectionCodes(connection));
}
