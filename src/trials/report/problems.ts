// Words the problems of plans, gives each cause one entry, and ranks them.

import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import { stops, worstLevelFirst } from '../../problems/judgement';
import { clauseOf, firstService } from '../../problems/problem';
import { groupProblems } from '../../rules/check/grouping';
import { causeOf } from '../../rules/codes';
import { isDataProblem } from '../../rules/data/left-data';
import { revertedChange } from '../../rules/updates/reverted-change';
import { defaultedValue } from '../../rules/variables/defaulted-value';
import { emptiedValue } from '../../rules/variables/emptied-value';
import { isFileProblem } from '../../stack/checks/file-problem';
import { causeKey, groupByCause } from '../connections/causes';
import { foldPortRanges } from '../connections/port-ranges';
import { connectionTitle } from '../connections/words';
import { acceptanceOf } from '../judge/acceptance';
import { explains } from '../judge/links';
import { isBrokenConnection } from '../plan/connection-problem';
import { lineOfConnection, lineOfService } from '../plan/places';
import type { JudgedPlan, Plan } from '../plan/plan';
import { failingServices, listedIn, losesQuorum } from '../plan/verdict';
import { lastingOutages, quorumTexts } from './effects';
import { countPlaces, likenessOf } from './fold';
import type { Entry, GateMark, Rank, ReportedProblem, Words } from './report';
import { entriesOf, entryOf, ranks } from './report';

export interface ProblemOptions {
  /** Chooses the judgements that get an entry. By default, these are all but the open questions. */
  readonly takes?: (judgement: Judgement) => boolean;
  readonly words: Words;
  /** The most connections or services that a problem lists. */
  readonly maxAffected: number;
}

/** A problem of a plan, with the words that only the rest of that plan can give it. */
interface Found {
  readonly plan: JudgedPlan;
  readonly judgement: Judgement;
  readonly entry: Omit<ReportedProblem, 'mood'>;
}

const mildRanks: readonly Rank[] = ['revert', 'doubt', 'error', 'old-connection'];

/** Returns the problems, the worst first. Problems fold only if they have the same judgement. */
export function problemsOf(plans: readonly JudgedPlan[], options: ProblemOptions): ReportedProblem[] {
  const { words } = options;
  const found = plans.flatMap((plan) => findIn(plan, options));
  const connections = found.filter(({ judgement }) => isBrokenConnection(judgement.problem));
  const others = found.filter((one) => !connections.includes(one));
  const sameCause = groupBy([...connections, ...others], (one) => keyOf(findEffect(one, connections) ?? one));

  const joinedProblems = [...sameCause.values()].flatMap(([first, ...rest]) =>
    first ? joined(first, rest, options) : [],
  );
  return worstFirst([...joinedProblems, ...plans.flatMap((plan) => [...lossesOf(plan, words)])]);
}

function keyOf(found: Found): unknown {
  const { problem, level, outcome } = found.judgement;
  if (problem.kind === 'refusal') return found;
  return [found.entry.rank, level, outcome, problem.cause ?? likenessOf(problem)].join();
}

/** Finds the connection of another stack that a problem in the files breaks, as a proxy's does. */
function findEffect({ judgement: fileProblem }: Found, connections: readonly Found[]): Found | undefined {
  if (fileProblem.problem.kind !== 'file') return undefined;

  return connections.find(({ judgement: { problem, level, outcome } }) => {
    return level === fileProblem.level && outcome === fileProblem.outcome && explains(fileProblem.problem, problem);
  });
}

export function worstFirst(problems: readonly ReportedProblem[]): ReportedProblem[] {
  const positionOf = ({ rank, gate }: ReportedProblem) => ranks.indexOf(rank) + (gate?.isAccepted ? ranks.length : 0);
  return problems.toSorted((a, b) => positionOf(a) - positionOf(b));
}

/** Returns a problem's rank, or undefined if a report lists it among its warnings, notes or effects. */
export function rankOf({ problem, level, outcome, excuse }: Judgement): Rank | undefined {
  const { kind, code, severity } = problem;
  if (isBrokenConnection(problem) && !level) return 'old-connection';
  if (code === revertedChange.code) return 'revert';
  if (!level || (excuse === 'unknown-age' && outcome === 'passes')) {
    if (severity === 'error') return 'error';
    return outcome === 'passes' ? undefined : 'doubt';
  }

  if (kind === 'refusal' || kind === 'data') return kind;
  if (kind === 'task' || level === 'failure') return 'failure';
  if (kind === 'file') return 'harm';
  if (isBrokenConnection(problem)) return 'connection';
  return code === emptiedValue.code || code === defaultedValue.code ? 'value' : level;
}

