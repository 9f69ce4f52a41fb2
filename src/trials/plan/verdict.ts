// Questions about a plan that several reports ask.

import type { Problem, ProblemKind, Severity } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import type { DataProblem } from '../../rules/data/left-data';
import { isDataProblem } from '../../rules/data/left-data';
import { serviceOrder } from '../../rules/ports/service-order';
import type { TriedConnection } from '../connections/connection';
import type { ConnectionProblem } from './connection-problem';
import { isBrokenConnection, isConnectionProblem } from './connection-problem';
import type { JudgedPlan, Plan } from './plan';

/**
 * True if the engine refuses the deployment, an update doesn't complete, a task doesn't run, or another stack's service
 * answers in place of its own.
 */
export const planFails = ({ refusal, settledAt, compared }: Plan): boolean =>
  refusal !== undefined ||
  settledAt === undefined ||
  (compared?.changes ?? []).some(({ level }) => level === 'failure');

/** True if the deployment was tried and didn't fail. An untried plan neither succeeds nor fails. */
export const planSucceeds = (plan: Plan): boolean => !plan.isUntried && !planFails(plan);

export const hasChanges = ({ objects, services = [] }: Plan): boolean =>
  objects.length > 0 || services.some(({ change }) => change !== 'none' && change !== 'leave');

export const losesQuorum = ({ quorum }: Plan): boolean => quorum !== undefined && quorum.after.spare < 0;

export const triedConnections = ({ compared }: Plan): readonly TriedConnection[] => compared?.connections ?? [];

/** Returns the problems of one kind, also the silenced ones. */
export const allOfKind = ({ problems, silenced = [] }: JudgedPlan, kind: ProblemKind): Problem[] =>
  [...problems, ...silenced].filter((problem) => problem.kind === kind);

export const failingServices = (plan: JudgedPlan): Set<string | undefined> =>
  new Set(allOfKind(plan, 'task').map(firstService));

/** Returns the open questions about the change, and then the simulation's general limits. */
export const doubtsAndLimits = (plan: JudgedPlan): Problem[] => [...allOfKind(plan, 'doubt'), ...plan.limits];

/** True if the copy can't show what happens to a service, so that outages and lost data may be missing. */
export const isPartial = (plan: JudgedPlan): boolean =>
  plan.isUntried === true || doubtsAndLimits(plan).some((doubt) => causeOf(doubt)?.hidesEffects);

/** True if the refusal depends on the random order in which Docker deploys services. */
export const isRefusedByChance = (plan: JudgedPlan): boolean =>
  doubtsAndLimits(plan).some(({ code }) => code === serviceOrder.code);

/** Returns the problems of the stack files with one severity that no other problem reports. */
export const fileProblemsOf = ({ problems }: JudgedPlan, severity: Severity): Problem[] =>
  problems.filter((problem) => problem.kind === 'file' && problem.severity === severity && !problem.isMerged);

/** Returns the waiting tasks of services that have no reported failure. */
export function unexplainedTasks(plan: JudgedPlan): Plan['pending'] {
  const failing = failingServices(plan);
  return plan.pending.filter(({ service }) => !failing.has(service));
}

/** Returns the connections that the deployment breaks or adds broken, or else those that already fail. */
export const brokenConnectionsOf = ({ problems }: JudgedPlan, areNew: boolean): ConnectionProblem[] =>
  problems.filter(isBrokenConnection).filter(({ isOld }) => !isOld === areNew);

/** Returns the changes of connections that do no harm and leave no doubt. */
export const harmlessConnectionChanges = ({ problems }: JudgedPlan): ConnectionProblem[] =>
  problems.filter(isConnectionProblem).filter(({ severity }) => severity === 'note');

/** Returns the data that stays on a node while no new task needs it, as after a removal. */
export const unusedDataOf = ({ problems }: JudgedPlan): DataProblem[] =>
  problems.filter(isDataProblem).filter(({ level }) => level === undefined);

/** Returns the lost names that no broken connection reports. */
export function unexplainedNames({ lostNames, problems }: JudgedPlan): Plan['lostNames'] {
  const reported = new Set(problems.filter(isBrokenConnection).map(({ services, host }) => `${services} ${host}`));
  return lostNames.filter(({ from, name }) => !reported.has(`${from} ${name}`));
}

/** Takes the tasks of services out of a plan, because their failure doesn't count against the change. */
export function excuseServices<Facts extends Plan>(plan: Facts, names: ReadonlySet<string | undefined>): Facts {
  const counts = ({ service }: { readonly service: string }) => !names.has(service);
  return { ...plan, pending: plan.pending.filter(counts), rollouts: plan.rollouts.filter(counts) };
}

export const countSilenced = (plans: readonly JudgedPlan[]): number =>
  plans.reduce((sum, { silenced = [] }) => sum + silenced.length, 0);
