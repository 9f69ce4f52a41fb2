// Finds the problems of plans, gives each cause one entry, and ranks them.
import { shortList } from '../../diagnosis/finding';
import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { filePages } from '../../stack/checks/pages/file';
import { causeKey, groupByCause } from '../connections/causes';
import { connectionTitle } from '../connections/words';
import type { BrokenConnection } from '../plan/connections';
import type { Gate, Objection, Ruling } from '../plan/objections';
import { rulingsOn } from '../plan/objections';
import { lineOfConnection, lineOfService } from '../plan/places';
import type { Plan, PlanFlaw } from '../plan/plan';
import { brokenConnectionsOf, flawsOf, isLostValue, losesQuorum } from '../plan/verdict';
import { lastingOutages, quorumTexts } from './effects';
import type { Entry, Problem, ProblemKind, Words } from './report';
import { problemKinds } from './report';

export interface ProblemOptions {
  readonly gate: Gate;
  readonly words: Words;
  /** The most connections or services that a problem lists. */
  readonly maxAffected: number;
}

/** A problem of one plan, before those with the same cause are joined. */
interface Found extends Omit<Problem, 'mood' | 'gate'> {
  readonly plan: Plan;
  readonly ruling?: Ruling;
  /** Equal for the problems of one kind that share a cause. */
  readonly cause?: string | undefined;
  readonly isConnection?: boolean;
}

/** A problem of more services than this is accepted by its code alone. */
const maxServices = 3;

const mildKinds: readonly ProblemKind[] = ['revert', 'doubt', 'error', 'old-connection'];

/** Returns the problems, the worst first. A doubt is a problem only if the gate stops it or accepts it. */
export function problemsOf(plans: readonly Plan[], options: ProblemOptions): Problem[] {
  const found = plans.flatMap((plan) => [...foundIn(plan, options)]);
  const sameCause = groupBy(found, (one) => (one.cause ? `${one.kind} ${one.ruling?.isAccepted} ${one.cause}` : one));

  return worstFirst([...sameCause.values()].flatMap(([first, ...rest]) => (first ? joined(first, rest, options) : [])));
}

export function worstFirst(problems: readonly Problem[]): Problem[] {
  const rankOf = ({ kind, gate }: Problem) => problemKinds.indexOf(kind) + (gate?.isAccepted ? problemKinds.length : 0);
  return problems.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function* foundIn(plan: Plan, { gate, words }: ProblemOptions): Generator<Found> {
  const rulings = rulingsOn(plan, gate);
  const outages = lastingOutages(plan);
  const refusing = refusingErrors(plan);
  const reported = new Set<object>([...refusing, ...rulings.map(({ entry }) => entry)]);

  for (const ruling of rulings) {
    const { objection, entry, isBlocking, isAccepted } = ruling;
    const isMinor = objection.level === 'doubt' && !isBlocking && !isAccepted && !isAboutData(objection);
    if (isMinor || refusing.some((error) => error === entry)) continue;

    // A failing service's outage has the same cause, and so is no problem of its own.
    const found = foundByRuling(ruling, plan, words);
    const outage = plan.failures?.some((failure) => failure === entry) && outages.get(objection.service ?? '');
    yield outage ? { ...found, message: `${found.message} ${words(outage)}` } : found;
  }

  if (losesQuorum(plan)) {
    const [counts = '', message = '', ...notes] = quorumTexts(plan).map(words);
    yield { plan, kind: 'quorum', services: [], message, evidence: [counts, ...notes] };
  }

  const failing = new Set(plan.failures?.map(({ service }) => service));
  for (const [service, text] of outages)
    if (!failing.has(service)) yield { plan, kind: 'outage', message: words(text), ...about([service], plan) };

  for (const { code, message, fix, services = [] } of plan.warnings ?? [])
    if (code === 'reverted-change') yield { plan, kind: 'revert', code, message, fix, ...about(services, plan) };

  for (const flaw of flawsOf(plan, 'error'))
    if (!reported.has(flaw)) yield { plan, kind: 'error', services: flaw.services ?? [], ...flawEntry(flaw) };

  for (const broken of brokenConnectionsOf(plan, false))
    yield { plan, kind: 'old-connection', code: 'broken-connection', ...connectionFacts(broken) };
}

/** Data that may stay behind is too serious for the list of open questions. */
export const isAboutData = ({ code }: Objection): boolean => code === 'data-left-behind';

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
  return errors.filter(({ code }) => errors.length === 1 || Object.hasOwn(filePages, code));
}

