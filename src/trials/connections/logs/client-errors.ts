// Judges a client's connections by the errors that it keeps logging about their servers.

import type { Task } from '../../../api';
import { say } from '../../../formats/message';
import { minute } from '../../../observation/ends';
import type { LoggedLine } from '../../../observation/logs';
import { loggedError } from '../../../rules/connections/logged-error';
import { ambiguousName } from '../../../rules/names/ambiguous-name';
import { loginRefused } from '../../../rules/secrets/login-refused';
import type { Quote } from '../../../rules/tasks/quote';
import type { Outcome, TriedConnection } from '../connection';
import { areOneApplication } from '../name-owners';
import { fails, notChecked } from '../outcomes';
import { parseAccessLine } from './access-log';
import type { LoggedSwarm, LogVerdict } from './logged-swarm';
import { startTime } from './logged-swarm';
import { isServerError } from './route-requests';
import type { Complaint } from './signs';
import { complaintIn, isError, reportsSuccess, stripNumbers } from './signs';

/** Errors that are older, in milliseconds, are history. */
const errorHistory = 2 * minute;

/** In milliseconds. */
const times = {
  /** Lines that are closer belong to one error. */
  moment: 1_000,
  /** A frequent error has ended after this pause, if the client has logged other things since. */
  busyPause: 5_000,
  /** A frequent error has ended after this pause in any case. */
  silentPause: 20_000,
  /** A client that waits for a server's start complains at least so often. */
  retry: 10_000,
};

type ComplainingLine = LoggedLine & { readonly complaint: Complaint; readonly index: number };

export function judgeClient(
  client: string,
  connections: readonly TriedConnection[],
  logged: LoggedSwarm,
): Map<TriedConnection, LogVerdict> {
  const verdicts = new Map<TriedConnection, LogVerdict>();
  const { now } = logged.swarm;

  for (const { task, lines } of logged.logsOf(client)) {
    const complaints = lines.flatMap((line, index): ComplainingLine[] => {
      const complaint = (line.time ?? now) >= now - errorHistory && complaintIn(line.text);
      return complaint ? [{ ...line, complaint, index }] : [];
    });
    const blamed = complaints.flatMap((line) =>
      meantBy(line.complaint, connections, logged).map((connection) => ({ connection, line })),
    );

    for (const [connection, own] of Map.groupBy(blamed, (entry) => entry.connection)) {
      const errors = own.map(({ line }) => line);
      if (verdicts.get(connection)?.quote || !stillContinues(connection, errors, lines, logged)) continue;

      const verdict = judgeComplaints(connection, errors, task, logged);
      if (verdict) verdicts.set(connection, verdict);
    }
  }

  return verdicts;
}

/** True unless the log reports a success after the errors, or the next error is overdue. */
function stillContinues(
  connection: TriedConnection,
  errors: readonly ComplainingLine[],
  log: readonly LoggedLine[],
  logged: LoggedSwarm,
): boolean {
  const { now } = logged.swarm;
  const { index = 0, complaint } = errors.at(-1) ?? {};
  const later = log.slice(index + 1);
  const names = [connection.host.toLowerCase(), logged.familyOf(connection) ?? ''];
  if (later.some(({ text }) => reportsSuccess(text, names))) return false;

  // A proxy also logs the warnings of a server that answers, such as PHP's.
  if (complaint?.kind === 'other' && connection.kind === 'upstream') {
    const requests = log.slice(errors[0]?.index).flatMap(({ text }) => parseAccessLine(text) ?? []);
    if (requests.length === 0 || !requests.every(isServerError)) return false;
  }

  return isDueAgain(errors, later, now);
}

/** True unless an error's next line is overdue. `later` are the lines after its last one. */
export function isDueAgain(errors: readonly LoggedLine[], later: readonly LoggedLine[], now: number): boolean {
  const last = errors.at(-1)?.time ?? now;
  const gaps = errors.map(({ time = now }, at) => time - (errors[at - 1]?.time ?? time));
  const usualGap = Math.max(0, ...gaps.filter((gap) => gap >= times.moment).slice(-3));
  const isBusy = later.some(({ text, time = last }) => time - last >= times.moment && !isError(text));
  // A client may double its pause with each attempt.
  const longestPause = Math.max(2.5 * usualGap, isBusy ? times.busyPause : times.silentPause);
  return now - last <= Math.min(longestPause, minute);
}

/** Returns the connections that a line is about. Without a name, the words of a refused login must fit one server. */
export function meantBy(
  { kind, addresses, families }: Complaint,
  connections: readonly TriedConnection[],
  logged: LoggedSwarm,
): readonly TriedConnection[] {
  const named = connections.filter(({ host, port, leadsTo = [] }) => {
    // A web address outside the swarm is often the client's own, which any of its errors may name.
    if (kind === 'other' && leadsTo.length === 0 && [undefined, 80, 443].includes(port)) return false;

    const own = kind === 'unresolved' ? [] : leadsTo.flatMap((server) => logged.addressesOf(server));
    const isPort = (other: number | undefined) => kind === 'unresolved' || !other || !port || other === port;
    return addresses.some((address) => [host.toLowerCase(), ...own].includes(address.host) && isPort(address.port));
  });
  if (named.length > 0 || kind !== 'login') return named;

  const fitting = connections.filter((connection) => families.includes(logged.familyOf(connection) ?? ''));
  const servers = new Set(fitting.map(({ host, leadsTo }) => leadsTo?.join() ?? host));
  return servers.size === 1 ? fitting : [];
}

