// Words the problems of plans, gives each cause one entry, and sorts them.

import { say } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import { breaks, levels } from '../../problems/level';
import { firstService } from '../../problems/problem';
import { causeOf, causesOfError } from '../../rules/codes';
import { isDataProblem } from '../../rules/data/left-data';
import { describeRemedy, withoutEnvelope } from '../../rules/engine-errors';
import { revertedChange } from '../../rules/updates/reverted-change';
import { causeKey, groupByCause } from '../connections/causes';
import { foldPortRanges } from '../connections/port-ranges';
import { connectionTitle } from '../connections/words';
import { acceptanceOf } from '../judge/acceptance';
import { explains } from '../judge/links';
import { isBrokenConnection } from '../plan/connection-problem';
import { lastingOutages } from '../plan/losses';
import { lineOfConnection, lineOfService } from '../plan/places';
import type { JudgedPlan, Plan } from '../plan/plan';
import { listedIn } from '../plan/verdict';
import { countPlaces, likenessOf, mergeRepeats } from './fold';
import type { Entry, ReportedProblem, Words } from './report';
import { entryOf } from './report';

export interface ProblemOptions {
  /** Chooses the judgements that get an entry. By default, these are all but the open questions. */
  readonly takes?: (judgement: Judgement) => boolean;
  readonly words: Words;
  /** The most connections or services that a problem lists. */
  readonly maxAffected: number;
}

interface Found {
  readonly plan: JudgedPlan;
  readonly judgement: Judgement;
}

/** Returns the problems, the worst first. Problems fold only if they have the same judgement. */
export function problemsOf(plans: readonly JudgedPlan[], options: ProblemOptions): ReportedProblem[] {
  const { takes = (one) => !isOpenQuestion(one) } = options;
  const found = plans.flatMap((plan) =>
    listedIn(plan)
      .filter((judgement) => needsAttention(judgement) && takes(judgement))
      .map((judgement) => ({ plan, judgement })),
  );
  const connections = found.filter(({ judgement }) => isBrokenConnection(judgement.problem));
  const others = found.filter((one) => !connections.includes(one));
  const sameCause = Map.groupBy([...connections, ...others], (one) => keyOf(findEffect(one, connections) ?? one));

  const entries = [...sameCause.values()].flatMap(([first, ...rest]) => (first ? joined(first, rest, options) : []));
  return worstFirst(entries);
}

/** False for the problems that a report lists among its warnings, notes or effects. */
export function needsAttention({ problem, level, outcome, excuse }: Judgement): boolean {
  if (outcome !== 'passes' || problem.kind === 'outage' || problem.code === revertedChange.code) return true;
  if (causeOf(problem)?.isInHeadline) return true;
  return excuse === 'unknown-age' ? problem.level === 'failure' : breaks(problem) || level === 'doubt';
}

/** True for a doubt of a trial that passes. A doubt about existing data is too serious for that list. */
export const isOpenQuestion = ({ problem, level, outcome }: Judgement): boolean =>
  level === 'doubt' &&
  outcome === 'passes' &&
  problem.kind !== 'data' &&
  problem.kind !== 'file' &&
  !causeOf(problem)?.isAboutExistingData &&
  !causeOf(problem)?.isInHeadline;

function keyOf({ judgement }: Found): unknown {
  const { problem, level, outcome } = judgement;
  return problem.kind === 'refusal' || problem.kind === 'outage'
    ? judgement
    : [problem.kind, level, outcome, problem.cause ?? likenessOf(judgement)].join();
}

/** Finds the connection of another stack that a problem in the files breaks, as a proxy's does. */
function findEffect({ judgement: fileProblem }: Found, connections: readonly Found[]): Found | undefined {
  if (fileProblem.problem.kind !== 'file') return undefined;

  return connections.find(({ judgement: { problem, level, outcome } }) => {
    return level === fileProblem.level && outcome === fileProblem.outcome && explains(fileProblem.problem, problem);
  });
}

/** The order within a level. */
const kinds = ['refusal', 'quorum', 'task', 'deletion', 'data', 'outage', 'effect', 'connection', 'file', 'doubt'];

function worstFirst(problems: readonly ReportedProblem[]): ReportedProblem[] {
  const weightOf = ({ level = 'note', outcome }: Entry) =>
    outcome === 'accepted' ? levels.length : levels.indexOf(level);
  return problems.toSorted(
    (a, b) => weightOf(a) - weightOf(b) || kinds.indexOf(a.kind ?? '') - kinds.indexOf(b.kind ?? ''),
  );
}

function describe({ plan, judgement }: Found, words: Words): ReportedProblem {
  const { problem, clause, age, level, excuse } = judgement;
  const entry = {
    ...entryOf(judgement, words),
    kind: problem.kind,
    clause,
    isOld: age === 'old' || excuse === 'unknown-age',
    isCertain: isDataProblem(problem) && problem.isCertain && level !== 'doubt',
  };
  if (problem.kind === 'refusal') return { ...entry, ...describeRefusal(judgement, plan, words) };
  if (isDataProblem(problem) && !excuse)
    return { ...entry, summary: words(say('Data stays behind: {0}', [problem.summary])) };

  // A failing service's outage has the same cause, and so is no problem of its own.
  const outage = problem.kind === 'task' && lastingOutages(plan).get(firstService(problem) ?? '');
  return outage ? { ...entry, message: `${entry.message} ${words(outage)}` } : entry;
}