function foundByRuling(ruling: Ruling, plan: Plan, words: Words): Found {
  const { code, level, message, fix, service, services, place } = ruling.objection;
  const found = { plan, ruling, code, level, message, fix, service, services, places: place ? [place] : [] };
  const entryIn = <Listed>(list: readonly Listed[] = []) => list.find((entry) => entry === ruling.entry);

  if (ruling.entry === plan) return { ...found, ...refusalFacts(plan, words), kind: 'refusal' };

  const broken = entryIn(plan.brokenConnections);
  if (broken) return { ...found, ...connectionFacts(broken), kind: level === 'failure' ? 'failure' : 'connection' };

  const failure = entryIn(plan.failures);
  if (failure) {
    const { evidence } = failure;
    const cause = evidence.length > 0 ? JSON.stringify([code, evidence, fix]) : undefined;
    return { ...found, kind: 'failure', evidence, cause };
  }

  const data = entryIn(plan.leftData);
  if (data) return { ...found, kind: 'data', summary: words(say('Data stays behind: {0}', data.summary)) };

  const warning = entryIn(plan.warnings);
  if (warning && isLostValue(warning)) return { ...found, kind: 'value' };

  return { ...found, kind: level, question: entryIn(plan.connectionChanges)?.question };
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

function connectionFacts({ service, message, fix, question, place, causeKey }: BrokenConnection) {
  const places = place ? [place] : [];
  return { service, services: [service], message, fix, question, places, cause: causeKey, isConnection: true };
}

/** A plan lists only one of a service's connections for each cause. */
const connectionsBehind = (cause: string | undefined, service: string | undefined, { compared }: Plan) =>
  (compared?.connections ?? []).filter(
    (connection) => connection.result === 'fails' && connection.service === service && causeKey(connection) === cause,
  );

function joined(first: Found, rest: readonly Found[], options: ProblemOptions): Problem {
  const { plan: _, ruling, cause: __, isConnection, ...problem } = first;
  const all = [first, ...rest];
  const services = [...new Set(all.flatMap((found) => found.services))];
  const others = rest.map(({ message, places, service }) => ({ message, places, service }));

  const whole = { ...problem, services, affects: [...(problem.affects ?? []), ...others] };
  const entry = isConnection ? { ...whole, ...sharedCause(first, all, options.words) } : whole;
  const isAccepted = ruling?.isAccepted ?? false;
  const isMild = mildKinds.includes(first.kind) || first.level === 'doubt';
  const isDecided = ruling && (ruling.isBlocking || isAccepted) && first.kind !== 'refusal';

  return {
    ...entry,
    message:
      first.kind === 'old-connection' ? options.words(say('Already failing: {0}', entry.message)) : entry.message,
    affects: firstEntries(entry.affects ?? [], options),
    mood: isAccepted || (isMild && !ruling?.isBlocking) ? 'warn' : 'bad',
    gate: isDecided ? { isAccepted, acceptance: acceptanceOf({ ...ruling.objection, services }) } : undefined,
  };
}

/** Words a cause for all the connections that it breaks, and points to the service that has to change. */
function sharedCause(first: Found, all: readonly Found[], words: Words): Partial<Problem> {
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

  const affects = [...members].map(([connection, plan]): Entry => {
    const line = lineOfConnection(plan, connection);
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

/** Returns the value for `--accept` that accepts an objection. */
function acceptanceOf({ code, services }: Objection): string {
  if (services.length === 0 || services.length > maxServices) return code;
  return services.map((service) => `${code}:${service}`).join(',');
}