/** Returns the last line that has come before, apart from its numbers. One stack trace doesn't repeat a line. */
function lastRepeated(lines: readonly ComplainingLine[]): ComplainingLine | undefined {
  const alike = Map.groupBy(lines, ({ text }) => stripNumbers(text));
  const repeated = [...alike.values()].flatMap((same) => same.slice(1));
  // Lines about different requests differ in their words, but have times of their own.
  const isSpread = (lines.at(-1)?.time ?? 0) - (lines[0]?.time ?? 0) >= times.moment;
  return isSpread ? lines.at(-1) : repeated.sort((a, b) => a.index - b.index).at(-1);
}

/** True if a line has come after its server had time to start. A server without tasks has its own problem. */
function isProof(
  connection: TriedConnection,
  { complaint, time }: Omit<ComplainingLine, 'index'>,
  logged: LoggedSwarm,
) {
  const { leadsTo = [], result } = connection;
  const started = logged.lastStartOf(leadsTo);
  if (leadsTo.length > 0 && started === 0) return false;

  const allowance = complaint.kind === 'login' || result === 'fails' ? 0 : startTime;
  return (time ?? logged.swarm.now) > started + allowance;
}

/** Judges a connection by the error with which its client has crashed. The crash's own problem quotes any other error. */
export function judgeCrash(
  connection: TriedConnection,
  line: Omit<ComplainingLine, 'index'>,
  task: Task,
  logged: LoggedSwarm,
): LogVerdict | undefined {
  const isKnown = line.complaint.kind !== 'other' && isProof(connection, line, logged);
  return isKnown ? describeProof(connection, line, task, logged) : undefined;
}

function describeProof(
  connection: TriedConnection,
  { text, complaint: { kind } }: Omit<ComplainingLine, 'index'>,
  task: Task,
  logged: LoggedSwarm,
): LogVerdict {
  const line = logged.quote(text, task);
  const owners = (connection.leadsTo ?? []).flatMap((name) => logged.service(name) ?? []);
  const isNameAtFault = kind === 'login' && owners.length > 1 && !areOneApplication(owners);
  const outcome = isNameAtFault ? blameSharedName(connection, line) : failureOf(kind, connection, line);
  return { outcome, quote: say('Log of {0}: {1}', connection.service, line) };
}

function judgeComplaints(
  connection: TriedConnection,
  lines: readonly ComplainingLine[],
  task: Task,
  logged: LoggedSwarm,
): LogVerdict | undefined {
  const proof = lastRepeated(lines.filter((line) => isProof(connection, line, logged)));
  if (proof) return describeProof(connection, proof, task, logged);

  const { service, leadsTo = [] } = connection;
  const { now } = logged.swarm;
  const started = logged.lastStartOf(leadsTo);
  if (started === 0) return undefined;

  const early = lastRepeated(lines.filter(({ time = now }) => time > started));
  if (!early || (early.time ?? now) < now - times.retry) return undefined;

  const reason = say(
    '{0} may still be starting. The log of {1} says: {2}',
    leadsTo.join(', '),
    service,
    logged.quote(early.text, task),
  );
  return { outcome: notChecked(reason), isSettling: true };
}

/** The client's password may be right for its own server, so no password is to be changed. */
function blameSharedName({ service, host, leadsTo = [] }: TriedConnection, line: Quote): Outcome {
  return fails(
    ambiguousName.code,
    say(
      'The name {0} leads to each of {1}, and one refuses the login of {2}: {3}',
      host,
      leadsTo.join(', '),
      service,
      line,
    ),
    say('Let {0} use the full name of its own server.', service),
  );
}

/** Says what the log shows. `doctor/tested-causes.ts` then looks for the cause. */
function failureOf(kind: Complaint['kind'], { service, host, leadsTo }: TriedConnection, line: Quote): Outcome {
  const server = leadsTo?.join(', ') || host;
  const correctError = say('Correct the error that the log of {0} shows.', service);
  switch (kind) {
    case 'unresolved':
      return fails(
        loggedError.code,
        say("The log of {0} shows that the name {1} doesn't resolve: {2}", service, host, line),
        correctError,
      );
    case 'refused':
      return fails(
        loggedError.code,
        say('The log of {0} shows that {1} refuses its connections: {2}', service, server, line),
        correctError,
      );
    case 'other':
      return fails(
        loggedError.code,
        say('{0} keeps logging an error about {1}: {2}', service, server, line),
        correctError,
      );
    case 'login':
      return fails(
        loginRefused.code,
        say('The log of {0} shows that {1} refuses its login: {2}', service, server, line),
        say(
          'Give {0} the user and the password that {1} has. A database keeps those of its first start.',
          service,
          server,
        ),
      );
  }
}
