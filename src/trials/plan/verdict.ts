// Questions about a plan that several reports ask.

import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import type { Problem, ProblemKind, Severity } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf, levelOf } from '../../rules/codes';
import type { DataProblem } from '../../rules/data/left-data';
import { isDataProblem } from '../../rules/data/left-data';
import { serviceOrder } from '../../rules/ports/service-order';
import type { TriedConnection } from '../connections/connection';
import type { ConnectionProblem } from './connection-problem';
import { isBrokenConnection, isConnectionProblem } from './connection-problem';
import type { JudgedPlan, Plan } from './plan';
import type { ServicePlan } from './services';

/** Returns the judgements that a report gives an entry. */
export const listedIn = ({ judgements }: JudgedPlan): Judgement[] => judgements.filter(({ isListed }) => isListed);

export const listedProblems = (plan: JudgedPlan): Problem[] => listedIn(plan).map(({ problem }) => problem);

/** Returns the problems that count against a change, even if the user doesn't want to hear of them. */
const standingProblems = ({ judgements }: JudgedPlan): Problem[] =>
  judgements.filter(({ isListed, excuse }) => isListed || excuse === 'silenced').map(({ problem }) => problem);

/**
 * True if the engine refuses the deployment, an update doesn't complete, a task doesn't run, or another stack's service
 * answers in place of its own. The user may have accepted or silenced that.
 */
export const hasFailure = (plan: JudgedPlan): boolean =>
  standingProblems(plan).some((problem) => problem.kind !== 'file' && levelOf(problem) === 'failure');

/** True if a failure stops the deployment at any gate. */
export const planFails = ({ judgements }: JudgedPlan): boolean =>
  judgements.some((judgement) => judgement.level === 'failure' && stops(judgement));

/** True if the deployment was tried and has no failure. An untried plan neither succeeds nor fails. */
export const planSucceeds = (plan: JudgedPlan): boolean => !plan.isUntried && !hasFailure(plan);

const findService = ({ services = [] }: Plan, name: string) => services.find(({ service }) => service === name);

export const changeOf = (plan: Plan, service: string): ServicePlan['change'] | undefined =>
  findService(plan, service)?.change;

/** True if a change touches one of these keys of a service or of its `deploy`, such as `ports` or `healthcheck.test`. */
export function changesKey(plan: Plan, service: string, keys: readonly string[]): boolean {
  return (findService(plan, service)?.fields ?? []).some(({ path }) => {
    const [key, next] = path[0] === 'deploy' ? path.slice(1) : path;
    return keys.includes(String(key)) || keys.includes(`${key}.${next}`);
  });
}

export const hasChanges = ({ objects, services = [] }: Plan): boolean =>
  objects.length > 0 || services.some(({ change }) => change !== 'none' && change !== 'leave');

export const losesQuorum = ({ quorum }: Plan): boolean => quorum !== undefined && quorum.after.spare < 0;

export const triedConnections = ({ compared }: Plan): readonly TriedConnection[] => compared?.connections ?? [];

/** Returns the problems of one kind, also the silenced ones. */
export const allOfKind = (plan: JudgedPlan, kind: ProblemKind): Problem[] =>
  standingProblems(plan).filter((problem) => problem.kind === kind);

export const failingServices = (plan: JudgedPlan): Set<string | undefined> =>
  new Set(allOfKind(plan, 'task').map(firstService));

/** Returns the open questions about the change, and then the simulation's general limits. */
export const doubtsAndLimits = (plan: JudgedPlan): Problem[] => [
  ...allOfKind(plan, 'doubt'),
  ...allOfKind(plan, 'limit'),
];

/** True if the copy can't show what happens to a service, so that outages and lost data may be missing. */
export const isPartial = (plan: JudgedPlan): boolean =>
  plan.isUntried === true || doubtsAndLimits(plan).some((doubt) => causeOf(doubt)?.hidesEffects);

/** True if the refusal depends on the random order in which Docker deploys services. */
export const isRefusedByChance = (plan: JudgedPlan): boolean =>
  doubtsAndLimits(plan).some(({ code }) => code === serviceOrder.code);

/** Returns the problems of the stack files with one severity that no other problem reports. */
export const fileProblemsOf = (plan: JudgedPlan, severity: Severity): Problem[] =>
  listedProblems(plan).filter((problem) => problem.kind === 'file' && problem.severity === severity);

/** Returns the waiting tasks of services that have no reported failure. */
export function unexplainedTasks(plan: JudgedPlan): Plan['pending'] {
  const failing = failingServices(plan);
  return plan.pending.filter(({ service }) => !failing.has(service));
}

/** Returns the connections that the deployment breaks or adds broken, or else those that already fail. */
export const brokenConnectionsOf = (plan: JudgedPlan, areNew: boolean): ConnectionProblem[] =>
  listedIn(plan)
    .filter(({ age }) => (age !== 'old') === areNew)
    .map(({ problem }) => problem)
    .filter(isBrokenConnection);

/** Returns the changes of connections that do no harm and leave no doubt. */
export const harmlessConnectionChanges = (plan: JudgedPlan): ConnectionProblem[] =>
  listedProblems(plan)
    .filter(isConnectionProblem)
    .filter(({ severity }) => severity === 'note');

/** Returns the data that stays on a node while no new task needs it, as after a removal. */
export const unusedDataOf = (plan: JudgedPlan): DataProblem[] =>
  listedProblems(plan)
    .filter(isDataProblem)
    .filter(({ severity }) => severity === 'note');

/** Returns the lost names that no broken connection reports. */
export function unexplainedNames(plan: JudgedPlan): Plan['lostNames'] {
  const broken = listedProblems(plan).filter(isBrokenConnection);
  const reported = new Set(broken.map(({ services, host }) => `${services} ${host}`));
  return plan.lostNames.filter(({ from, name }) => !reported.has(`${from} ${name}`));
}

/** Takes the tasks of services out of a plan, because their failure doesn't count against the change. */
export function excuseServices<Facts extends Plan>(plan: Facts, names: ReadonlySet<string | undefined>): Facts {
  const counts = ({ service }: { readonly service: string }) => !names.has(service);
  return { ...plan, pending: plan.pending.filter(counts), rollouts: plan.rollouts.filter(counts) };
}

/** A silenced problem in the files and its effect count as one. */
export const countSilenced = (plans: readonly JudgedPlan[]): number =>
  plans.flatMap(({ judgements }) => judgements).filter(({ excuse }) => excuse === 'silenced').length;
