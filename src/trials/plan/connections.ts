// Tries a stack's connections before and after its deployment.

import { groupBy } from '../../formats/collections';
import { hiddenValue } from '../../formats/credentials';
import { stackOf } from '../../observation/observation';
import type { Problem } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { brokenConnection } from '../../rules/connections/broken-connection';
import type { ClusterView } from '../../stack/checks';
import { causeKey } from '../connections/causes';
import type { ComparedConnections, ConnectionChange } from '../connections/compare';
import type { Connection, TriedConnection } from '../connections/connection';
import type { ExampleValues } from '../connections/invented';
import type { MapService } from '../connections/map/connection-map';
import type { ServiceScope } from '../connections/try-all';
import { compareAroundChange } from '../connections/try-all';
import { connectionCodes, connectionLine, distinctBrokenConnections, isNewlyBroken } from '../connections/words';
import type { TrialCluster } from '../copy/trial-cluster';

export interface PlannedConnections extends ComparedConnections {
  readonly services: readonly MapService[];
}

interface WatchOptions {
  readonly cluster?: ClusterView | undefined;
  /** The changed services. */
  readonly scope: ServiceScope;
  readonly examplesOf?: ExampleValues;
}

/**
 * Tries the connections now. The returned function tries them again, and gives one result for each group of service
 * names. It may advance the clock, so call it last.
 */
export async function watchGroups(
  trial: TrialCluster,
  { cluster, scope, examplesOf }: WatchOptions,
): Promise<(groups: readonly ReadonlySet<string>[]) => Promise<PlannedConnections[]>> {
  const variables = new Map(cluster?.services?.map(({ Spec }) => [Spec.Name, Spec.TaskTemplate.ContainerSpec?.Env]));
  // If the snapshot hides a variable, the copy uses the stack files' value, so the host that the real service uses now
  // is unknown.
  const isHidden = ({ service, declaredIn, host }: Connection) => {
    if (declaredIn.kind !== 'variable') return false;

    const { name } = declaredIn;
    const pairs = variables.get(service) ?? [];
    return pairs.some(
      (pair) => pair.startsWith(`${name}=`) && pair.includes(hiddenValue) && !pair.includes(host, name.length),
    );
  };

  const former = trial.all('service');
  const compare = await compareAroundChange(trial, scope, isHidden, examplesOf);
  return async (groups) => {
    const compared = await compare();
    const connections = groupBy(compared.connections, (connection) => groupOf(connection, groups));
    const changes = groupBy(compared.changes, ({ connection }) => groupOf(connection, groups));

    const stacks = new Map(
      [...former, ...trial.all('service')].map((service) => [service.Spec.Name, stackOf(service)]),
    );

    return groups.map((group) => {
      const own = { connections: connections.get(group) ?? [], changes: changes.get(group) ?? [] };
      const ends = [...own.connections, ...own.changes.map(({ connection }) => connection)].flatMap(servicesOn);
      const services = [...new Set([...group, ...ends])].map((name) => ({ name, stack: stacks.get(name) }));
      return { ...own, services };
    });
  };
}

const servicesOn = ({ service, leadsTo = [], proxy = service }: TriedConnection) => [service, ...leadsTo, proxy];

/** Returns the group of the service that declares a connection, or else of its server or proxy, or else the first. */
function groupOf(connection: TriedConnection, groups: readonly ReadonlySet<string>[]) {
  const [group] = servicesOn(connection).flatMap((name) => groups.filter((names) => names.has(name)));
  return group ?? groups[0];
}

/** A connection that fails, or that a change affects in another way. */
export interface ConnectionProblem extends Problem {
  readonly kind: 'connection';
  readonly connection: TriedConnection;
  /** Absent if the connection didn't get worse. */
  readonly change?: ConnectionChange | undefined;
}

export const isConnectionProblem = (problem: Problem): problem is ConnectionProblem => problem.kind === 'connection';

export const isBrokenConnection = (problem: Problem): problem is ConnectionProblem =>
  isConnectionProblem(problem) && problem.connection.result === 'fails';

/** Returns one problem for each service and cause. Those of the change come first. */
export function findConnectionProblems({
  connections = [],
  changes = [],
}: Partial<ComparedConnections> = {}): ConnectionProblem[] {
  const changesByConnection = new Map(changes.map((change) => [change.connection, change]));
  const failing = distinctBrokenConnections([...changesByConnection.keys(), ...connections]);
  const others = changes.filter(({ connection }) => connection.result !== 'fails');

  return [
    ...failing.map((connection) => brokenProblem(connection, changesByConnection.get(connection))),
    ...others.map(changeProblem),
  ];
}

function changeProblem(change: ConnectionChange): ConnectionProblem {
  const { connection, code, level, message, fix } = change;
  return {
    kind: 'connection',
    code,
    severity: level ? 'warning' : 'note',
    level,
    clause: causeOf(change)?.clause,
    services: [connection.service],
    host: connection.host,
    message,
    fix,
    connection,
    change,
  };
}

export function brokenProblem(connection: TriedConnection, change?: ConnectionChange): ConnectionProblem {
  const culprit = connection.fault?.service;
  const isOld = !isNewlyBroken(connection);
  return {
    kind: 'connection',
    code: change?.code ?? brokenConnection.code,
    otherCodes: connectionCodes(connection),
    severity: 'warning',
    level: isOld ? undefined : (change?.level ?? brokenConnection.level),
    clause: 'a connection would fail',
    isOld,
    services: [connection.service],
    subject: culprit === undefined ? undefined : { name: culprit },
    host: connection.host,
    cause: causeKey(connection),
    message: connectionLine(connection),
    fix: connection.fix,
    connection,
    change,
  };
}
