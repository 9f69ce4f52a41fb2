// Corrects the results of a copy with what the running tasks have logged.
import type { Service } from '../../../api';
import { groupBy } from '../../../formats/collections';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { shortList } from '../../../observation/finding';
import type { TriedConnection } from '../connection';
import { connectionKey } from '../connection';
import type { RouteAnswers } from './answers';
import { collectAnswers, judgeAnswers, reachesServer } from './answers';
import { errorHistory, judgeClient } from './client-errors';
import { confirmPort, findUnprovenPort, judgePort } from './listeners';
import type { LogVerdict } from './logged-swarm';
import { LoggedSwarm } from './logged-swarm';
import type { ReadLogs } from './read';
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
}

interface EvidenceOptions {
  readonly isContainer?: (service: Service) => boolean;
  /** Selects the connections to judge. The others only keep their requests apart from those of the selected routes. */
  readonly concerns?: (connection: TriedConnection) => boolean;
}

const most = { tasks: 60, tasksOfService: 3 };

/** With another driver, the engine shows a log only if it keeps a copy. */
const readableDrivers = ['', 'json-file', 'local', 'journald'];

const logNote = say('This result comes from the log of a running task.');

const isByName = ({ kind }: TriedConnection): boolean => kind === 'reference' || kind === 'upstream';

/** Reads the logs of the proxies, the clients and the servers. */
export async function withLogEvidence(
  all: readonly TriedConnection[],
  swarm: LoggedSwarm['swarm'],
  readLogs: ReadLogs,
  { isContainer = () => false, concerns = () => true }: EvidenceOptions = {},
): Promise<LogEvidence> {
  const tried = all.filter(concerns);
  const logged = new LoggedSwarm(swarm);
  const { names, requests } = chooseLogs(tried, logged, isContainer);
  if (requests.length > 0) logged.logs = await readLogs(requests);

  const { byRoute, unassigned } = collectAnswers(all, logged);
  const calls = groupBy(tried.filter(isByName), ({ service }) => service);
  const ofClients = new Map([...calls].flatMap(([client, own]) => [...judgeClient(client, own, logged)]));
  const verdicts = tried.map((one) => chooseVerdict(one, ofClients.get(one), byRoute.get(one), logged));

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
      fault: undefined,
      ...outcome,
    };
  });

  return {
    tried: corrected,
    quotes,
    statuses: listStatuses(tried.flatMap((connection) => byRoute.get(connection) ?? [])),
    isSettling: verdicts.some((verdict, index) => verdict?.isSettling && tried[index]?.result !== 'fails'),
    unread: [...describeUnread(names, logged), ...unassigned],
  };
}

/** The proxies come first, and then the services with an open question. */
function chooseLogs(
  tried: readonly TriedConnection[],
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
  const requests = chosen.slice(0, most.tasks).map(({ name, task }) => ({
    id: task.ID,
    isContainer: isContainer(logged.service(name)!),
    isTty: task.Spec.ContainerSpec?.TTY === true,
    since: servers.has(name) || proxies.has(name) ? undefined : logged.swarm.now - errorHistory,
    // A server says once where it listens, and that holds for as long as its task runs.
    needsStart: servers.has(name) && task === logged.tasksOf(name)[0],
    isProxy: proxies.has(name),
  }));
  return { names, requests };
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
  return ofAnswers ?? ofClient ?? ofPort;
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
      'The recent logs of these services weren\'t read, so errors of their connections may be missing: {0}. Read them with "docker service logs", or examine one stack.',
      shortList(missed),
    );
  });
}
