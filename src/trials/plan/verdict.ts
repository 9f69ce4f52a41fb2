// Questions about a plan that several reports ask.

import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import type { ProblemKind } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import type { FileProblem } from '../../stack/checks/file-problem';
import { distinctAssumptions } from '../complete/fitting/assumption';
import type { TriedConnection } from '../connections/connection';
import type { JudgedPlan, Plan } from './plan';
import type { ServicePlan } from './services';

/** Joins the facts of a trial with its judgements. A refusal or a failure that the judge has excused is no fact of the change. */
export function joinPlan(facts: Plan, judgements: readonly Judgement[]): JudgedPlan {
  const plan = { ...facts, judgements };
  if (judgements.some(({ problem, isListed }) => problem.kind === 'refusal' && !isListed))
    return { ...plan, refusal: undefined, isUntried: true };

  const failing = failingServices(plan);
  const failed = judgements.filter(({ problem }) => problem.kind === 'task').map(firstService);
  return excuseServices(plan, new Set(failed.filter((service) => !failing.has(service))));
}

/** Returns the plan of a stack, if it was tried. */
export const planOf = (stack: { readonly plan?: Plan; readonly judgements: readonly Judgement[] }) =>
  stack.plan && joinPlan(stack.plan, stack.judgements);

/** Returns the judgements that a report gives an entry. */
export const listedIn = ({ judgements }: JudgedPlan): Judgement[] => judgements.filter(({ isListed }) => isListed);

/** Returns the judgements that count against a change, even if the user doesn't want to hear of them. */
const standingIn = ({ judgements }: JudgedPlan): Judgement[] =>
  judgements.filter(({ isListed, excuse }) => excuse === 'silenced' || (isListed && excuse !== 'spare-node'));

/** Returns the refusal, the failing tasks and the taken names. The user may have accepted or silenced them. */
const listFailures = (plan: JudgedPlan): Judgement[] =>
  standingIn(plan).filter(({ problem, level }) => (problem.kind === 'file' ? level : problem.level) === 'failure');

export const hasFailure = (plan: JudgedPlan): boolean => listFailures(plan).length > 0;

/** Returns why services wouldn't run. */
export const listTaskFailures = (plan: JudgedPlan): Judgement[] =>
  listFailures(plan).filter(({ problem: { kind } }) => kind === 'task' || (kind === 'file' && !plan.refusal));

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

/** True if a plan changes the setting that has a problem, a part of it, or the mapping around it. */
export function editsSetting({ services = [] }: Plan, { services: names, setting = [] }: FileProblem): boolean {
  const { fields = [] } = services.find(({ service }) => names.includes(service)) ?? {};
  return fields.some(({ path }) => path.every((key, index) => (setting[index] ?? key) === key));
}

/** A value that a snapshot hides may change, so it counts too. */
export const hasChanges = ({ objects, services = [] }: Plan): boolean =>
  objects.length > 0 ||
  services.some(({ change, isUnknown }) => isUnknown || (change !== 'none' && change !== 'leave'));

export const losesQuorum = ({ quorum }: Plan): boolean => quorum !== undefined && quorum.after.spare < 0;

export const triedConnections = ({ compared }: Plan): readonly TriedConnection[] => compared?.connections ?? [];

/** Returns the judgements of one kind, also the silenced ones. */
export const allOfKind = (plan: JudgedPlan, kind: ProblemKind): Judgement[] =>
  standingIn(plan).filter(({ problem }) => problem.kind === kind);

export const failingServices = (plan: JudgedPlan): Set<string | undefined> =>
  new Set(listTaskFailures(plan).map(firstService));

/** Returns the open questions about the change, and then the simulation's general limits. */
export const doubtsAndLimits = (plan: JudgedPlan): Judgement[] => [
  ...allOfKind(plan, 'doubt'),
  ...allOfKind(plan, 'limit'),
];

/** True if the copy can't show what happens to a service, so that outages and lost data may be missing. */
export const isPartial = (plan: JudgedPlan): boolean =>
  plan.isUntried === true || doubtsAndLimits(plan).some(({ problem }) => causeOf(problem)?.hidesEffects);

/** Returns what a change does to data or connections without harm or doubt, as after a removal. */
export const listHarmless = (plan: JudgedPlan, kind: 'data' | 'connection'): Judgement[] =>
  listedIn(plan).filter(({ problem }) => problem.kind === kind && problem.level === 'note');

/** Takes the tasks of services out of a plan, because their failure doesn't count against the change. */
export function excuseServices<Facts extends Plan>(plan: Facts, names: ReadonlySet<string | undefined>): Facts {
  const counts = ({ service }: { readonly service: string }) => !names.has(service);
  return { ...plan, pending: plan.pending.filter(counts), rollouts: plan.rollouts.filter(counts) };
}

/** A silenced problem in the files and its effect count as one. */
export const countSilenced = (plans: readonly JudgedPlan[]): number =>
  plans.flatMap(({ judgements }) => judgements).filter(({ excuse }) => excuse === 'silenced').length;

export const assumptionsOf = (plans: readonly Plan[]) =>
  distinctAssumptions(plans.flatMap(({ assumptions = [] }) => assumptions));
