// Corrects the results of a copy with what the running tasks have logged.

import type { Service } from '../../../api';
import type { Message } from '../../../formats/message';
import { english, say } from '../../../formats/message';
import type { RemovedSite, RepeatedError } from '../../../observation/logged-errors';
import type { ReadLogs } from '../../../observation/logs';
import { logRequestOf } from '../../../observation/logs';
import type { Unchecked } from '../../../observation/swarm-problem';
import { markAsNews, shortList } from '../../../observation/swarm-problem';
import type { TriedConnection } from '../connection';
import { connectionKey } from '../connection';
import { readsRouteLabels } from '../roles';
import type { RouteAnswers, RouteVerdict } from './answers';
import { collectAnswers, confirmRoute, describeRoute, describeUnseen, judgeAnswers, reachesServer } from './answers';
import { logWindow, readEarlierRequests } from './before';
import { judgeClient, judgeCrash, meantBy } from './client-errors';
import { confirmPort, findUnprovenPort, judgePort } from './listeners';
import { findLoggedConnection } from './logged-hosts';
import type { LogVerdict } from './logged-swarm';
import { LoggedSwarm } from './logged-swarm';
import type { Outage, RisenErrors } from './outages';
import { explainOutage } from './outages';
import { findRemovedSites } from './removed-sites';
import type { Deployment, Repeat } from './repeats';
import { findRepeats, judgeRepeats } from './repeats';
import { findProxy } from './route-requests';
import { complaintIn, patternOf } from './signs';

export interface LogEvidence {
  readonly tried: readonly TriedConnection[];
  /** For each failure that a log shows, by the connection's key: the line, unless the failure's cause quotes it. */
  readonly quotes: ReadonlyMap<string, Message>;
  /** For each route with logged requests, the share of its good answers. The failing ones come first. */
  readonly visits: readonly Message[];
  /** The routes whose access log shows that they fail, by their keys. */
  readonly outages: ReadonlyMap<string, Outage>;
  /** True if errors concern a server that may still be starting. A later look decides. */
  readonly isSettling: boolean;
  /** The keys of the connections whose servers may only be starting. */
  readonly recovering: readonly string[];
  readonly unread: readonly Unchecked[];
  /** The keys of the connections whose logs may show a failure, even if that isn't sure yet. */
  readonly doubted: readonly string[];
  /** The worst repeated error of each service, among those that belong to no connection. */
  readonly errors: readonly RepeatedError[];
  readonly removedSites: readonly RemovedSite[];
}

