// Puts judged problems into the form that reports and pages draw. It changes words and lines, and never an outcome.

import type { FileLine } from '../../formats/file-line';
import { fileLineText } from '../../formats/file-line';
import { say } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import { firstService, isNoteOfFiles } from '../../problems/problem';
import { clauseOfCause } from '../../rules/cause';
import { causeOf } from '../../rules/codes';
import { doubtPlace, isDataProblem } from '../../rules/data/left-data';
import { unknownName } from '../../rules/names/unknown-name';
import { doubtOf } from '../../rules/on-copy';
import { updateDeadlock } from '../../rules/updates/update-deadlock';
import type { FileProblem } from '../../stack/checks/file-problem';
import { isFileProblem } from '../../stack/checks/file-problem';
import { isBrokenConnection, isConnectionProblem } from '../plan/connection-problem';
import { lineOfConnection, lineOfService, lineOfSetting } from '../plan/places';
import type { JudgedPlan, Plan } from '../plan/plan';
import { excuseServices, failingServices, hasFailure } from '../plan/verdict';
import { describeFix, isStartError } from './links';

/** Returns the problems in the files that `check` prints and the editor underlines. An unsure file has no errors. */
export function presentFileProblems(judgements: readonly Judgement[]): FileProblem[] {
  return judgements.flatMap(({ problem, excuse, isListed }) => {
    if (!isListed || !isFileProblem(problem)) return [];
    return excuse === 'unsure' ? { ...problem, severity: 'warning' } : problem;
  });
}

/** Returns the plan of a stack, if it was tried. */
export const planOf = (stack: { readonly plan?: Plan; readonly judgements: readonly Judgement[] }) =>
  stack.plan && presentPlan(stack.plan, stack.judgements);

/** A refusal or a failure that doesn't count against the change leaves the plan's facts too. */
export function presentPlan(facts: Plan, judgements: readonly Judgement[]): JudgedPlan {
  const shown = judgements.filter(({ problem, isListed }) => isListed || !isNoteOfFiles(problem));
  const ofTrial = shown.map((one) => ({ ...one, problem: presentEffect(one, facts) }));
  const plan = dropExcusedFacts({ ...facts, judgements: ofTrial }, judgements);

  const works = !plan.isUntried && !hasFailure(plan);
  const present = (fileProblem: Problem) =>
    isFileProblem(fileProblem) ? presentFileProblem(fileProblem, plan, works) : fileProblem;
  return {
    ...plan,
    judgements: ofTrial.map((one) => ({
      ...one,
      problem: present(one.problem),
      fileProblems: one.fileProblems?.map(present),
    })),
  };
}

function dropExcusedFacts(plan: JudgedPlan, judgements: readonly Judgement[]): JudgedPlan {
  if (judgements.some(({ problem, isListed }) => problem.kind === 'refusal' && !isListed)) {
    const { refusal: _, refusalNotes: __, missing: ___, withExamples: ____, ...rest } = plan;
    return { ...rest, isUntried: true };
  }

  const failing = failingServices(plan);
  const failed = judgements.flatMap(({ problem }) => (problem.kind === 'task' ? [firstService(problem)] : []));
  const excused = new Set(failed.filter((service) => !failing.has(service)));
  if (failed.length === 0) return plan;

  return { ...excuseServices(plan, excused), settledAt: failing.size > 0 ? undefined : (plan.settledAt ?? 0) };
}

/** Returns the lines of a problem that a copy shows. The line of its cause in the files is the most precise one. */
export function findPlaces({ problem, fileProblems = [] }: Judgement, plan: Plan): readonly FileLine[] | undefined {
  const known = fileProblems[0]?.places ?? problem.places;
  if (known) return known;
  if (problem.kind === 'refusal') return plan.places?.stack && [plan.places.stack];

  const declared = isConnectionProblem(problem)
    ? lineOfConnection(plan, problem.connection)
    : lineOfSetting(plan, problem);
  const line = declared ?? (isBrokenConnection(problem) ? undefined : lineOfService(plan, firstService(problem)));
  return line && [line];
}

function presentEffect(judgement: Judgement, plan: Plan): Problem {
  const { problem, fileProblems = [] } = judgement;
  if (problem.kind === 'file' || problem.kind === 'limit') return problem;

  const places = findPlaces(judgement, plan);
  return { ...(retell(judgement) ?? explainWith(problem, fileProblems.filter(isFileProblem))), places };
}

/** Words a doubt without the invented nodes that its problem names. */
function retell({ problem, excuse }: Judgement): Problem | undefined {
  if (excuse === 'invented-nodes' && isDataProblem(problem)) return doubtPlace(problem);
  if (excuse === 'unusable-mount') return { ...problem, clause: 'data may stay behind' };
  if (excuse !== 'spare-node') return undefined;

  const { services = [], stack } = problem;
  const message = say(
    'With start-first, the update of {0} finishes only if another node has room for its new task. The invented swarm has none.',
    services.join(', '),
  );
  return { ...doubtOf(updateDeadlock, services, message), stack };
}

function explainWith(problem: Problem, fileProblems: readonly FileProblem[]): Problem {
  const [first] = fileProblems;
  if (!first || problem.kind === 'data' || problem.kind === 'refusal') return problem;

  const isOnlyCause = fileProblems.every(({ code }) => code === first.code);
  const otherCodes = [...new Set([...(problem.otherCodes ?? []), ...(isOnlyCause ? [first.code] : [])])];
  if (isBrokenConnection(problem)) return { ...problem, otherCodes, fix: describeFix(first) ?? problem.fix };

  const [title] = fileProblems.flatMap(({ fixes }) => fixes[0]?.title ?? []);
  const quotes = fileProblems.map(({ places, message }) => say('{0}  {1}', fileLineText(places[0]), [message]));
  const evidence = problem.kind === 'task' ? [...(problem.evidence ?? []), ...quotes] : problem.evidence;
  return { ...problem, otherCodes, evidence, fix: problem.fix ?? title };
}

/** A plan may be shown to people who can't read the files, so their problems have no edits. */
function presentFileProblem(fileProblem: FileProblem, plan: Plan, works: boolean): FileProblem {
  const cause = causeOf(fileProblem);
  const clause =
    cause && fileProblem.severity !== 'error' ? clauseOfCause(cause) : 'the change brings in an error of check';
  return {
    ...fileProblem,
    ...soften(fileProblem, plan, works),
    clause,
    fix: fileProblem.fixes[0]?.title,
    fixes: [],
    related: [],
  };
}

/** Words an uncertain error, and one that the trial disproves, as a warning with an explanation. */
function soften(fileProblem: FileProblem, plan: Plan, works: boolean): Partial<Pick<Problem, 'severity' | 'message'>> {
  const { code, severity, message } = fileProblem;
  if (code === unknownName.code && severity !== 'note') {
    const doubted = say(
      '{0} This may be no problem, because a standalone container or a DNS server may provide this host name.',
      [message],
    );
    return { severity: 'warning', message: doubted };
  }
  if (!isStartError(fileProblem)) return {};
  if (plan.isUntried) return { severity: 'warning' };
  if (!works) return {};

  const later = say('This problem doesn’t affect this deployment, but it can affect a later one: {0}', [message]);
  return { severity: 'warning', message: later };
}