function findIn(plan: JudgedPlan, { takes = (one) => !isOpenQuestion(one), words }: ProblemOptions): Found[] {
  const outages = lastingOutages(plan);

  return worstLevelFirst(listedIn(plan).filter(takes)).flatMap((judgement) => {
    const rank = rankOf(judgement);
    if (!rank) return [];

    // A failing service's outage has the same cause, and so is no problem of its own.
    const { problem, level } = judgement;
    const { kind, services = [], message } = problem;
    const outage = kind === 'task' && outages.get(firstService(problem) ?? '');
    const entry = {
      ...entryOf(problem, words),
      rank,
      level,
      services,
      clause: level || rank === 'doubt' ? clauseOf(problem) : undefined,
      ...(outage && { message: `${words(message)} ${words(outage)}` }),
      ...(kind === 'refusal' && refusalFacts(judgement, plan, words)),
      ...(isDataProblem(problem) && { summary: words(say('Data stays behind: {0}', [problem.summary])) }),
    };
    return { plan, judgement, entry };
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

/** True for a doubt of a trial that passes. A doubt about existing data is too serious for that list. */
export const isOpenQuestion = ({ problem, level, outcome }: Judgement): boolean =>
  level === 'doubt' &&
  outcome === 'passes' &&
  problem.kind !== 'data' &&
  problem.kind !== 'file' &&
  !causeOf(problem)?.isAboutExistingData;

function refusalFacts({ problem, fileProblems = [] }: Judgement, plan: JudgedPlan, words: Words) {
  const { stack, refusal = '', refusalNotes = [] } = plan;
  const lines = refusal.split('\n').filter((line) => line.trim() !== '');
  const errors = groupProblems(fileProblems.filter(isFileProblem)).map((error) => entryOf(error, words));
  const start = plan.places?.stack;

  return {
    message: words(stack ? say('Docker would refuse the stack {0}.', stack) : say('Docker would refuse the change.')),
    summary: words(say('Docker would refuse the change: {0}', lines.join(' '))),
    evidence: [...lines, ...refusalNotes],
    affects: errors,
    places: problem.places ?? (start ? [start] : []),
  };
}

/** A plan lists only one of a service's connections for each cause. */
const connectionsBehind = (cause: string | undefined, service: string | undefined, { compared }: Plan) =>
  (compared?.connections ?? []).filter(
    (connection) => connection.result === 'fails' && connection.service === service && causeKey(connection) === cause,
  );

function joined(first: Found, rest: readonly Found[], options: ProblemOptions): ReportedProblem {
  const { judgement, entry: own } = first;
  const all = [first, ...rest];
  const services = [...new Set(all.flatMap(({ entry }) => entry.services))];
  const repeats = rest.map(({ entry: { message, places, service } }) => ({ message, places, service }));
  const isSameText = repeats.every(({ message }) => message === own.message);
  const others = isSameText ? countPlaces(repeats, options.words, options.maxAffected) : repeats;

  const whole = { ...own, services, affects: [...(own.affects ?? []), ...others] };
  const entry = isBrokenConnection(judgement.problem) ? { ...whole, ...sharedCause(first, all, options.words) } : whole;
  const isMild = mildRanks.includes(own.rank) || judgement.level === 'doubt' || judgement.outcome === 'accepted';
  const comments = all.flatMap(({ judgement: { acceptedAt, reason } }) =>
    acceptedAt && reason ? options.words(reason) : [],
  );

  return {
    ...entry,
    message: own.rank === 'old-connection' ? options.words(say('Already failing: {0}', entry.message)) : entry.message,
    affects: [...firstEntries(entry.affects ?? [], options), ...entriesOf([...new Set(comments)])],
    mood: isMild && !stops(judgement) ? 'warn' : 'bad',
    gate: own.rank === 'refusal' ? undefined : markGate(all.map((one) => one.judgement)),
  };
}

/** Returns the mark of judgements with one outcome, unless they pass. */
export function markGate(judgements: readonly Judgement[]): GateMark | undefined {
  const [first] = judgements;
  if (first?.outcome !== 'stops' && first?.outcome !== 'accepted') return undefined;

  const acceptance = acceptanceOf(judgements.map(({ problem }) => problem));
  const comments = judgements.flatMap(({ acceptingComment }) => acceptingComment ?? []);
  const isComplete = comments.length === judgements.length;
  return { isAccepted: !stops(first), acceptance, comments: isComplete ? [...new Set(comments)] : [] };
}

/** Words a cause for all the connections that it breaks, and points to the service that has to change. */
function sharedCause({ plan: firstPlan, entry: first }: Found, all: readonly Found[], words: Words): Partial<Entry> {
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