interface EvidenceOptions {
  readonly isContainer?: (service: Service) => boolean;
  /** Selects the connections to judge. The others only keep their requests apart from those of the selected routes. */
  readonly concerns?: (connection: TriedConnection) => boolean;
  /** The services whose logs are searched for any repeated error. */
  readonly searched?: readonly Service[];
  readonly deployment?: Deployment | undefined;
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
  { isContainer = () => false, concerns = () => true, searched = [], deployment }: EvidenceOptions = {},
): Promise<LogEvidence> {
  const declared = all.filter(concerns);
  const logged = new LoggedSwarm(swarm);
  const { names, requests } = chooseLogs(declared, searched, logged, isContainer);
  const read = skipSilentNodes(readLogs, swarm);
  if (requests.length > 0) logged.logs = await read(requests);
  await readEarlierRequests(
    requests.filter(({ isProxy }) => isProxy),
    deployment?.startedAt,
    logged,
    read,
  );

  const { byRoute, unread } = collectAnswers(all, logged);
  const routes = judgeRoutes(declared, byRoute, logged);
  const served = listServed(declared, routes, deployment);
  // An outside host matters as much as the visitors notice it.
  const isHandled = ({ service, host, leadsTo = [] }: TriedConnection) =>
    served.has(service) && leadsTo.length === 0 && host.includes('.') && !logged.isOwnHost(host);
  const calls = Map.groupBy(
    declared.filter((one) => isByName(one) && (one.kind === 'upstream' || !isHandled(one))),
    ({ service }) => service,
  );
  const ofClients = new Map([...calls].flatMap(([client, own]) => [...judgeClient(client, own, logged)]));
  const { found, others } = searchLogs(searched, calls, logged, deployment);
  const tried = [...new Set([...declared, ...found.keys()])];
  const verdicts = tried.map(
    (one) => found.get(one) ?? chooseVerdict(one, ofClients.get(one), routes.get(one), logged),
  );

  const allCalls = Map.groupBy(tried.filter(isByName), ({ service }) => service);
  const outages = new Map<string, Outage>();
  const risen: RisenErrors[] = [];
  for (const [route, { answers, verdict }] of routes) {
    if (!verdict?.failing) continue;

    const { outage, errors } = await explainOutage(route, answers, verdict, allCalls, logged, read);
    outages.set(connectionKey(route), outage);
    risen.push(...errors);
  }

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

  // The problem about a faulty proxy has said why it complains, and one about a route has the errors that rose with it.
  const faulty = new Set(
    corrected.flatMap(
      ({ result, fault }) => (result === 'fails' && fault?.kind !== 'networks' && fault?.service) || [],
    ),
  );
  const isExplained = ({ service: { Spec }, text }: Repeat) =>
    faulty.has(Spec.Name) ||
    risen.some(({ service, patterns }) => service === Spec.Name && patterns.has(patternOf(text)));
  const unexplained = others.filter((repeat) => !isExplained(repeat));
  const { errors, undecided } = await judgeRepeats(unexplained, served, logged, read, deployment);

  const unseen = [...routes.values()].flatMap(({ answers, verdict }) =>
    deployment && !verdict ? (describeUnseen(answers, swarm.now) ?? []) : [],
  );
  const news = [...undecided, ...describeDoubts([...routes.values()]), ...unseen.map(({ line }) => line)];
  const recovering = tried.filter(({ result }, at) => verdicts[at]?.isSettling && result !== 'fails');

  return {
    errors,
    removedSites: searched.filter(readsRouteLabels).flatMap((proxy) => findRemovedSites(proxy, all, logged)),
    tried: corrected,
    quotes,
    outages,
    visits: describeRoutes([...routes.values()], deployment),
    isSettling: undecided.length > 0 || unseen.some(({ isSettling }) => isSettling) || recovering.length > 0,
    recovering: recovering.map(connectionKey),
    unread: [...news.map(markAsNews), ...describeUnread(names, logged), ...unread],
    doubted: tried.flatMap((one, at) => (verdicts[at]?.isSettling === undefined ? [] : connectionKey(one))),
  };
}

const skipSilentNodes =
  (readLogs: ReadLogs, { silentNodes = [] }: LoggedSwarm['swarm']): ReadLogs =>
  (requests) =>
    readLogs(requests.filter(({ node = '' }) => !silentNodes.includes(node)));

interface JudgedRoute {
  readonly answers: RouteAnswers;
  readonly verdict: RouteVerdict | undefined;
}

const judgeRoutes = (
  tried: readonly TriedConnection[],
  byRoute: ReadonlyMap<TriedConnection, RouteAnswers>,
  logged: LoggedSwarm,
): Map<TriedConnection, JudgedRoute> =>
  new Map(
    tried.flatMap((route) => {
      const answers = byRoute.get(route);
      return answers ? [[route, { answers, verdict: judgeAnswers(route, answers, logged) }] as const] : [];
    }),
  );

/** Returns the services whose visitors get good answers, on every route that leads to them. */
function listServed(
  tried: readonly TriedConnection[],
  routes: ReadonlyMap<TriedConnection, JudgedRoute>,
  deployment: Deployment | undefined,
): Set<string> {
  const judged = [...routes.values()];
  const working = judged.filter(
    ({ answers, verdict }) => !verdict && answers.requests.some(({ status }) => status < 400),
  );
  const asked = deployment?.sitesAnswer ? tried.filter(({ kind }) => kind !== 'reference') : [];
  const failing = new Set(judged.flatMap(({ answers, verdict }) => (verdict ? answers.behind : [])));

  const names = [...working.flatMap(({ answers }) => answers.behind), ...asked.flatMap(({ leadsTo = [] }) => leadsTo)];
  return new Set(names.filter((name) => !failing.has(name)));
}

/** Returns one statement for each route, also if it has several servers. */
function describeRoutes(routes: readonly JudgedRoute[], deployment: Deployment | undefined): Message[] {
  const failsNow = ({ verdict }: JudgedRoute) => Number(verdict?.failing !== undefined);
  const statements = routes
    .toSorted((a, b) => failsNow(b) - failsNow(a))
    .flatMap(({ answers, verdict }) => describeRoute(answers, verdict, deployment?.firstWrite));
  return [...new Map(statements.map((statement) => [english(statement), statement])).values()];
}

