// Keeps a connection broken after its server is removed, as a plan does. A single trial only sees an unknown name.
import type { Service } from '../../api';
import { say } from '../../formats/message';
import { noTask } from '../../rules/connections/no-task';
import { unknownName } from '../../rules/names/unknown-name';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import { fails } from '../../trials/connections/outcomes';

export interface TriedSwarm {
  readonly tried: readonly TriedConnection[];
  /** The keys of the connections in specs that their services surely use. */
  readonly surelyUsed?: ReadonlySet<string>;
  /** The services by name. */
  readonly services: ReadonlyMap<string, Service>;
}

/** Returns the later results, in which each name whose services were removed since the earlier ones fails. */
export function withRemovedServers(earlier: TriedSwarm, later: TriedSwarm): readonly TriedConnection[] {
  const orphans = earlier.tried.filter(
    (connection) => hasLostServers(connection, later) && isUsed(connection, earlier),
  );
  if (orphans.length === 0) return later.tried;

  const results = new Map(later.tried.map((connection) => [connectionKey(connection), connection]));
  for (const orphan of orphans) {
    const key = connectionKey(orphan);
    const now = results.get(key);
    // A trial doesn't list a bare word such as `DB_HOST=db` unless a service has that name.
    const isDeclared = now !== undefined || containerOf(earlier, orphan) === containerOf(later, orphan);
    if (isDeclared && !now?.leadsTo?.length && now?.code !== noTask.code) results.set(key, withoutServer(orphan));
  }

  return [...results.values()];
}

function hasLostServers({ kind, leadsTo = [] }: TriedConnection, { services }: TriedSwarm): boolean {
  const isName = kind === 'reference' || kind === 'upstream';
  return isName && leadsTo.length > 0 && !leadsTo.some((name) => services.has(name));
}

function isUsed(connection: TriedConnection, { surelyUsed }: TriedSwarm): boolean {
  const { kind, result } = connection;
  if (result === 'fails') return true;
  return kind === 'upstream' ? result === 'works' : surelyUsed?.has(connectionKey(connection)) === true;
}

const containerOf = ({ services }: TriedSwarm, { service }: TriedConnection): string =>
  JSON.stringify(services.get(service)?.Spec.TaskTemplate.ContainerSpec);

function withoutServer(connection: TriedConnection): TriedConnection {
  const { service, host, port, leadsTo = [] } = connection;
  const cause = say('The name {0} belonged to {1}, which was removed.', host, leadsTo.join(', '));
  const fix = say(
    'Create the removed service again, or remove the host name {0} from the settings of {1}.',
    host,
    service,
  );
  return { ...connection, ...fails(unknownName.code, cause, fix), isPartial: undefined, hops: [{ host, port }] };
}
