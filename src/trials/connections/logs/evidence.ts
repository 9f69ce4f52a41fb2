// Corrects the results of a copy with what the running tasks have logged.
import type { Service } from '../../../api';
import { groupBy } from '../../../formats/collections';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { shortList } from '../../../observation/finding';
import type { RepeatedError } from '../../../observation/logged-errors';
import { errorResponses } from '../../../rules/routes/error-responses';
import type { TriedConnection } from '../connection';
import { connectionKey } from '../connection';
import { SwarmNames } from '../names';
import type { RouteAnswers } from './answers';
import { collectAnswers, confirmRoute, judgeAnswers, reachesServer } from './answers';
import { judgeClient, meantBy } from './client-errors';
import { confirmPort, findUnprovenPort, judgePort } from './listeners';
import { findLoggedConnection } from './logged-hosts';
import type { LogVerdict } from './logged-swarm';
import { LoggedSwarm } from './logged-swarm';
import type { ReadLogs } from './read';
import type { Repeat } from './repeats';
import { findRepeats, judgeRepeats, logWindow } from './repeats';
import { findProxy } from './route-requests';

export interface LogEvidence {
  readonly tried: readonly TriedConnection[];
  /** For each failure that a log shows, by the connection's key: the line, unless the failure's cause quotes it. */
  readonly quotes: ReadonlyMap<string, Message>;
  /** The statuses that each proxy has logged for these routes since their last change. */
  readonly statuses: readonly { readonly proxy: string; readonly statuses: readonly number[] }[];
  /** True if errors concern a server that may still be starting. A later look decides. */
  readonly isSettling: boolean;
  readonly unread: readonly Message[];
  /** The worst repeated error of each service, among those that belong to no connection. */
  readonly errors: readonly RepeatedError[];
}

interface EvidenceOptions {
  readonly isContainer?: (service: Service) => boolean;
  /** Selects the connections to judge. The others only keep their requests apart from those of the selected routes. */
  readonly concerns?: (connection: TriedConnection) => boolean;
  /** The services whose logs are searched for any repeated error. */
  readonly searched?: readonly Service[];
  /** The start of the awaited deployment, in milliseconds since 1970. */
  readonly deployedAt?: number | undefined;
}

/** The numbers of logs: for the connections, for each of their services, and in all. */
const most = { tasks: 60, tasksOfService: 3, logs: 300 };

/** With another driver, the engine shows a log only if it keeps a copy. */
const readableDrivers = ['', 'json-file', 'local', 'journald'];

const logNote = say('This result comes from the log of a running task.');

const isByName = ({ kind }: TriedConnection): boolean => kind === 'reference' || kind === 'upstream';

/** Reads the logs of the proxies, the clients and the servers, and then those of the other searched services. */
export async function withLogEvidence(
  all: readonly TriedConnection[],
  swarm: LoggedSwarm['swarm'],
  readLogs: ReadLogs,
  { isContainer = () => false, concerns = () => true, searched = [], deployedAt }: EvidenceOptions = {},
): Promise<LogEvidence> {
  const declared = all.filter(concerns);
  const logged = new LoggedSwarm(swarm);
  const { names, requests } = chooseLogs(declared, searched, logged, isContainer);
  if (requests.length > 0) logged.logs = await readLogs(requests);

  const { byRoute, unassigned } = collectAnswers(all, logged);
  const calls = groupBy(declared.filter(isByName), ({ service }) => service);
  const ofClients = new Map([...calls].flatMap(([client, own]) => [...judgeClient(client, own, logged)]));
  const { found, others } = searchLogs(searched, calls, logged);
  const tried = [...declared, ...found.keys()];
  const verdicts = tried.map(
    (one) => found.get(one) ?? chooseVerdict(one, ofClients.get(one), byRoute.get(one), logged),
  );

  const quotes = new Map<string, Message>();
  const corrected = tried.map((connection, index) => {
    const { outcome, quote, detail } = verdicts[index] ?? {};
    if (!outcome) return connection;

    // The copy knows the cause of its own failure better.
    const isKnown = connection.result === 'fails';
    if (outcome.result === 'fails') quotes.set(connectionKey(connection), (isKnown ? quote : detail) ?? logNote);
    if (isKnown) return connection;

    return {
      ...connection,
      isPartial: undefined,
      hasOpenPort: undefined,
      nextStep: undefined,
      fix: undefined,
      fault: undefined,
      ...outcome,
    };
  });

  // The finding about a broken route quotes its server, and one about a faulty proxy has said why it complains.
  const explained = new Set(
    corrected.flatMap(({ result, code, fault, leadsTo = [] }) => {
      if (result !== 'fails') return [];
      return code === errorResponses.code ? leadsTo : fault?.kind === 'networks' ? [] : (fault?.service ?? []);
    }),
  );
  const unexplained = others.filter(({ service }) => !explained.has(service.Spec.Name));
  const { errors, isSettling } = await judgeRepeats(unexplained, logged, readLogs, deployedAt);

  return {
    errors,
    tried: corrected,
    quotes,
    statuses: listStatuses(tried.flatMap((connection) => byRoute.get(connection) ?? [])),
    isSettling:
      isSettling || verdicts.some((verdict, index) => verdict?.isSettling && tried[index]?.result !== 'fails'),
    unread: [...describeUnread(names, logged), ...unassigned],
  };
}

