// Corrects the results of a copy with what the running tasks have logged.
import type { Service, Task } from '../../api';
import type { Observation } from '../../diagnosis';
import { minute } from '../../diagnosis/ends';
import { shortLogLine } from '../../diagnosis/failures';
import { shortList } from '../../diagnosis/finding';
import { taskCredentialContext } from '../../diagnosis/known';
import { isRunning, runsNow, stateSince, tasksByService } from '../../diagnosis/observation';
import { groupBy } from '../../formats/collections';
import { shownOutput } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { findFamilyByPort } from '../../simulation/daemon/images/software';
import { stripPrefixLength } from '../../simulation/network/address';
import type { Outcome, TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import { fails, notChecked } from '../connections/outcomes';
import type { LoggedLine, ReadLogs, TaskLog } from './read';
import type { Complaint } from './signs';
import { complaintIn, listenerIn, reportsSuccess } from './signs';

export interface LogEvidence {
  readonly tried: readonly TriedConnection[];
  /** For each failure that a log shows, by the connection's key: the line, unless the failure's cause quotes it. */
  readonly quotes: ReadonlyMap<string, Message>;
  /** True if a client complains about a server that may still be starting. A later look decides. */
  readonly isSettling: boolean;
  readonly unread: readonly Message[];
}

const most = { tasks: 60, tasksOfService: 3 };

/** In milliseconds. */
const times = {
  /** Older complaints are history. */
  recent: minute,
  /** For so long after its start, a server may not accept connections yet. */
  start: minute,
  /** A client that retries complains at least so often. */
  retry: 10_000,
};

/** The codes of partial results whose only doubt is the server's port. */
const portCodes = new Set<Outcome['code']>([undefined, 'other-port', 'unknown-port']);

const logNote = say('This result comes from the log of a running task.');

const isByName = ({ kind }: TriedConnection): boolean => kind === 'reference' || kind === 'upstream';

/** Returns the server and the port of a connection whose port no source has confirmed. */
function openPortOf({ kind, isPartial, hasOpenPort, leadsTo = [], port, targetPort, hops }: TriedConnection) {
  const [server] = leadsTo;
  const wanted = kind === 'port' ? targetPort : (hops?.at(-1)?.port ?? port);
  const isOpen = isPartial && hasOpenPort;
  return isOpen && server && wanted && leadsTo.length === 1 ? { server, port: wanted } : undefined;
}

/** Reads the logs of the clients and of the servers with open ports. Those with an open question come first. */
export async function withLogEvidence(
  tried: readonly TriedConnection[],
  swarm: Observation,
  readLogs: ReadLogs,
  isContainer: (service: Service) => boolean = () => false,
): Promise<LogEvidence> {
  const logged = new LoggedSwarm(swarm);
  const calls = tried.filter(isByName);
  const servers = new Set(tried.flatMap((connection) => openPortOf(connection)?.server ?? []));
  const open = calls.filter(({ result, isPartial }) => result !== 'works' || isPartial);
  const names = [
    ...new Set([...open.map(({ service }) => service), ...servers, ...calls.map(({ service }) => service)]),
  ];

  // Each service gets one task before any gets a second.
  const rounds = Array.from({ length: most.tasksOfService }, (_, round) => round);
  const chosen = rounds.flatMap((round) =>
    names.flatMap((name) =>
      logged
        .tasksOf(name)
        .slice(round, round + 1)
        .map((task) => ({ name, task })),
    ),
  );
  const requests = chosen.slice(0, most.tasks).map(({ name, task }) => ({
    id: task.ID,
    isContainer: isContainer(logged.service(name)!),
    isTty: task.Spec.ContainerSpec?.TTY === true,
    // A server says once where it listens, and that holds for as long as its task runs.
    since: servers.has(name) ? undefined : swarm.now - times.recent,
  }));
  if (requests.length > 0) logged.logs = await readLogs(requests);

  const verdicts = new Map(
    [...groupBy(calls, ({ service }) => service)].flatMap(([client, own]) => [...judgeClient(client, own, logged)]),
  );
  const quotes = new Map<string, Message>();
  const corrected = tried.map((connection) => {
    const verdict = verdicts.get(connection) ?? judgePort(connection, logged);
    if (!verdict) return connection;

    // The copy knows the cause of its own failure better.
    const isKnown = connection.result === 'fails';
    if (verdict.quote) quotes.set(connectionKey(connection), isKnown ? verdict.quote : logNote);
    if (isKnown) return connection;

    return {
      ...connection,
      isPartial: undefined,
      hasOpenPort: undefined,
      nextStep: undefined,
      fault: undefined,
      ...verdict.outcome,
    };
  });

  const missed = names.filter((name) => logged.tasksOf(name).length > 0 && logged.logsOf(name).length === 0);
  const unread = say(
    'The recent logs of these services weren\'t read, so errors of their connections may be missing: {0}. Read them with "docker service logs", or examine one stack.',
    shortList(missed),
  );
  const isSettling = [...verdicts.values()].some(({ outcome }) => outcome.result === 'not checked');
  return { tried: corrected, quotes, isSettling, unread: missed.length > 0 ? [unread] : [] };
}

/** A swarm's running tasks by the names of their services, with the logs that were read. */
class LoggedSwarm {
  logs: ReadonlyMap<string, TaskLog> = new Map();
  readonly #services: ReadonlyMap<string, Service>;

  constructor(readonly swarm: Observation) {
    this.#services = new Map(swarm.services?.map((service) => [service.Spec.Name, service]));
  }

  service(name: string): Service | undefined {
    return this.#services.get(name);
  }

  tasksOf(name: string): Task[] {
    const tasks = tasksByService(this.swarm).get(this.service(name)?.ID ?? '') ?? [];
    return tasks.filter((task) => isRunning(task) && runsNow(task, this.swarm));
  }

  logsOf(name: string): (TaskLog & { readonly task: Task })[] {
    return this.tasksOf(name).flatMap((task) => {
      const log = this.logs.get(task.ID);
      return log ? { ...log, task } : [];
    });
  }

  addressesOf(name: string): string[] {
    const virtual = this.service(name)?.Endpoint?.VirtualIPs?.map(({ Addr = '' }) => Addr) ?? [];
    const attachments = this.tasksOf(name).flatMap(({ NetworksAttachments = [] }) => NetworksAttachments);
    return [...virtual, ...attachments.flatMap(({ Addresses = [] }) => Addresses)].map(stripPrefixLength);
  }

  familyOf({ leadsTo: [server = ''] = [], port = 0 }: TriedConnection): string | undefined {
    const image = this.service(server)?.Spec.TaskTemplate.ContainerSpec?.Image;
    return (image && imageFacts(image).family?.value) || findFamilyByPort(port);
  }

  shown({ text }: LoggedLine, task: Task): string {
    return shortLogLine(shownOutput(text, taskCredentialContext(task, this.swarm)));
  }
}

interface Verdict {
  readonly outcome: Outcome;
  readonly quote?: Message;
}

type ComplainingLine = LoggedLine & { readonly complaint: Complaint; readonly index: number };

function judgeClient(
  client: string,
  connections: readonly TriedConnection[],
  logged: LoggedSwarm,
): Map<TriedConnection, Verdict> {
  const verdicts = new Map<TriedConnection, Verdict>();
  const { now } = logged.swarm;

  for (const { task, lines } of logged.logsOf(client)) {
    const complaints = lines.flatMap((line, index): ComplainingLine[] => {
      const complaint = (line.time ?? now) >= now - times.recent && complaintIn(line.text);
      return complaint ? [{ ...line, complaint, index }] : [];
    });
    const blamed = complaints.flatMap((line) =>
      meantBy(line.complaint, connections, logged).map((connection) => ({ connection, line })),
    );

    for (const [connection, own] of groupBy(blamed, (entry) => entry.connection)) {
      const later = lines.slice(own.at(-1)!.line.index + 1);
      const names = [connection.host.toLowerCase(), logged.familyOf(connection) ?? ''];
      if (verdicts.get(connection)?.quote || later.some(({ text }) => reportsSuccess(text, names))) continue;

      const verdict = judgeComplaints(
        connection,
        own.map(({ line }) => line),
        task,
        logged,
      );
      if (verdict) verdicts.set(connection, verdict);
    }
  }

  return verdicts;
}

/** Returns the connections that a line is about. Without a name, the words of a refused login must fit one server. */
function meantBy(
  { kind, addresses, families }: Complaint,
  connections: readonly TriedConnection[],
  logged: LoggedSwarm,
): readonly TriedConnection[] {
  const named = connections.filter(({ host, port, leadsTo = [] }) => {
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
  const alike = groupBy(lines, ({ text }) => text.replace(/[\da-f]*\d[\da-f]*/gi, ''));
  const repeated = [...alike.values()].flatMap((same) => same.slice(1));
  // Lines about different requests differ in their words, but have times of their own.
  const isSpread = (lines.at(-1)?.time ?? 0) - (lines[0]?.time ?? 0) >= 1_000;
  return isSpread ? lines.at(-1) : repeated.sort((a, b) => a.index - b.index).at(-1);
}

function judgeComplaints(
  connection: TriedConnection,
  lines: readonly ComplainingLine[],
  task: Task,
  logged: LoggedSwarm,
): Verdict | undefined {
  const { service, leadsTo = [] } = connection;
  const { now } = logged.swarm;
  const starts = leadsTo.flatMap((server) => logged.tasksOf(server)).map((own) => Date.parse(stateSince(own)));
  // A server without tasks has its own finding.
  if (leadsTo.length > 0 && starts.length === 0) return undefined;

  const started = starts.reduce((latest, time) => Math.max(latest, time), 0);
  const allowance = ({ complaint }: ComplainingLine) =>
    complaint.kind === 'login' || connection.result === 'fails' ? 0 : times.start;
  const proof = lastRepeated(lines.filter((line) => (line.time ?? now) > started + allowance(line)));
  if (proof) {
    const line = logged.shown(proof, task);
    return { outcome: failureOf(proof.complaint.kind, connection, line), quote: say('Log of {0}: {1}', service, line) };
  }

  const early = lastRepeated(lines.filter(({ time = now }) => time > started));
  if (!early || (early.time ?? now) < now - times.retry) return undefined;

  const reason = say(
    '{0} may still be starting. The log of {1} says: {2}',
    leadsTo.join(', '),
    service,
    logged.shown(early, task),
  );
  return { outcome: { ...notChecked(reason), fix: undefined } };
}

function failureOf(kind: Complaint['kind'], { service, host, leadsTo }: TriedConnection, line: string): Outcome {
  const server = leadsTo?.join(', ') || host;
  switch (kind) {
    case 'unresolved':
      return fails(
        'unknown-name',
        say("The log of {0} shows that the name {1} doesn't resolve: {2}", service, host, line),
        leadsTo?.length
          ? say(
              'Check that the ports 7946/tcp and 7946/udp are open between the nodes of {0} and {1}.',
              service,
              server,
            )
          : say('Correct the host name, or add it to a service as a network alias.'),
      );
    case 'refused':
      return fails(
        'port-not-served',
        say('The log of {0} shows that {1} refuses its connections: {2}', service, server, line),
        say('Use the port on which {0} listens, and check that it listens on 0.0.0.0.', server),
      );
    case 'login':
      return fails(
        'login-refused',
        say('The log of {0} shows that {1} refuses its login: {2}', service, server, line),
        say(
          'Give {0} the user and the password that {1} has. A database keeps those of its first start.',
          service,
          server,
        ),
      );
  }
}

/** Confirms or contradicts an open port with the server's own "listening on" lines. */
function judgePort(connection: TriedConnection, logged: LoggedSwarm): Verdict | undefined {
  const open = openPortOf(connection);
  const [log] = open ? logged.logsOf(open.server) : [];
  if (!open || !log) return undefined;

  const listeners = log.lines.flatMap((line) => {
    const listener = listenerIn(line.text);
    return listener ? { ...listener, line } : [];
  });
  if (listeners.some(({ port }) => port === open.port)) {
    const isAboutPort = portCodes.has(connection.code) && !connection.unknownSettings?.length;
    return isAboutPort
      ? { outcome: { result: 'works', code: undefined, cause: undefined, fix: undefined } }
      : undefined;
  }

  // The program may have a second port that it doesn't log, if its own settings or its image name that port.
  const { Image, Env, Command, Args, Healthcheck } = log.task.Spec.ContainerSpec ?? {};
  const numbers = [Env, Command, Args, Healthcheck?.Test].flat().join(' ').match(/\d+/g)?.map(Number) ?? [];
  const isNamed = [...numbers, ...(imageFacts(Image).ports?.value ?? [])].includes(open.port);
  const main = listeners.find(({ isMain }) => isMain);
  if (!main || isNamed || log.isCut) return undefined;

  const line = logged.shown(main.line, log.task);
  const cause = say(
    'The log of {0} shows that it listens on port {1} instead of {2}: {3}',
    open.server,
    main.port,
    open.port,
    line,
  );
  const fix = say('Use port {0}, or let {1} listen on {2}.', main.port, open.server, open.port);
  return { outcome: fails('port-not-served', cause, fix), quote: say('Log of {0}: {1}', open.server, line) };
}
