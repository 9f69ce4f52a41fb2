// Words the problems of plans, gives each cause one entry, and ranks them.

import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { shortList } from '../../observation/finding';
import type { Gate } from '../../problems/gate';
import { acceptanceOf, clauseOf, isAccepted, isBlocking } from '../../problems/gate';
import type { Problem } from '../../problems/problem';
import { firstService, worstLevelFirst } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { isDataProblem } from '../../rules/data/left-data';
import { revertedChange } from '../../rules/updates/reverted-change';
import { defaultedValue } from '../../rules/variables/defaulted-value';
import { emptiedValue } from '../../rules/variables/emptied-value';
import { causeKey, groupByCause } from '../connections/causes';
import { foldPortRanges } from '../connections/port-ranges';
import { connectionTitle } from '../connections/words';
import { isBrokenConnection } from '../plan/connection-problem';
import { lineOfConnection, lineOfService } from '../plan/places';
import type { JudgedPlan, Plan } from '../plan/plan';
import { failingServices, fileProblemsOf, losesQuorum } from '../plan/verdict';
import { lastingOutages, quorumTexts } from './effects';
import type { Entry, Rank, ReportedProblem, Words } from './report';
import { entryOf, ranks } from './report';

export interface ProblemOptions {
  readonly gate: Gate;
  readonly words: Words;
  /** The most connections or services that a problem lists. */
  readonly maxAffected: number;
}

/** A problem of a plan, with the words that only the rest of that plan can give it. */
interface Found {
  readonly plan: JudgedPlan;
  readonly problem: Problem;
  readonly entry: Omit<ReportedProblem, 'mood'>;
}

const mildRanks: readonly Rank[] = ['revert', 'doubt', 'error', 'old-connection'];

/** Returns the problems, the worst first. A doubt is a problem only if the gate stops it or accepts it. */
export function problemsOf(plans: readonly JudgedPlan[], options: ProblemOptions): ReportedProblem[] {
  const { gate, words } = options;
  const found = plans.flatMap((plan) => findIn(plan, options));
  const sameCause = groupBy(found, (one) => {
    const cause = sharedCauseOf(one.problem);
    return cause ? `${one.entry.rank} ${isAccepted(one.problem, gate)} ${cause}` : one;
  });

  const joinedProblems = [...sameCause.values()].flatMap(([first, ...rest]) =>
    first ? joined(first, rest, options) : [],
  );
  return worstFirst([...joinedProblems, ...plans.flatMap((plan) => [...lossesOf(plan, words)])]);
}

export function worstFirst(problems: readonly ReportedProblem[]): ReportedProblem[] {
  const positionOf = ({ rank, gate }: ReportedProblem) => ranks.indexOf(rank) + (gate?.isAccepted ? ranks.length : 0);
  return problems.toSorted((a, b) => positionOf(a) - positionOf(b));
}

/** Services that fail with the same evidence have one cause. */
const sharedCauseOf = ({ kind, code, cause, evidence = [], fix }: Problem): string | undefined =>
  kind === 'task' && evidence.length > 0 ? JSON.stringify([code, evidence, fix]) : cause;

/** Returns a problem's rank, or undefined if a report lists it among its warnings, notes or effects. */
export function rankOf(problem: Problem, gate: Gate): Rank | undefined {
  const { kind, code, level, severity, isMerged } = problem;
  if (isMerged) return undefined;
  if (isBrokenConnection(problem) && !level) return 'old-connection';
  if (code === revertedChange.code) return 'revert';
  if (!level && severity === 'error') return 'error';
  if (!level) return isBlocking(problem, { ...gate, accept: [] }) ? 'doubt' : undefined;

  if (kind === 'refusal' || kind === 'data') return kind;
  if (kind === 'task' || level === 'failure') return 'failure';
  if (kind === 'file') return 'harm';
  if (isBrokenConnection(problem)) return 'connection';
  return code === emptiedValue.code || code === defaultedValue.code ? 'value' : level;
}

function findIn(plan: JudgedPlan, { gate, words }: ProblemOptions): Found[] {
  const outages = lastingOutages(plan);
  const refusing = refusingErrors(plan);

  return worstLevelFirst(plan.problems).flatMap((problem) => {
    const rank = rankOf(problem, gate);
    if (!rank || isOpenQuestion(problem, gate) || refusing.includes(problem)) return [];

    // A failing service's outage has the same cause, and so is no problem of its own.
    const { kind, level, services = [], message } = problem;
    const outage = kind === 'task' && outages.get(firstService(problem) ?? '');
    const entry = {
      ...entryOf(problem, words),
      rank,
      level,
      services,
      clause: level || rank === 'doubt' ? clauseOf(problem) : undefined,
      ...(outage && { message: `${words(message)} ${words(outage)}` }),
      ...(kind === 'refusal' && refusalFacts(plan, words)),
      ...(isDataProblem(problem) && { summary: words(say('Data stays behind: {0}', [problem.summary])) }),
    };
    return { plan, problem, entry };
  });
}