/** Returns the connections that only repeated errors show, and the repeated errors that are about no connection. */
function searchLogs(
  searched: readonly Service[],
  calls: ReadonlyMap<string, readonly TriedConnection[]>,
  logged: LoggedSwarm,
) {
  const found = new Map<TriedConnection, LogVerdict>();
  const others: Repeat[] = [];
  let names: SwarmNames | undefined;

  for (const service of searched) {
    const { Name } = service.Spec;
    const known = [...(calls.get(Name) ?? [])];

    for (const repeat of findRepeats(service, logged)) {
      if (meantBy(repeat.complaint, known, logged).length > 0) continue;

      names ??= new SwarmNames(logged.swarm.services ?? []);
      const connection = findLoggedConnection(repeat, names, logged);
      const verdict = connection && judgeClient(Name, [connection], logged).get(connection);
      if (!connection || !verdict) others.push(repeat);
      else if (!known.some((one) => connectionKey(one) === connectionKey(connection))) {
        found.set(connection, verdict);
        known.push(connection);
      }
    }
  }
  return { found, others };
}

/** The proxies come first, then the services with an open question, and last those without a connection. */
function chooseLogs(
  tried: readonly TriedConnection[],
  searched: readonly Service[],
  logged: LoggedSwarm,
  isContainer: (service: Service) => boolean,
) {
  const listClients = (connections: readonly TriedConnection[]) =>
    connections.filter(isByName).map(({ service }) => service);
  const listServers = (connections: readonly TriedConnection[]) =>
    connections.flatMap((connection) => findUnprovenPort(connection, logged)?.server ?? []);

  const open = tried.filter(({ result, isPartial }) => result !== 'works' || isPartial);
  const proxies = new Set(tried.flatMap((connection) => findProxy(connection) ?? []));
  const servers = new Set(listServers(tried));
  const routed = tried.filter(findProxy).flatMap(({ leadsTo = [] }) => leadsTo);
  const names = [
    ...new Set([...proxies, ...listClients(open), ...listServers(open), ...listClients(tried), ...servers, ...routed]),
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
  const forConnections = chosen.slice(0, most.tasks);
  const covered = new Set(forConnections.map(({ name }) => name));
  const searchedNames = searched.map(({ Spec }) => Spec.Name);
  const forErrors = searchedNames
    .filter((name) => !covered.has(name))
    .flatMap((name) =>
      logged
        .tasksOf(name)
        .slice(0, 1)
        .map((task) => ({ name, task })),
    );

  const requests = [...forConnections, ...forErrors].slice(0, most.logs).map(({ name, task }) => ({
    id: task.ID,
    isContainer: isContainer(logged.service(name)!),
    isTty: task.Spec.ContainerSpec?.TTY === true,
    since: servers.has(name) || proxies.has(name) ? undefined : logged.swarm.now - logWindow,
    // A server says once where it listens, and that holds for as long as its task runs.
    needsStart: servers.has(name) && task === logged.tasksOf(name)[0],
    isProxy: proxies.has(name),
  }));
  return { names: [...new Set([...names, ...searchedNames])], requests };
}

/** A request that arrived outweighs what the server says about its port. A failure's cause outweighs its effect. */
function chooseVerdict(
  connection: TriedConnection,
  ofClient: LogVerdict | undefined,
  answers: RouteAnswers | undefined,
  logged: LoggedSwarm,
): LogVerdict | undefined {
  const ofPort = answers && reachesServer(answers) ? confirmPort(connection) : judgePort(connection, logged);
  const ofAnswers = answers && judgeAnswers(connection, answers, logged);

  const cause = [ofPort, ofClient].find((verdict) => verdict?.outcome.result === 'fails');
  if (cause) return { ...cause, detail: ofAnswers?.quote };
  return ofAnswers ?? ofClient ?? ofPort ?? (answers && confirmRoute(connection, answers, logged));
}

function listStatuses(answers: readonly RouteAnswers[]): LogEvidence['statuses'] {
  return [...groupBy(answers, ({ proxy }) => proxy)].flatMap(([proxy, own]) => {
    const requests = new Set(own.flatMap((route) => route.requests));
    return requests.size > 0 ? { proxy, statuses: [...requests].map(({ status }) => status) } : [];
  });
}

function describeUnread(names: readonly string[], logged: LoggedSwarm): Message[] {
  const silent = names.filter(
    (name) => logged.tasksOf(name).length > 0 && logged.logsOf(name).every(({ lines }) => lines.length === 0),
  );
  const byDriver = groupBy(silent, (name) => {
    const driver = logged.tasksOf(name)[0]?.Spec.LogDriver?.Name ?? '';
    return readableDrivers.includes(driver) ? undefined : driver;
  });

  return [...byDriver].flatMap(([driver, own]) => {
    if (driver)
      return say(
        "The logs of these services weren't read, because their log driver {0} gave no lines: {1}.",
        driver,
        shortList(own),
      );

    const missed = own.filter((name) => logged.logsOf(name).length === 0);
    if (missed.length === 0) return [];

    return say(
      'The recent logs of these services weren\'t read, so their errors may be missing: {0}. Read them with "docker service logs", or examine one stack.',
      shortList(missed),
    );
  });
}
