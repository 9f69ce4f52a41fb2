// Takes the problems that the base has too out of a plan.

import { fileLineText } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { identityOf } from '../../problems/problem';
import type { LeftData } from '../plan/data/left-data';
import type { Plan, PlanFlaw } from '../plan/plan';
import { problemsOfPlan } from '../problems/of-plan';
import { doubtLists } from '../run/change/result';
import type { Finding } from './findings';
import type { Matched } from './match';
import { matchItems } from './match';

export interface ComparedPlan {
  readonly plan: Plan;
  readonly olderCount: number;
  readonly repaired: readonly Problem[];
}

function keyOf(problem: Problem): string {
  // A connection's code says what a change does to it, and so differs between the sides.
  if (problem.isConnection) return identityOf({ ...problem, code: undefined });

  // One service can raise many doubts with one code, which only their texts tell apart.
  return identityOf(problem) + (problem.kind === 'doubt' ? problem.message : '');
}

/** `before` is the plan of the base alone. `after` is that of the change, with only the new findings of the rules. */
export function comparePlans(
  before: Plan | undefined,
  after: Plan,
  findings: Matched<Finding>,
  words: (message: Message) => string,
): ComparedPlan {
  const earlier = before ? listTriedProblems(before) : [];
  const later = listTriedProblems(after);
  const { added, gone } = matchItems(earlier, later, [keyOf, (problem) => problem.taskError ?? keyOf(problem)]);

  const older = later.filter((problem) => !added.includes(problem) || isIndependent(problem, after));
  const rest = {
    ...dropProblems(after, older),
    leftData: after.leftData?.map((data) =>
      wasUnusable(data, findings) ? { ...data, level: 'doubt' as const } : data,
    ),
    flaws: [...(after.flaws ?? []), ...(before ? listNewNotes(findings, words) : [])],
  };
  const plan =
    before && isStillRefused(before, after) && !findings.added.some(isError) ? markUntried(rest, words) : rest;

  // A finding of the rules stands for the refusal or the failure that it explains.
  const known = [...findings.kept.filter(isError), ...findings.gone.filter(({ level }) => level)];
  const lines = new Set(known.flatMap(({ places = [] }) => places.map(fileLineText)));
  const isExplained = ({ kind, places = [] }: Problem) =>
    kind === 'refusal' ? known.length > 0 : places.some((place) => lines.has(fileLineText(place)));
  const counted = [...known, ...earlier.filter((problem) => problem.kind !== 'doubt' && !isExplained(problem))];

  // What doesn't run shows no repair.
  const runs = ({ service }: Problem) =>
    after.refusal === undefined && !after.failures?.some((failure) => failure.service === service);
  const absent = new Set<Problem>([...findings.gone, ...gone.filter(runs)]);
  const repaired = counted.filter((problem) => absent.has(problem));
  return { plan, repaired, olderCount: counted.length - repaired.length };
}

/** True if the server refuses to start with the base's mount, so that it can't have stored anything through it. */
const wasUnusable = ({ service }: LeftData<string>, { gone }: Matched<Finding>): boolean =>
  gone.some((finding) => finding.code === 'moved-data' && isError(finding) && finding.services.includes(service));

/** A whole project has too many notes for a plan, but the few that an edit brings in deserve a look. */
function listNewNotes({ added }: Matched<Finding>, words: (message: Message) => string): PlanFlaw[] {
  return added.flatMap(({ source: { severity, code, message }, places: [place] = [] }) =>
    severity === 'note' && place ? { ...place, severity, code, message: words(message) } : [],
  );
}

/** Lists the problems that don't come from the rules. One fault has another code in an update, but the same error. */
function listTriedProblems(plan: Plan): (Problem & { readonly taskError?: string })[] {
  return problemsOfPlan({ ...plan, flaws: [] }).map((problem) => {
    const isFailure = plan.failures?.some((failure) => failure === problem.source);
    const task = isFailure ? plan.pending.find(({ service }) => service === problem.service) : undefined;
    return { ...problem, taskError: task && `${task.service} ${task.message}` };
  });
}

/** True if the trial itself shows that a problem doesn't come from the change. */
function isIndependent({ kind, code, services, source }: Problem, plan: Plan): boolean {
  const stays = (name: string) => plan.services?.some(({ service, change }) => service === name && change === 'none');
  const isAboutSettings = code === 'program-settings' || code === 'node-settings';
  const ran = plan.rollouts.some(({ service, before }) => services.includes(service) && before > 0);
  const wasDown = !ran && (plan.failures ?? []).some((failure) => failure === source);

  return kind === 'old-connection' || ((isAboutSettings || wasDown) && services.every(stays));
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

/**
 * An invented swarm's nodes are a guess. If the base could move a task too, that risk to its data is only a doubt. What
 * the nodes must offer is among the assumptions already.
 */
export function discountInventedNodes(plan: Plan): Plan {
  const isPlacedAnew = (name: string) =>
    plan.services?.some(
      ({ service, fields }) =>
        service === name && fields.some(({ path }) => ['placement', 'replicas', 'mode'].includes(String(path[1]))),
    );
  const weigh = (data: LeftData<string>): LeftData<string> =>
    data.isCertain || isPlacedAnew(data.service) ? data : { ...data, level: 'doubt' };

  const doubts = (plan.notChecked ?? []).filter(({ code }) => code !== 'node-settings');
  return { ...plan, ...doubtLists(doubts), leftData: plan.leftData?.map(weigh) };
}
