// The one answer to "would it work?", for the first line, the page and the dialog.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import { breaks, byLevel } from '../../problems/level';
import { causeOf } from '../../rules/codes';
import { serviceOrder } from '../../rules/ports/service-order';
import { defaultedValue } from '../../rules/variables/defaulted-value';
import { emptiedValue } from '../../rules/variables/emptied-value';
import { isBrokenConnection } from '../plan/connection-problem';
import type { JudgedPlan } from '../plan/plan';
import {
  doubtsAndLimits,
  hasChanges,
  hasFailure,
  isPartial,
  listedIn,
  planFails,
  triedConnections,
} from '../plan/verdict';
import { seconds } from './changes';
import type { ReportedProblem, Verdict } from './report';
import { describeUnlistedRoutes, listUnlistedRoutes } from './routes';

export interface PlanVerdict extends Verdict {
  /** The worst that happens, as a sentence for the editor. */
  readonly sentence: Message;
  /** True if the change does no harm, and the copy has shown all of it. Enter may then send it. */
  readonly isSafe: boolean;
}

/** `problems` are the plan's own, the worst first. The headline says "would work" only if nothing harms. */
export function verdictOf(plan: JudgedPlan, problems: readonly ReportedProblem[]): PlanVerdict {
  const isSafe = !isPartial(plan) && !hasFailure(plan) && problems.every(({ isOld }) => isOld);
  const untried =
    plan.isUntried && addStopping('the deployment isn’t checked, because Docker refuses an example value', problems);
  const headline = describeFailure([plan], problems) ?? (untried || successHeadline(plan));

  const isClear = isSafe && problems.length + listUnlistedRoutes([plan]).length === 0;
  return { headline, sentence: describeWorst(plan, problems), isSafe, isClear };
}

/** Adds the worst problem that stops the deployment to a headline. */
export function addStopping(headline: string, problems: readonly ReportedProblem[], conjunction = 'and'): string {
  const clause = problems.find(stops)?.clause;
  return clause ? `${headline}, ${conjunction} ${clause}` : headline;
}

/** True if the refusal depends on the random order in which Docker deploys services. */
const isRefusedByChance = (plan: JudgedPlan): boolean =>
  doubtsAndLimits(plan).some(({ code }) => code === serviceOrder.code);

/** Words the failures of plans, if they have any. The headline says "would fail" only if that gives the exit status 1. */
export function describeFailure(
  plans: readonly JudgedPlan[],
  problems: readonly ReportedProblem[],
): string | undefined {
  if (plans.some(isRefusedByChance)) return 'the deployment would be refused or not, by chance';
  if (plans.some(({ refusal }) => refusal !== undefined)) return 'the deployment would be refused';
  if (plans.some(planFails)) return 'the deployment would fail';

  return plans.some(hasFailure)
    ? addStopping('you have accepted or silenced each failure', problems, 'but')
    : undefined;
}

function successHeadline(plan: JudgedPlan): string {
  const routes = describeUnlistedRoutes(listUnlistedRoutes([plan]));
  const drawbacks = [...listDrawbacks(plan), ...(routes ? [routes] : [])];
  const works = drawbacks.length > 0 ? 'the tasks would start' : 'the deployment would work';
  const hasOpenConnection = triedConnections(plan).some(
    ({ result, isPartial }) => result === 'not checked' || isPartial,
  );

  const clauses = [hasChanges(plan) ? works : 'the deployment would change nothing'];
  if (doubtsAndLimits(plan).length > 0 || plan.assumptions?.length || hasOpenConnection)
    clauses.push('as far as it was checked');
  if (drawbacks.length > 0) clauses.push(`but ${drawbacks.join(' and ')}`);
  return clauses.join(', ');
}

export function listDrawbacks(plan: JudgedPlan): string[] {
  const drawbacks = listedIn(plan).filter(
    (one) => stops(one) || breaks(one.age === 'old' ? one.problem : one) || causeOf(one)?.isInHeadline,
  );

  const alike = Map.groupBy(drawbacks.sort(byLevel), ({ clause = 'the plan has a warning' }) => clause);
  return [...alike].map(([clause, same]) => countConnections(same) ?? clause);
}

/** Returns the clause for several connections that fail already, or that would fail. */
function countConnections([first, ...others]: readonly Judgement[]): string | undefined {
  if (!first || others.length === 0 || first.problem.kind !== 'connection') return undefined;

  const count = others.length + 1;
  if (first.excuse === 'in-swarm') return `${count} connections fail already`;
  return isBrokenConnection(first.problem) ? `${count} connections would fail` : undefined;
}

function describeWorst(plan: JudgedPlan, problems: readonly ReportedProblem[]): Message {
  const [worst] = problems;
  if (plan.isUntried)
    return say(
      'The deployment is not checked: a value is missing, and Docker refuses the example value that Swarmscope used in its place.',
    );
  if (isRefusedByChance(plan))
    return say('The engine may refuse the deployment, depending on the order in which Docker updates the services.');
  if (plan.refusal !== undefined)
    return plan.stack ? say('The engine would refuse the deployment.') : say('The engine would refuse the change.');
  if (hasFailure(plan) && worst?.kind !== 'quorum')
    return plan.stack ? say('The deployment would fail.') : say('The change would fail.');
  if (worst?.outcome === 'accepted')
    return say('The tasks would start, and you have accepted the harm of this change.');
  if (worst) return describeProblem(worst, problems);

  if (isPartial(plan)) return say('The simulated copy of the swarm can’t show all effects of this change.');
  if (plan.stack && !hasChanges(plan)) return say('Nothing would change.');
  return plan.rollouts.length === 0 ? say('No task would be replaced.') : describeReadiness(plan);
}

/** The time is unknown if a service fails whose failure the judge has excused. */
export const describeReadiness = ({ settledAt }: JudgedPlan): Message =>
  settledAt === undefined
    ? say('The tasks would start.')
    : say('All services would be ready after {0}.', seconds(settledAt));

function describeProblem(
  { kind, code, level, isCertain, isOld, message }: ReportedProblem,
  all: readonly ReportedProblem[],
): Message {
  if (isOld)
    return kind === 'connection'
      ? say('The tasks would run, but not all connections work.')
      : say('The tasks would run, but the files have errors.');
  if (kind === 'data')
    return isCertain
      ? say('The tasks would start, but their existing data stays behind in the old storage.')
      : say('The tasks would start, but their existing data may stay behind in the old storage.');

  const services = all.flatMap((other) => (other.kind === kind && !other.isOld && other.services) || []);
  if (kind === 'outage') return say('{0} would stay down.', shortList(services));
  if (kind === 'connection' && level === 'harm')
    return services.length === 1
      ? say('The tasks would start, but a connection would fail.')
      : say('The tasks would start, but {0} connections would fail.', services.length);

  if (code === emptiedValue.code)
    return say('Unset variables would replace values of the running services with empty strings.');
  return code === defaultedValue.code
    ? say('Some variables aren’t set, so their defaults would overwrite values that the running services use now.')
    : say('{0}', message);
}
