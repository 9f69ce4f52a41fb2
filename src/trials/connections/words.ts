// Sorts and formats the results of connection tests, for plans, the doctor and the editor's confirmation dialogs.
import { causeCodesFor } from '../../diagnosis/causes';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import type { Connection, TriedConnection } from './connection';

/** Returns true if a change breaks a connection, or adds a connection that is broken. */
export const isNewlyBroken = ({ result, before }: TriedConnection): boolean => result === 'fails' && before !== 'fails';

/**
 * Returns the broken connections, with each problem listed once per service. Those that the change breaks come first.
 */
export function distinctBrokenConnections(connections: readonly TriedConnection[]): TriedConnection[] {
  const broken = connections
    .filter(({ result }) => result === 'fails')
    .sort((a, b) => Number(isNewlyBroken(b)) - Number(isNewlyBroken(a)));
  return [...groupBy(broken, ({ service, cause }) => `${service} ${english(cause!)}`).values()].map(
    ([first]) => first!,
  );
}

/** Returns the working connections whose name leads to several services. Their `cause` says so. */
export const sharedNameConnections = (connections: readonly TriedConnection[]): TriedConnection[] =>
  connections.filter(({ result, cause }) => result === 'works' && cause);

/** Formats a connection and the place that declares it: "shop_web → db:5432 (DB_URL)". */
export function connectionTitle({
  kind,
  service,
  host,
  port,
  targetPort = 0,
  router = '',
  declaredAt,
}: Connection): Message {
  if (kind === 'route') return say('Route {0} → {1}', router, service);
  if (kind === 'port') return say('Published port {0} → {1}:{2}', port ?? '*', service, targetPort);
  return say('{0} → {1} ({2})', service, port === undefined ? host : `${host}:${port}`, declaredAt);
}

/** Returns a connection's title with the cause of its result. */
export const connectionLine = (connection: TriedConnection): Message =>
  connection.cause ? say('{0}: {1}', [connectionTitle(connection)], [connection.cause]) : connectionTitle(connection);

/** Counts the connections that aren't broken: "14 connections work, 3 not checked." Undefined if there are none. */
export function connectionCounts(connections: readonly TriedConnection[]): Message | undefined {
  const working = connections.filter(({ result }) => result === 'works');
  const unchecked = connections.filter(({ result }) => result === 'not checked').length;
  if (working.length === 0) {
    if (unchecked === 0) return undefined;
    return unchecked === 1 ? say('1 connection is not checked.') : say('{0} connections are not checked.', unchecked);
  }
  const work = working.length === 1 ? say('1 connection works') : say('{0} connections work', working.length);
  const counts = unchecked === 0 ? say('{0}.', [work]) : say('{0}, {1} not checked.', [work], unchecked);
  const partial = working.filter(({ isPartial }) => isPartial).length;
  return partial === 0 ? counts : say('{0} For {1}, only the name and the network were tried.', [counts], partial);
}

const checkCodes: Readonly<Record<string, readonly string[]>> = {
  'no-shared-network': ['no-shared-network'],
  'wrong-network': ['proxy-network', 'wrong-network-label', 'no-shared-network'],
  'unknown-name': ['unknown-name', 'ignored-name'],
  'proxy-error': ['unknown-entry-point'],
};

/** Returns the codes that `check` and `doctor` use for a broken connection's problem. */
export const connectionCodes = ({ code = '' }: TriedConnection): readonly string[] => [
  ...new Set([...(checkCodes[code] ?? []), ...causeCodesFor('check', code), ...causeCodesFor('doctor', code)]),
];

/** Converts a connection for JSON output. `words` formats its messages. */
export function connectionData(connection: TriedConnection, words: (message: Message) => string = english) {
  const { cause, fix, ...rest } = connection;
  return { ...rest, title: words(connectionTitle(connection)), cause: cause && words(cause), fix: fix && words(fix) };
}
