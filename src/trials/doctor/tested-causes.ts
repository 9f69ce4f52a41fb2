// Tests the causes of the errors that tasks have logged, and puts the results into the doctor's problems.

import type { Service } from '../../api';
import type { SwarmProblem } from '../../diagnosis';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { minute } from '../../observation/ends';
import { joinSentences } from '../../observation/fixes';
import type { RepeatedError } from '../../observation/logged-errors';
import type { TaskLog } from '../../observation/logs';
import { byID, stateSince } from '../../observation/observation';
import { causeOf, pointToPage } from '../../rules/codes';
import type { ConnectionSymptom } from '../../rules/connection-symptom';
import { loggedError } from '../../rules/connections/logged-error';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import { errorResponses } from '../../rules/routes/error-responses';
import { findErrorLine } from '../../rules/tasks/failures';
import { repeatedError } from '../../rules/tasks/repeated-error';
import type { TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import type { LogEvidence } from '../connections/logs/evidence';
import { LoggedSwarm } from '../connections/logs/logged-swarm';
import { locateSymptom } from '../connections/symptoms/locate';
import type { TestedCauses } from '../connections/symptoms/test-causes';
import {
  decideFirst,
  describeConfirmed,
  describeGuess,
  describeSuspects,
  readSymptomIn,
  testCauses,
} from '../connections/symptoms/test-causes';
import type { Connections, ExaminedProblem } from './report';

export interface LoggedCauses extends TestedCauses {
  /** The proxy's error, which a route's problem doesn't quote otherwise. */
  readonly quote?: Message | undefined;
}

export interface LoggedSymptom extends ConnectionSymptom {
  readonly client: Service;
  readonly text: string;
  /** The number of lines that have it. */
  readonly count: number;
}

/** In milliseconds. Older errors are history. */
const errorHistory = 2 * minute;
/** In milliseconds. A server that has just started may not listen yet. */
const rolloutTime = 30_000;
const minLines = 3;

/** Returns the different symptoms in the logs of a service, the newest first. */
export function listSymptoms(name: string, logged: LoggedSwarm): LoggedSymptom[] {
  const { swarm } = logged;
  const client = logged.service(name);
  if (!client) return [];

  const crash = logged.crashOf(name);
  const lines = logged
    .logsOf(name)
    .flatMap(({ task, lines }) => lines.map(({ text, time = swarm.now }) => ({ task, text, time })))
    .filter(({ time }) => time >= swarm.now - errorHistory);

  const distinct = new Map<string, LoggedSymptom>();
  for (const line of [...lines, ...(crash ? [crash] : [])].sort((a, b) => b.time - a.time)) {
    const symptom = readSymptomIn(line.text, swarm);
    const key = JSON.stringify(symptom);
    const newer = distinct.get(key);
    if (newer) distinct.set(key, { ...newer, count: newer.count + 1 });
    else if (symptom) distinct.set(key, { ...symptom, ...line, client, count: 1 });
  }
  return [...distinct.values()];
}

/** Names the cause of each failure that only a log shows. `swarm` has the stand-ins of the manager's containers. */
export function testLoggedCauses(
  evidence: LogEvidence,
  logs: ReadonlyMap<string, TaskLog>,
  swarm: ExaminedSwarm,
): Connections {
  const logged = new LoggedSwarm(swarm);
  logged.logs = logs;
  const known = new Map<string, LoggedSymptom[]>();
  const symptomsOf = (name: string) => known.get(name) ?? known.set(name, listSymptoms(name, logged)).get(name) ?? [];

  const causes = new Map<string, LoggedCauses>();
  const explained = new Set<LoggedSymptom>();
  const tried = evidence.tried.map((connection): TriedConnection => {
    const { result, code, kind, service, proxy = service, host, port } = connection;
    const isRoute = code === errorResponses.code;
    if (result !== 'fails' || !(isRoute || code === loggedError.code)) return connection;

    // A route may fail for another reason, after a few errors during its servers' start.
    const steady = logged.lastStartOf(connection.leadsTo ?? []) + rolloutTime;
    const goesOn = ({ count, time = 0 }: LoggedSymptom) => !isRoute || (count >= minLines && time > steady);
    const symptom = symptomsOf(proxy).find((one) => goesOn(one) && isAbout(one, connection, logged));
    if (!symptom) return connection;

    const key = connectionKey(connection);
    const asked = kind === 'route' ? symptom : { ...symptom, host, port: symptom.port ?? port };
    const tested = testCauses(asked, symptom.client, swarm);
    // The errors of a server behind the route tell more than the proxy's.
    if (!tested.confirmed && evidence.outages.get(key)?.culprit) return connection;
    if (!tested.confirmed && tested.suspects.length === 0)
      return { ...connection, fix: tested.nextStep ?? connection.fix };

    explained.add(symptom);
    causes.set(key, { ...tested, quote: isRoute ? quoteError(symptom, logged) : undefined });
    return withCause(connection, tested);
  });

  const errors = evidence.errors.filter((error) => {
    const symptom = symptomsOf(error.service.Spec.Name).find((one) => isQuotedBy(error, one, logged));
    // An outside name that the service does without needs no cause.
    if (symptom && (error.isSerious || symptom.answer !== 'unresolved'))
      causes.set(error.task.ID, testCauses(symptom, symptom.client, swarm));
    return !symptom || !explained.has(symptom);
  });
  return { ...evidence, tried, errors, causes };
}

function isAbout(symptom: LoggedSymptom, { host, port, leadsTo = [] }: TriedConnection, logged: LoggedSwarm): boolean {
  if (symptom.port && port && symptom.port !== port) return false;
  if (symptom.host === host.toLowerCase() || symptom.address === host) return true;
  if (!symptom.address) return false;

  const { holder } = locateSymptom(symptom, symptom.client, logged.swarm);
  if (holder.kind === 'vacant') {
    const former = byID(logged.swarm.services, holder.formerTask?.ServiceID);
    return !former || leadsTo.includes(former.Spec.Name);
  }
  return leadsTo.some((server) => logged.addressesOf(server).includes(symptom.address ?? ''));
}

/** The repetitions of an error differ in their times and counters. */
function isQuotedBy({ quote }: RepeatedError, { text, task }: LoggedSymptom, logged: LoggedSwarm): boolean {
  const wordsOf = (lines: readonly Message[]) => lines.map(english).join().replace(/\d+/g, '');
  return task !== undefined && wordsOf(quote) === wordsOf(logged.quote(text, task));
}

/** A line of an access log is no error, and has the visitor's request. */
function quoteError({ answer, client, text, task }: LoggedSymptom, logged: LoggedSwarm): Message | undefined {
  if (!task || answer === 'bad-gateway' || answer === 'gateway-timeout') return undefined;
  return say('Log of {0}: {1}', client.Spec.Name, logged.quote(text, task));
}

function withCause(connection: TriedConnection, { confirmed }: TestedCauses): TriedConnection {
  if (!confirmed) return { ...connection, fix: decideFirst };

  const { code, message, fix } = confirmed;
  return { ...connection, code, fix, cause: joinSentences(message, connection.cause) };
}

/** Gives each problem about an error its confirmed cause, or the causes that are left. */
export function withTestedCauses(
  problems: readonly ExaminedProblem[],
  { tried, causes }: Connections,
  swarm: ExaminedSwarm,
): ExaminedProblem[] {
  const tested = problems.map((problem): ExaminedProblem => {
    const ofConnection = problem.connections?.map((one) => causes?.get(connectionKey(one))).find(Boolean);
    if (ofConnection) {
      const { confirmed, suspects, quote } = ofConnection;
      const lines = confirmed ? [pointToPage(confirmed)] : describeSuspects(suspects);
      return { ...problem, suspects, evidence: [...(quote ? [quote] : []), ...problem.evidence, ...lines] };
    }

    const isFailure = causeOf(problem)?.isTaskFailure;
    const ofError = isFailure ? testCrash(problem, swarm) : causes?.get(problem.task ?? '');
    if (!ofError) return problem;

    // A broken connection has given its cause and its fix to the problem of its failing client.
    const broken = isFailure ? tried.find((one) => explainsCrash(one, problem, ofError)) : undefined;
    if (!broken?.code || !broken.cause || !broken.fix) return describeCauses(problem, ofError);

    const confirmed = { code: broken.code, message: broken.cause, fix: broken.fix };
    if (!problem.hints?.length) return describeCauses(problem, { confirmed, suspects: [] });
    return { ...addLines(problem, [pointToPage(confirmed)]), confirmed };
  });
  return foldLoggedErrors(tested);
}

/** An error in a log becomes evidence of the problem that reports its cause for the whole swarm. */
function foldLoggedErrors(problems: readonly ExaminedProblem[]): ExaminedProblem[] {
  const byCause = Map.groupBy(problems, ({ code, confirmed }) =>
    code === repeatedError.code ? problems.find((other) => other.code === confirmed?.code) : undefined,
  );
  return (byCause.get(undefined) ?? []).map((problem) => {
    const effects = byCause.get(problem)?.map(({ message }) => message);
    return effects ? { ...problem, evidence: [...problem.evidence, ...effects] } : problem;
  });
}

function testCrash(
  { task: id = '' }: SwarmProblem,
  swarm: ExaminedSwarm,
): (TestedCauses & ConnectionSymptom) | undefined {
  const task = byID(swarm.tasks, id);
  const client = byID(swarm.services, task?.ServiceID);
  const line = findErrorLine(swarm.logs?.get(id) ?? []);
  const symptom = line && readSymptomIn(line, swarm);
  if (!task || !client || !symptom) return undefined;

  return { ...symptom, ...testCauses({ ...symptom, task, time: Date.parse(stateSince(task)) }, client, swarm) };
}

function explainsCrash(
  { kind, result, code, service, host }: TriedConnection,
  { subject }: SwarmProblem,
  { host: asked, confirmed }: TestedCauses & Partial<ConnectionSymptom>,
): boolean {
  const isOwn = (kind === 'reference' || kind === 'upstream') && service === subject.name && result === 'fails';
  if (!isOwn || code === loggedError.code || code === errorResponses.code) return false;

  return confirmed ? code === confirmed.code : asked === undefined || asked === host.toLowerCase();
}

const addLines = (problem: ExaminedProblem, lines: readonly Message[]): ExaminedProblem => ({
  ...problem,
  evidence: [...problem.evidence, ...lines],
  hints: [...(problem.hints ?? []), ...lines],
});

function describeCauses(problem: ExaminedProblem, tested: TestedCauses): ExaminedProblem {
  const { confirmed, suspects, guessed, nextStep } = tested;
  // A rollback or a restart is advice that the cause doesn't replace.
  const onlyPointsToLog = problem.command?.startsWith('docker service logs') && !problem.mayRollBack;

  if (confirmed) {
    const { fix } = confirmed;
    const advice = onlyPointsToLog ? { fix, command: undefined } : { fix: joinSentences(fix, problem.fix) };
    const explained = addLines(problem, [describeConfirmed(confirmed)]);
    return { ...explained, ...advice, confirmed, hints: [...(explained.hints ?? []), fix] };
  }

  if (suspects.length === 0)
    return nextStep && onlyPointsToLog ? { ...problem, fix: nextStep, command: undefined } : problem;
  const advice = onlyPointsToLog && guessed === undefined ? { fix: decideFirst, command: undefined } : {};
  const lines = [...(guessed ? [describeGuess(guessed)] : []), ...describeSuspects(suspects)];
  return { ...addLines(problem, lines), ...advice, suspects };
}
