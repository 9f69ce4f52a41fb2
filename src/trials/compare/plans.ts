// Takes the problems that the base has too out of a plan.
import { fileLineText } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { doubtLists } from '../change/result';
import type { LeftData } from '../data/left-data';
import type { Plan } from '../plan/plan';
import { problemsOfPlan } from '../problems/of-plan';
import type { Problem } from '../problems/problem';
import { identityOf } from '../problems/problem';
import type { Finding } from './findings';
import type { Matched } from './match';
import { matchItems } from './match';

export interface ComparedPlan {
  readonly plan: Plan;
  readonly olderCount: number;
  readonly repaired: readonly Problem[];
}

/** A connection's code says what a change does to it, and so differs between the sides. */
const keyOf = (problem: Problem): string =>
  identityOf(problem.isConnection ? { ...problem, code: undefined } : problem);

/** One service can raise many doubts with one code, which only their texts tell apart. */
const exactKeyOf = (problem: Problem): string => keyOf(problem) + (problem.kind === 'doubt' ? problem.message : '');

/** `before` is the plan of the base alone. `after` is that of the change, with only the new findings of the rules. */
export function comparePlans(
  before: Plan | undefined,
  after: Plan,
  findings: Matched<Finding>,
  words: (message: Message) => string,
): ComparedPlan {
  const isOfRules = ({ source }: Problem, { flaws = [] }: Plan) => flaws.some((flaw) => flaw === source);
  const earlier = before ? problemsOfPlan(before) : [];
  const later = problemsOfPlan(after).filter((problem) => !isOfRules(problem, after));
  const { added, gone } = matchItems(earlier, later, [exactKeyOf]);

  const older = later.filter((problem) => problem.kind === 'old-connection' || !added.includes(problem));
  const rest = dropProblems(after, older);
  const hasNewError = findings.added.some(({ level }) => level === 'failure');
  const plan = before && isStillRefused(before, after) && !hasNewError ? markUntried(rest, words) : rest;

  // A refused change shows nothing about what would run. An error that explains a refusal stands for it.
  const isAmong = (some: readonly Finding[], { places = [] }: Problem) =>
    some.some(({ level, places: [own] = [] }) => level && own && places.map(fileLineText).includes(fileLineText(own)));
  const isRepaired = (problem: Problem) =>
    before && isOfRules(problem, before)
      ? isAmong(
          findings.gone.filter(({ code }) => code === problem.code),
          problem,
        )
      : gone.includes(problem) && after.refusal === undefined && !isAmong(findings.kept.filter(isError), problem);
  const isExplained = [...findings.kept, ...findings.gone].some(isError);
  const counted = earlier.filter(({ kind }) => kind !== 'doubt' && !(kind === 'refusal' && isExplained));

  const repaired = counted.filter(isRepaired);
  return { plan, repaired, olderCount: counted.length - repaired.length };
}

export const isError = ({ level }: Finding): boolean => level === 'failure';

/** Docker names only a file's first mistake. For these refusals, the rules say whether there is a new one. */
function isStillRefused(before: Plan, after: Plan): boolean {
  if (before.refusal === undefined || after.refusal === undefined) return false;
  return before.refusal === after.refusal || before.services === undefined;
}

function dropProblems(plan: Plan, problems: readonly Problem[]): Plan {
  const sources = new Set(problems.map(({ source }) => source));
  const keep = <Item extends object>(items: readonly Item[] = []) => items.filter((item) => !sources.has(item));
  const failures = keep(plan.failures);
  const wasFailing = (service: string) => plan.failures?.some((one) => one.service === service && sources.has(one));
  const wasBroken = (change: { readonly service: string; readonly host: string }) =>
    problems.some(
      ({ isConnection, service, subject }) => isConnection && service === change.service && subject === change.host,
    );

  return {
    ...plan,
    ...doubtLists(keep(plan.notChecked)),
    failures,
    settledAt: failures.length === 0 ? (plan.settledAt ?? 0) : undefined,
    warnings: keep(plan.warnings),
    brokenConnections: keep(plan.brokenConnections),
    connectionChanges: keep(plan.connectionChanges).filter((change) => !wasBroken(change)),
    pending: plan.pending.filter(({ service }) => !wasFailing(service)),
    rollouts: plan.rollouts.filter(({ service }) => !wasFailing(service)),
  };
}

function markUntried(plan: Plan, words: (message: Message) => string): Plan {
  const { refusal: _, refusalNotes: __, missing: ___, withExamples: ____, ...rest } = plan;
  const message = words(
    say('Docker refuses the stack {0} before and after the change, so only its files were checked.', plan.stack),
  );
  return { ...rest, isUntried: true, ...doubtLists([{ kind: 'standing', code: 'uncopied', services: [], message }]) };
}

/** The number of an invented swarm's nodes is a guess. If the base could move a task too, the risk is no news. */
export function doubtUsualMoves(plan: Plan): Plan {
  const isPlacedAnew = (name: string) =>
    plan.services?.some(
      ({ service, fields }) =>
        service === name && fields.some(({ path }) => ['placement', 'replicas', 'mode'].includes(String(path[1]))),
    );
  const weigh = (data: LeftData<string>): LeftData<string> =>
    data.isCertain || isPlacedAnew(data.service) ? data : { ...data, level: 'doubt' };

  return { ...plan, leftData: plan.leftData?.map(weigh) };
}
