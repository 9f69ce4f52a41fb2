// Turns the results of connection tests into the doctor's problems.

import type { Service } from '../../api';
import type { Observation, SwarmProblem } from '../../diagnosis';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { editFix, joinSentences } from '../../observation/fixes';
import { stackOf } from '../../observation/observation';
import { replicasOf } from '../../observation/slots';
import { aboutService, theSwarm } from '../../observation/swarm-problem';
import { describeBrokenConnection, levelOfBrokenConnection } from '../../rules/connections/broken-connection';
import { noTask } from '../../rules/connections/no-task';
import { gossipPortClosed } from '../../rules/networks/gossip-port-closed';
import { mutualWait } from '../../rules/tasks/mutual-wait';
import { failuresByService } from '../analysis/merge-running';
import type { CauseGroup } from '../connections/causes';
import { groupByCause } from '../connections/causes';
import type { TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import { isSite, nameSite } from '../connections/logs/visits';
import { foldPortRanges } from '../connections/port-ranges';
import {
  connectionCodes,
  connectionLine,
  connectionTitle,
  distinctBrokenConnections,
  reasonLines,
} from '../connections/words';
import { joinOutages } from './outages';
import type { Connections, ExaminedProblem } from './report';

/** Adds a problem for each cause of broken connections. The connection of a failing client goes into that client's problem. */
export function withBrokenConnections(
  problems: readonly SwarmProblem[],
  { tried: connections, quotes, outages }: Connections,
  { services = [] }: Observation,
): SwarmProblem[] {
  const byName = new Map(services.map((service) => [service.Spec.Name, service]));
  const failures = failuresByService(problems);
  const reported = new Set(problems.flatMap(({ code, serviceIDs = [] }) => serviceIDs.map((id) => `${code} ${id}`)));
  const isReported = (connection: TriedConnection) => {
    const servers = (connection.leadsTo ?? []).flatMap((name) => byName.get(name) ?? []);
    // If the server has replicas but no running task, another problem already reports that.
    if (connection.code === noTask.code) return servers.some((server) => replicasOf(server) > 0);
    if (connection.code === gossipPortClosed.code && problems.some(({ code }) => code === gossipPortClosed.code))
      return true;
    return connectionCodes(connection).some((code) => servers.some(({ ID }) => reported.has(`${code} ${ID}`)));
  };
  const failureOf = ({ kind, service }: TriedConnection) =>
    kind === 'reference' || kind === 'upstream' ? failures.get(byName.get(service)?.ID ?? '') : undefined;
  const quoteOf = (connection: TriedConnection) => quotes?.get(connectionKey(connection));
  const outageOf = (connection: TriedConnection) => outages?.get(connectionKey(connection));
  const broken = connections.filter(
    (connection) => connection.result === 'fails' && (outageOf(connection) || !isReported(connection)),
  );
  const byClient = Map.groupBy(broken, (connection) => (outageOf(connection) ? undefined : failureOf(connection)));
  const lostSites = Map.groupBy(
    connections.filter((connection) => connection.code === noTask.code && isSite(connection)),
    ({ fault }) =>
      problems.find(
        ({ level, serviceIDs }) =>
          level === 'failure' && serviceIDs?.includes(byName.get(fault?.service ?? '')?.ID ?? ''),
      ),
  );
  const withSites = (problem: SwarmProblem): SwarmProblem => {
    const sites = lostSites
      .get(problem)
      ?.map((route) => ({ name: nameSite(route, byName.get(route.service)), isDown: true }));
    return sites ? { ...problem, sites } : problem;
  };
  const unserved = Map.groupBy(
    connections.filter((connection) => connection.code === noTask.code && isReported(connection)),
    failureOf,
  );
  const explained = problems.map((problem): SwarmProblem => {
    const own = distinctBrokenConnections(byClient.get(problem) ?? []);
    const isToOther = ({ service, leadsTo }: TriedConnection) => !leadsTo?.includes(service);
    const down = problem.code === mutualWait.code ? [] : (unserved.get(problem) ?? []).filter(isToOther);
    if (own.length + down.length === 0) return withSites(problem);
    const hints = [
      ...own.map((connection) =>
        quoteOf(connection)
          ? say('A connection fails: {0}', [connectionLine(connection)])
          : say('A connection fails on a simulated copy of the swarm: {0}', [connectionLine(connection)]),
      ),
      ...down.map((connection) => say('A server that the service needs is down: {0}', [connectionTitle(connection)])),
    ];
    return {
      ...withSites(problem),
      evidence: [...problem.evidence, ...hints],
      hints,
      fix: joinSentences(problem.fix, own[0]?.fix),
      question: own[0]?.question,
    };
  });
  const alone = groupByCause(byClient.get(undefined) ?? []).map((group) => problemOf(group, byName, quoteOf));
  return [...explained, ...joinOutages(alone, outageOf)];
}

/** The most connections that a problem's evidence names. JSON has all of them. */
const maxListed = 10;

/** Returns one problem for all connections with one cause. Its subject is the service that has to change. */
function problemOf(
  group: CauseGroup,
  byName: ReadonlyMap<string, Service>,
  quoteOf: (connection: TriedConnection) => Message | undefined,
): ExaminedProblem {
  const { connections, fault } = group;
  const first = connections[0]!;
  const isShared = connections.length > 1;
  const name = (isShared && fault?.service) || first.service;
  const service = byName.get(name);

  const cause = describeBrokenConnection(connectionTitle(first), group.cause);
  const affects = foldPortRanges(connections).map((connection) => ({
    title: connectionTitle(connection),
    service: connection.service,
  }));
  const sites = connections
    .filter(isSite)
    .map((route) => ({ name: nameSite(route, byName.get(route.service)), isDown: false }));
  const involved = connections.flatMap(({ service, leadsTo = [] }) => [service, ...leadsTo]);
  return {
    ...cause,
    ...(isShared && { message: say('{0} connections fail. {1}', connections.length, [group.cause]) }),
    ...editFix(group.fix ?? cause.fix, service && stackOf(service)),
    otherCodes: connectionCodes(first),
    level: levelOfBrokenConnection(sites),
    // A plain container has no row of its own.
    subject: service ? aboutService(service) : { ...theSwarm, name },
    evidence: [
      ...(isShared ? [affectedLine(affects.map(({ title }) => title))] : []),
      connections.map(quoteOf).find(Boolean) ?? copyNote,
    ],
    sites,
    affects,
    services: affects.map((affected) => affected.service),
    connections,
    serviceIDs: [...new Set([name, ...involved])].flatMap((other) => byName.get(other)?.ID ?? []),
    question: service && first.question,
  };
}

function affectedLine(titles: readonly Message[]): Message {
  const listed = titles.slice(0, maxListed);
  if (listed.length === titles.length) return say('Affects: {0}', listed);
  return say('Affects: {0}; and {1} more', listed, titles.length - listed.length);
}

const copyNote = say('This result comes from a simulated copy. No request was sent to your running services.');

/** Returns one line for each reason why connections weren't checked, and for each doubt that a partial result names. */
export function uncheckedConnections(connections: readonly TriedConnection[]): Message[] {
  const open = connections.filter(({ result, code }) => result === 'not checked' && code !== noTask.code);
  const partial = connections.filter(({ isPartial, code }) => isPartial && code);

  return [
    ...reasonLines(open, (line) => say("A connection wasn't checked: {0}", [line])),
    ...reasonLines(partial).map((line) => say('Partly checked: {0}', [line])),
  ];
}
