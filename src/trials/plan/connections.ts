// Tries a stack's connections before and after its deployment, and formats the results for the plan.

import { groupBy } from '../../formats/collections';
import { hiddenValue } from '../../formats/credentials';
import type { FileLine } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import type { ClusterView } from '../../stack/checks';
import { causeKey } from '../connections/causes';
import type { ComparedConnections, ConnectionChange } from '../connections/compare';
import type { Connection, TriedConnection } from '../connections/connection';
import type { ExampleValues } from '../connections/invented';
import type { MapService } from '../connections/map/connection-map';
import type { ServiceScope } from '../connections/try-all';
import { compareAroundChange } from '../connections/try-all';
import {
  connectionCodes,
  connectionData,
  connectionLine,
  connectionNotes,
  distinctBrokenConnections,
  isNewlyBroken,
} from '../connections/words';
import type { TrialCluster } from '../copy/trial-cluster';

export interface BrokenConnection
  extends Pick<TriedConnection, 'kind' | 'service' | 'host' | 'leadsTo' | 'question' | 'fault'> {
  /** Equal for the connections that share one cause. */
  readonly causeKey?: string;
  /** True if the deployment breaks the connection, or adds it in a broken state. */
  readonly isNew: boolean;
  /** The level and code of the matching entry of `connectionChanges`. Set only if `isNew` is true. */
  readonly level?: ConnectionChange['level'];
  readonly code?: ConnectionChange['code'] | undefined;
  /** The message that names the connection and the cause of its failure. */
  readonly message: string;
  readonly fix: string;
  /** The codes that `check` uses for the same problem. */
  readonly codes: readonly string[];
  /** The position of the matching finding of `check`, or else of the declaration. */
  readonly place?: FileLine | undefined;
}

export interface PlannedConnections {
  /** The connections of the stack, and those of other stacks that it changes, with their results after and `before`. */
  readonly connections?: readonly ReturnType<typeof connectionData>[];
  /** The failing connections, with each problem listed once. Newly broken connections come first. */
  readonly brokenConnections?: readonly BrokenConnection[];
  /** What the change does to connections, worst first. `broken` and `taken` are in `brokenConnections` too. */
  readonly connectionChanges?: readonly ConnectionChange<string>[];
  /**
   * Notes for the plan: the host names that resolve to several services, the counts of connections, and the
   * reasons why some aren't fully checked.
   */
  readonly connectionNotes?: readonly string[];
  /** The same results without words, and the services at their ends, for maps. No output includes this field. */
  readonly compared?: ComparedConnections & { readonly services: readonly MapService[] };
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
  words: (message: Message) => string,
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
      return { ...plannedConnections(own, words), compared: { ...own, services } };
    });
  };
}

const servicesOn = ({ service, leadsTo = [], proxy = service }: TriedConnection) => [service, ...leadsTo, proxy];

/** Returns the group of the service that declares a connection, or else of its server or proxy, or else the first. */
function groupOf(connection: TriedConnection, groups: readonly ReadonlySet<string>[]) {
  const [group] = servicesOn(connection).flatMap((name) => groups.filter((names) => names.has(name)));
  return group ?? groups[0];
}

export function plannedConnections(
  { connections, changes }: ComparedConnections,
  words: (message: Message) => string,
): PlannedConnections {
  const changesByConnection = new Map(changes.map((change) => [change.connection, change]));
  // The changed connections come first, so that both lists name the same connection for a problem.
  const failing = distinctBrokenConnections([...changesByConnection.keys(), ...connections]);

  const brokenConnections = failing.map((broken): BrokenConnection => {
    const { kind, service, host, leadsTo, fix, question, fault } = broken;
    const change = changesByConnection.get(broken);
    return {
      kind,
      service,
      host,
      leadsTo,
      fault,
      causeKey: causeKey(broken),
      isNew: isNewlyBroken(broken),
      level: change?.level,
      code: change?.code,
      message: words(connectionLine(broken)),
      fix: fix ? words(fix) : '',
      codes: connectionCodes(broken),
      question,
    };
  });

  return {
    connections: connections.map((connection) => connectionData(connection, words)),
    brokenConnections,
    connectionChanges: changes.map(({ connection: _, message, fix, ...change }) => ({
      ...change,
      message: words(message),
      fix: fix && words(fix),
    })),
    connectionNotes: connectionNotes(connections).map(words),
  };
}