function describeRefusal({ fileProblems = [] }: Judgement, plan: JudgedPlan, words: Words) {
  const { stack, refusal = '', refusalNotes = [], judgements } = plan;
  const lines = withoutEnvelope(refusal)
    .split('\n')
    .filter((line) => line.trim() !== '');
  const errors = mergeRepeats(judgements.filter(({ problem }) => fileProblems.includes(problem)));

  // A problem in the files says the same as the engine's error, but with a line and in plain words.
  const causes = withoutEnvelope(refusal) === refusal ? [] : causesOfError(refusal);
  const inFiles = causes.find((cause) => errors.some(({ problem }) => causeOf(problem) === cause));
  const cause = inFiles ?? causes[0];

  return {
    message: words(stack ? say('Docker would refuse the stack {0}.', stack) : say('Docker would refuse the change.')),
    summary: words(say('Docker would refuse the change: {0}', lines.join(' '))),
    evidence: [...(inFiles ? [] : lines), ...refusalNotes],
    ...(cause && { fix: describeRemedy(cause, words) }),
    affects: errors.map((error) => ({ ...entryOf(error, words), affects: [], level: undefined })),
  };
}

/** A plan lists only one of a service's connections for each cause. */
const connectionsBehind = (cause: string | undefined, service: string | undefined, { compared }: Plan) =>
  (compared?.connections ?? []).filter(
    (connection) => connection.result === 'fails' && connection.service === service && causeKey(connection) === cause,
  );

function joined(first: Found, rest: readonly Found[], options: ProblemOptions): ReportedProblem {
  const { words, maxAffected } = options;
  const all = [first, ...rest];
  const own = describe(first, words);
  const repeats = rest
    .map((one) => describe(one, words))
    .map(({ message, places, service }) => ({ message, places, service }));
  const isSameText = repeats.every(({ message }) => message === own.message);
  const whole = {
    ...own,
    affects: [...(own.affects ?? []), ...(isSameText ? countPlaces(repeats, words, maxAffected) : repeats)],
  };

  const entry = own.kind === 'connection' ? { ...whole, ...sharedCause(first.plan, own, all, words) } : whole;
  const judgements = all.map(({ judgement }) => judgement);
  return {
    ...entry,
    ...(own.kind !== 'refusal' && listWaysToAccept(judgements)),
    services: [...new Set(judgements.flatMap(({ services = [] }) => services))],
    affects: firstEntries(entry.affects, options),
  };
}

/** Takes judgements with one outcome. Those that pass need no acceptance. */
export function listWaysToAccept(judgements: readonly Judgement[]): Pick<ReportedProblem, 'acceptance' | 'comments'> {
  if (judgements[0]?.outcome === 'passes') return {};

  const comments = judgements.flatMap(({ acceptingComment }) => acceptingComment ?? []);
  const isComplete = comments.length === judgements.length;
  return { acceptance: acceptanceOf(judgements), comments: isComplete ? [...new Set(comments)] : [] };
}

/** Words a cause for all the connections that it breaks, and points to the service that has to change. */
function sharedCause(firstPlan: Plan, first: ReportedProblem, all: readonly Found[], words: Words) {
  const members = new Map(
    all.flatMap(({ judgement: { problem }, plan }) =>
      connectionsBehind(problem.cause, firstService(problem), plan).map((one) => [one, plan] as const),
    ),
  );
  const [group] = groupByCause([...members.keys()]);
  if (!group) return {};

  const culprit = group.fault?.service;
  const culpritLine = lineOfService(firstPlan, culprit);
  const places = culpritLine ? [culpritLine] : [];
  const isElsewhere = culprit !== first.service && group.fault?.kind !== 'networks';
  if (members.size === 1) return isElsewhere ? { places: [...(first.places ?? []), ...places] } : {};

  const placed = [...members].map(([connection, plan]) => ({
    ...connection,
    line: lineOfConnection(plan, connection),
  }));
  const affects = foldPortRanges(placed).map(({ line, ...connection }): Entry => {
    const { service, question } = connection;
    return { message: words(connectionTitle(connection)), places: line ? [line] : [], service, question };
  });
  const message = say('{0} connections fail: {1}', members.size, [group.cause]);
  return {
    message: words(first.isOld ? say('Already failing: {0}', [message]) : message),
    fix: group.fix && words(group.fix),
    places,
    affects: [...affects, ...(first.affects ?? [])],
    question: undefined,
  };
}

function firstEntries(entries: readonly Entry[], { maxAffected, words }: ProblemOptions): readonly Entry[] {
  if (entries.length <= maxAffected + 1) return entries;
  return [...entries.slice(0, maxAffected), ...countPlaces(entries.slice(maxAffected), words, maxAffected)];
}