function describeDoubts(routes: readonly JudgedRoute[]): Message[] {
  const listSites = (doubt: RouteAnswers['doubt']) =>
    shortList(routes.flatMap(({ answers }) => (answers.doubt === doubt ? answers.site : [])));
  const closed = listSites('refuses');
  const redirecting = listSites('redirects');

  const doubts: Message[] = [];
  if (closed)
    doubts.push(
      say("These sites refuse every request, and the access log doesn't show whether they did before: {0}.", closed),
    );
  if (redirecting)
    doubts.push(
      say(
        "These sites now only redirect, and the access log doesn't show whether that is a loop: {0}. Follow the redirects with --wait and --url.",
        redirecting,
      ),
    );
  return doubts;
}

/** Returns the verdicts that only repeated errors or a crash show, and the repeated errors that are about no connection. */
function searchLogs(
  searched: readonly Service[],
  calls: ReadonlyMap<string, readonly TriedConnection[]>,
  logged: LoggedSwarm,
  deployment: Deployment | undefined,
) {
  const found = new Map<TriedConnection, LogVerdict>();
  const others: Repeat[] = [];

  for (const service of searched) {
    const { Name } = service.Spec;
    const known = [...(calls.get(Name) ?? [])];

    for (const repeat of findRepeats(service, logged, deployment?.firstSeen)) {
      if (meantBy(repeat.complaint, known, logged).length > 0) continue;

      const connection = findLoggedConnection(repeat, logged);
      const verdict = connection && judgeClient(Name, [connection], logged).get(connection);
      if (!connection || !verdict) others.push(repeat);
      else if (!known.some((one) => connectionKey(one) === connectionKey(connection))) {
        found.set(connection, verdict);
        known.push(connection);
      }
    }

    const crash = logged.crashOf(Name);
    const complaint = crash && complaintIn(crash.text);
    if (!crash || !complaint) continue;

    const line = { ...crash, service, complaint };
    const connection = meantBy(complaint, known, logged)[0] ?? findLoggedConnection(line, logged);
    const verdict = connection && judgeCrash(connection, line, crash.task, logged);
    if (connection && verdict) found.set(connection, verdict);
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
  const proxies = new Set([
    ...tried.flatMap((connection) => findProxy(connection, logged) ?? []),
    ...searched.filter(readsRouteLabels).map(({ Spec }) => Spec.Name),
  ]);
  const servers = new Set(listServers(tried));
  const routed = tried.filter((connection) => findProxy(connection, logged)).flatMap(({ leadsTo = [] }) => leadsTo);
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
    ...logRequestOf(task),
    isContainer: isContainer(logged.service(name)!),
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
  route: JudgedRoute | undefined,
  logged: LoggedSwarm,
): LogVerdict | undefined {
  const { answers, verdict: ofAnswers } = route ?? {};
  const ofPort = answers && reachesServer(answers) ? confirmPort(connection) : judgePort(connection, logged);

  const cause = [ofPort, ofClient].find((verdict) => verdict?.outcome.result === 'fails');
  if (cause) return { ...cause, detail: ofAnswers?.quote ?? (cause === ofPort ? cause.detail : undefined) };
  return ofAnswers ?? ofClient ?? ofPort ?? (answers && confirmRoute(connection, answers, logged));
}

function describeUnread(names: readonly string[], logged: LoggedSwarm): Message[] {
  const silent = names.filter(
    (name) => logged.tasksOf(name).length > 0 && logged.logsOf(name).every(({ lines }) => lines.length === 0),
  );
  const byDriver = Map.groupBy(silent, (name) => {
    const driver = logged.tasksOf(name)[0]?.Spec.LogDriver?.Name ?? '';
    return readableDrivers.includes(driver) ? undefined : driver;
  });

  const unfinished = shortList(names.filter((name) => logged.logsOf(name).some(({ isUnfinished }) => isUnfinished)));
  const partly = unfinished
    ? [say('The logs of these services broke off, so their newest errors may be missing: {0}.', unfinished)]
    : [];

  const unread = [...byDriver].flatMap(([driver, own]) => {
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
  return [...unread, ...partly];
}
