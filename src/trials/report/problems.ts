// Words the problems of plans, gives each cause one entry, and ranks them.

import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { shortList } from '../../observation/finding';
import type { Gate } from '../../problems/gate';
import { acceptanceOf, isAccepted, isBlocking } from '../../problems/gate';
import type { Entry, Problem, ProblemKind } from '../../problems/problem';
import { problemKinds } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { causeKey, groupByCause } from '../connections/causes';
import { foldPortRanges } from '../connections/port-ranges';
import { connectionTitle } from '../connections/words';
import { lineOfConnection, lineOfService } from '../plan/places';
import type { Plan, PlanFlaw } from '../plan/plan';
import { flawsOf, losesQuorum } from '../plan/verdict';
import { problemsOfPlan } from '../problems/of-plan';
import { lastingOutages, quorumTexts } from './effects';
import type { ReportedProblem, Words } from './report';

export interface ProblemOptions {
  readonly gate: Gate;
  readonly words: Words;
  /** The most connections or services that a problem lists. */
  readonly maxAffected: number;
}

type ProblemInPlan = Problem & { readonly plan: Plan };

const mildKinds: readonly ProblemKind[] = ['revert', 'doubt', 'error', 'old-connection'];

/** Returns the problems, the worst first. A doubt is a problem only if the gate stops it or accepts it. */
export function problemsOf(plans: readonly Plan[], options: ProblemOptions): ReportedProblem[] {
  const found = plans.flatMap((plan) => [...foundIn(plan, options)]);
  const sameCause = groupBy(found, (one) =>
    one.cause ? `${one.kind} ${isAccepted(one, options.gate)} ${one.cause}` : one,
  );

  return worstFirst([...sameCause.values()].flatMap(([first, ...rest]) => (first ? joined(first, rest, options) : [])));
}

export function worstFirst(problems: readonly ReportedProblem[]): ReportedProblem[] {
  const rankOf = ({ kind, gate }: ReportedProblem) =>
    problemKinds.indexOf(kind) + (gate?.isAccepted ? problemKinds.length : 0);
  return problems.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function* foundIn(plan: Plan, { gate, words }: ProblemOptions): Generator<ProblemInPlan> {
  const outages = lastingOutages(plan);
  const refusing = new Set<object | undefined>(refusingErrors(plan));

  for (const problem of problemsOfPlan(plan)) {
    if (isOpenQuestion(problem, gate) || refusing.has(problem.source)) continue;

    // A failing service's outage has the same cause, and so is no problem of its own.
    const { kind, message, service = '', summary = '', isConnection } = problem;
    const outage = kind === 'failure' && !isConnection && outages.get(service);
    yield {
      ...problem,
      ...(outage && { message: `${message} ${words(outage)}` }),
      ...(kind === 'refusal' && refusalFacts(plan, words)),
      ...(kind === 'data' && { summary: words(say('Data stays behind: {0}', summary)) }),
      plan,
    };
  }

  if (losesQuorum(plan)) {
    const [counts = '', message = '', ...notes] = quorumTexts(plan).map(words);
    yield { plan, kind: 'quorum', services: [], message, evidence: [counts, ...notes] };
  }

  const failing = new Set(plan.failures?.map(({ service }) => service));
  for (const [service, text] of outages)
    if (!failing.has(service)) yield { plan, kind: 'outage', message: words(text), ...about([service], plan) };
}

const dataCodes: readonly Problem['code'][] = ['data-left-behind', 'first-start-setting', 'first-start-password'];

/** True for a doubt that the gate neither stops nor accepts. A doubt about existing data is too serious for that list. */
export const isOpenQuestion = (problem: Problem, gate: Gate): boolean =>
  problem.level === 'doubt' &&
  !dataCodes.includes(problem.code) &&
  !isBlocking(problem, gate) &&
  !isAccepted(problem, gate);

const about = (services: readonly string[], plan: Plan) => ({
  services,
  places: services.slice(0, 1).flatMap((service) => lineOfService(plan, service) ?? []),
});

export const flawEntry = ({ file, line, code, message, fix }: PlanFlaw): Entry => ({
  places: [{ file, line }],
  code,
  message,
  fix,
});

/** Returns the errors of `check` that explain a refusal: those in the files themselves, or the only one. */
function refusingErrors(plan: Plan): PlanFlaw[] {
  const errors = plan.refusal === undefined ? [] : flawsOf(plan, 'error');
  return errors.filter(({ code }) => errors.length === 1 || causeOf({ code })?.isAboutFile);
}

function refusalFacts(plan: Plan, words: Words) {
  const { stack, refusal = '', refusalNotes = [] } = plan;
  const lines = refusal.split('\n').filter((line) => line.trim() !== '');
  const errors = refusingErrors(plan).map(flawEntry);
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

function joined(first: ProblemInPlan, rest: readonly ProblemInPlan[], options: ProblemOptions): ReportedProblem {
  const { plan: _, source: __, isConnection, ...problem } = first;
  const all = [first, ...rest];
  const services = [...new Set(all.flatMap((found) => found.services))];
  const others = rest.map(({ message, places, service }) => ({ message, places, service }));

  const whole = { ...problem, services, affects: [...(problem.affects ?? []), ...others] };
  const entry = isConnection ? { ...whole, ...sharedCause(first, all, options.words) } : whole;
  const isPassed = isAccepted(first, options.gate);
  const isStopped = isBlocking(first, options.gate);
  const isMild = mildKinds.includes(first.kind) || first.level === 'doubt';
  const isDecided = (isStopped || isPassed) && first.kind !== 'refusal';

  return {
    ...entry,
    message:
      first.kind === 'old-connection' ? options.words(say('Already failing: {0}', entry.message)) : entry.message,
    affects: firstEntries(entry.affects ?? [], options),
    mood: isPassed || (isMild && !isStopped) ? 'warn' : 'bad',
    gate: isDecided ? { isAccepted: isPassed, acceptance: acceptanceOf(all) } : undefined,
  };
}

/** Words a cause for all the connections that it breaks, and points to the service that has to change. */
function sharedCause(first: ProblemInPlan, all: readonly ProblemInPlan[], words: Words): Partial<Problem> {
  const members = new Map(
    all.flatMap(({ cause, service, plan }) =>
      connectionsBehind(cause, service, plan).map((one) => [one, plan] as const),
    ),
  );
  const [group] = groupByCause([...members.keys()]);
  if (!group) return {};

  const culprit = group.fault?.service;
  const culpritLine = lineOfService(first.plan, culprit);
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
