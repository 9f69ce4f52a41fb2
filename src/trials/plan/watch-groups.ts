// Tries a stack's connections before and after its deployment.

import { hiddenValue } from '../../formats/credentials';
import { stackOf } from '../../observation/observation';
import type { ClusterView } from '../../stack/checks';
import type { Connection, TriedConnection } from '../connections/connection';
import type { ServiceHints } from '../connections/copy-view';
import type { ExampleValues } from '../connections/invented';
import type { ServiceScope } from '../connections/try-all';
import { compareAroundChange } from '../connections/try-all';
import type { TrialCluster } from '../copy/trial-cluster';
import type { PlannedConnections } from './plan';

interface WatchOptions {
  readonly cluster?: ClusterView | undefined;
  /** The changed services. */
  readonly scope: ServiceScope;
  readonly examplesOf?: ExampleValues;
  readonly hintsOf?: ServiceHints;
}

/**
 * Tries the connections now. The returned function tries them again, and gives one result for each group of service
 * names. It may advance the clock, so call it last.
 */
export async function watchGroups(
  trial: TrialCluster,
  { cluster, scope, examplesOf, hintsOf }: WatchOptions,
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
  const compare = await compareAroundChange(trial, scope, isHidden, examplesOf, hintsOf);
  return async (groups) => {
    const compared = await compare();
    const connections = Map.groupBy(compared.connections, (connection) => groupOf(connection, groups));
    const changes = Map.groupBy(compared.changes, ({ connection }) => groupOf(connection, groups));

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