/** Yields the losses that a user may have asked for, and that no gate stops. */
function* lossesOf(plan: JudgedPlan, words: Words): Generator<ReportedProblem> {
  if (losesQuorum(plan)) {
    const [counts = '', message = '', ...notes] = quorumTexts(plan).map(words);
    yield { rank: 'quorum', mood: 'bad', services: [], message, evidence: [counts, ...notes] };
  }

  const failing = failingServices(plan);
  for (const [service, text] of lastingOutages(plan)) {
    const line = lineOfService(plan, service);
    if (!failing.has(service))
      yield { rank: 'outage', mood: 'bad', message: words(text), services: [service], places: line ? [line] : [] };
  }
}

/** True for a doubt that the gate neither stops nor accepts. A doubt about existing data is too serious for that list. */
export const isOpenQuestion = (problem: Problem, gate: Gate): boolean =>
  problem.level === 'doubt' &&
  !problem.isMerged &&
  problem.kind !== 'data' &&
  !causeOf(problem)?.isAboutExistingData &&
  !isBlocking(problem, gate) &&
  !isAccepted(problem, gate);

/** Returns the errors of `check` that explain a refusal: those in the files themselves, or the only one. */
function refusingErrors(plan: JudgedPlan): Problem[] {
  const errors = plan.refusal === undefined ? [] : fileProblemsOf(plan, 'error');
  return errors.filter((error) => errors.length === 1 || causeOf(error)?.isAboutFile);
}

function refusalFacts(plan: JudgedPlan, words: Words) {
  const { stack, refusal = '', refusalNotes = [] } = plan;
  const lines = refusal.split('\n').filter((line) => line.trim() !== '');
  const errors = refusingErrors(plan).map((error) => entryOf(error, words));
  const start = plan.places?.stack;

  return {
    message: words(stack ? say('Docker would refuse the stack {0}.', stack) : say('Docker would refuse the change.')),
    summary: words(say('Docker would refuse the change: {0}', lines.join(' '))),
    evidence: [...lines, ...refusalNotes],
    affects: errors,
    places: errors[0]?.places ?? (start ? [start] : []),
  };
}

/** A plan lists only one of a service's connections for each cause. */
const connectionsBehind = (cause: string | undefined, service: string | undefined, { compared }: Plan) =>
  (compared?.connections ?? []).filter(
    (connection) => connection.result === 'fails' && connection.service === service && causeKey(connection) === cause,
  );

function joined(first: Found, rest: readonly Found[], options: ProblemOptions): ReportedProblem {
  const { problem, entry: own } = first;
  const all = [first, ...rest];
  const services = [...new Set(all.flatMap(({ entry }) => entry.services))];
  const others = rest.map(({ entry: { message, places, service } }) => ({ message, places, service }));

  const whole = { ...own, services, affects: [...(own.affects ?? []), ...others] };
  const entry = isBrokenConnection(problem) ? { ...whole, ...sharedCause(first, all, options.words) } : whole;
  const isStopped = isBlocking(problem, options.gate);
  const isPassed =
    !isStopped && (problem.level !== undefined || own.rank === 'doubt') && isAccepted(problem, options.gate);
  const isMild = mildRanks.includes(own.rank) || problem.level === 'doubt';
  const isDecided = (isStopped || isPassed) && own.rank !== 'refusal';

  return {
    ...entry,
    message: own.rank === 'old-connection' ? options.words(say('Already failing: {0}', entry.message)) : entry.message,
    affects: firstEntries(entry.affects ?? [], options),
    mood: isPassed || (isMild && !isStopped) ? 'warn' : 'bad',
    gate: isDecided ? { isAccepted: isPassed, acceptance: acceptanceOf(all.map((one) => one.problem)) } : undefined,
  };
}

/** Words a cause for all the connections that it breaks, and points to the service that has to change. */
function sharedCause({ plan: firstPlan, entry: first }: Found, all: readonly Found[], words: Words): Partial<Entry> {
  const members = new Map(
    all.flatMap(({ problem, plan }) =>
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
  return {
    message: words(say('{0} connections fail: {1}', members.size, [group.cause])),
    fix: group.fix && words(group.fix),
    places,
    affects,
    question: undefined,
  };
}

function firstEntries(entries: readonly Entry[], { maxAffected, words }: ProblemOptions): readonly Entry[] {
  if (entries.length <= maxAffected + 1) return entries;

  const rest = entries.slice(maxAffected);
  const services = rest.flatMap(({ service }) => service ?? []);
  const more =
    services.length > 0
      ? say('… and {0} more for these services: {1}', rest.length, shortList(services))
      : say('… and {0} more', rest.length);
  return [...entries.slice(0, maxAffected), { message: words(more) }];
}
