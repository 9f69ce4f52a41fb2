// Judges the plan of a change against the plan of its base. Only the new problems stay in it.

import { fileLineText } from '../../formats/file-line';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { doubtPlace, isDataProblem } from '../../rules/data/left-data';
import { movedData } from '../../rules/data/moved-data';
import { doubtOf, limitOf } from '../../rules/on-copy';
import { nodeSettings } from '../../rules/unchecked/node-settings';
import { programSettings } from '../../rules/unchecked/program-settings';
import { incompleteCopy } from '../../rules/unchecked/uncopied';
import { revertedChange } from '../../rules/updates/reverted-change';
import { updateDeadlock } from '../../rules/updates/update-deadlock';
import { updateStuck } from '../../rules/updates/update-stuck';
import { isFileProblem } from '../../stack/checks/diagnostic';
import type { LoadedStack } from '../../stack/compose/load';
import type { Side } from '../analysis/earlier';
import { compareSides } from '../analysis/earlier';
import { ratePlan } from '../analysis/rate';
import { findInventionBehind } from '../copy/blame/blame';
import { inventedNodes } from '../copy/blame/invention';
import { isBrokenConnection } from '../plan/connection-problem';
import type { JudgedPlan, Plan } from '../plan/plan';
import { excuseServices, failingServices, triedConnections } from '../plan/verdict';

export interface ComparedPlan {
  readonly plan: JudgedPlan;
  readonly olderCount: number;
  readonly repaired: readonly Problem[];
}

export const isError = ({ severity }: Problem): boolean => severity === 'error';

/** `before` is the base alone. `after` is the change, on a copy that runs the base. */
export function compareWithBasePlan(before: Side | undefined, written: LoadedStack, after: JudgedPlan): ComparedPlan {
  const { added, kept, gone } = compareSides(before, { written, problems: after.problems, plan: after });

  const isNew = (problem: Problem) =>
    isMereEffect(problem) || (added.includes(problem) && !isIndependent(problem, after));
  const problems = after.problems
    .filter(isNew)
    .map((problem) => (lacksSpareNode(problem, kept) ? doubtSpareNode(problem) : problem))
    .map(
      (problem): Problem =>
        wasUnusable(problem, gone) ? { ...problem, level: 'doubt', clause: 'data may stay behind' } : problem,
    );
  const isExcused = (problem: Problem) => problem.kind === 'task' && (!isNew(problem) || lacksSpareNode(problem, kept));
  const excused = new Set(after.problems.filter(isExcused).map(firstService));
  const fails = [...problems, ...(after.silenced ?? [])].some(({ kind }) => kind === 'task');
  const rest = {
    ...excuseServices(after, excused),
    problems,
    settledAt: fails ? undefined : (after.settledAt ?? 0),
  };

  const isUntried = before?.plan && isStillRefused(before.plan, after) && !added.filter(isFileProblem).some(isError);
  const refused = isUntried ? markUntried(rest) : keepRefusal(rest, after);
  return { plan: ratePlan(refused, before !== undefined), ...countEarlier(kept, gone, after) };
}

/**
 * True for an update that needs a spare node, as the base's updates did. The rule only warns of that if the nodes are
 * unknown, so the invented ones must not decide it.
 */
const lacksSpareNode = (problem: Problem, kept: readonly Problem[]): boolean =>
  problem.code === updateStuck.code &&
  kept.some(
    (old) =>
      old.code === updateDeadlock.code && old.severity === 'warning' && firstService(old) === firstService(problem),
  );

function doubtSpareNode({ services = [], stack, places }: Problem): Problem {
  const message = say(
    'With start-first, the update of {0} finishes only if another node has room for its new task. The invented swarm has none.',
    services.join(', '),
  );
  return { ...doubtOf(updateDeadlock, services, message), stack, places };
}

/** What a change does is worth a line even if the first deployment did it too. */
const isMereEffect = ({ kind, severity, code }: Problem): boolean =>
  kind === 'data' || (kind !== 'file' && severity === 'note' && code !== revertedChange.code);

function countEarlier(kept: readonly Problem[], gone: readonly Problem[], after: JudgedPlan) {
  const mistakes = [
    ...kept.filter(isFileProblem).filter(isError),
    ...gone.filter(isFileProblem).filter(({ severity }) => severity !== 'note'),
  ];

  // A mistake in the files stands for the refusal or the failure that it explains.
  const lines = new Set(mistakes.flatMap(({ places }) => places.map(fileLineText)));
  const isExplained = ({ kind, places = [] }: Problem) =>
    kind === 'refusal' ? mistakes.length > 0 : places.some((place) => lines.has(fileLineText(place)));
  const isCounted = (problem: Problem) =>
    !isFileProblem(problem) && problem.level !== undefined && problem.level !== 'doubt' && !isExplained(problem);
  const counted = [...mistakes, ...[...kept, ...gone].filter(isCounted)];

  // What doesn't run shows no repair.
  const failing = failingServices(after);
  const isShown = (problem: Problem) =>
    isFileProblem(problem) ||
    (after.refusal === undefined && !failing.has(firstService(problem)) && !isStillOpen(problem, after));
  const repaired = counted.filter((problem) => gone.includes(problem) && isShown(problem));
  return { repaired, olderCount: counted.length - repaired.length };
}

/** True for a broken connection that the files still declare, and that still isn't shown to work. */
function isStillOpen(problem: Problem, after: Plan): boolean {
  if (!isBrokenConnection(problem)) return false;

  const { kind, service, host } = problem.connection;
  return triedConnections(after).some(
    (now) => now.kind === kind && now.service === service && now.host === host && now.result !== 'works',
  );
}

/** True if the server refuses to start with the base's mount, so that it can't have stored anything through it. */
const wasUnusable = (problem: Problem, gone: readonly Problem[]): boolean =>
  problem.kind === 'data' &&
  problem.level !== undefined &&
  gone.some((old) => old.code === movedData.code && isError(old) && firstService(old) === firstService(problem));

/** True if the trial itself shows that a problem doesn't come from the change. */
function isIndependent({ kind, code, services = [], isOld }: Problem, plan: Plan): boolean {
  const stays = (name: string) => plan.services?.some(({ service, change }) => service === name && change === 'none');
  const isAboutSettings = code === programSettings.code || code === nodeSettings.code;
  const ran = plan.rollouts.some(({ service, before }) => services.includes(service) && before > 0);
  const wasDown = kind === 'task' && !ran;

  return isOld === true || ((isAboutSettings || wasDown) && services.every(stays));
}

/** Docker names only a file's first mistake. For these refusals, the rules say whether there is a new one. */
function isStillRefused(before: Plan, after: Plan): boolean {
  if (before.refusal === undefined || after.refusal === undefined) return false;
  return before.refusal === after.refusal || before.services === undefined;
}

/** All refusals of a stack have one identity, but this one is new. */
function keepRefusal(plan: JudgedPlan, { problems }: JudgedPlan): JudgedPlan {
  const isRefusal = ({ kind }: Problem) => kind === 'refusal';
  return { ...plan, problems: [...problems.filter(isRefusal), ...plan.problems.filter((one) => !isRefusal(one))] };
}

export function markUntried(plan: JudgedPlan): JudgedPlan {
  const { refusal: _, refusalNotes: __, missing: ___, withExamples: ____, ...rest } = plan;
  const message = say('Only the files of the stack {0} were checked.', plan.stack);
  const problems = plan.problems.filter(({ kind }) => kind !== 'refusal' && kind !== 'doubt');
  return { ...rest, isUntried: true, problems, limits: [limitOf(incompleteCopy, [], message)] };
}

/**
 * An invented swarm's nodes are a guess, so a risk to data that rests on them is only a doubt. The assumptions already
 * list what the nodes must offer.
 */
export function discountInventedNodes(plan: JudgedPlan): JudgedPlan {
  const isPlacedAnew = (name: string) =>
    plan.services?.some(
      ({ service, fields }) =>
        service === name && fields.some(({ path }) => ['placement', 'replicas', 'mode'].includes(String(path[1]))),
    );
  const weigh = (problem: Problem): Problem => {
    if (!isDataProblem(problem) || !problem.level) return problem;

    const { isCertain, move, services } = problem;
    const risk = { kind: 'data', isCertain, move, isPlacedAnew: isPlacedAnew(services[0]) ?? false } as const;
    return findInventionBehind(risk, [inventedNodes]) ? doubtPlace(problem) : problem;
  };

  return { ...plan, problems: plan.problems.filter(({ code }) => code !== nodeSettings.code).map(weigh) };
}
