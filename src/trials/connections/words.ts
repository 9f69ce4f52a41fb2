// Sorts and formats the results of connection tests, for plans, the doctor and the editor's confirmation dialogs.

import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { placeText } from '../../formats/place';
import { joinSentences } from '../../observation/fixes';
import type { Cause } from '../../rules/cause';
import { codesMeantBy } from '../../rules/codes';
import { noSharedNetwork } from '../../rules/names/no-shared-network';
import { otherPort } from '../../rules/ports/other-port';
import { otherProtocol } from '../../rules/ports/other-protocol';
import { unknownPort } from '../../rules/ports/unknown-port';
import { oldClient } from '../../rules/routes/old-client';
import { unknownSetting } from '../../rules/routes/unknown-setting';
import { wrongService } from '../../rules/routes/wrong-service';
import { isOwnHost } from './collect';
import type { Connection, NextStep, TriedConnection } from './connection';
import { adviceFor, isOpen } from './next-steps';
import { unknownSettings } from './outcomes';
import { foldPortRanges } from './port-ranges';

/** Returns true if a change breaks a connection, or adds a connection that is broken. */
export const isNewlyBroken = ({ result, before }: TriedConnection): boolean => result === 'fails' && before !== 'fails';

/**
 * Returns the broken connections, with each problem listed once per service. Those that the change breaks come first.
 */
export function distinctBrokenConnections(connections: readonly TriedConnection[]): TriedConnection[] {
  const broken = connections
    .filter(({ result }) => result === 'fails')
    .sort((a, b) => Number(isNewlyBroken(b)) - Number(isNewlyBroken(a)));
  return [...Map.groupBy(broken, ({ service, cause }) => `${service} ${english(cause!)}`).values()].map(
    ([first]) => first!,
  );
}

/** Returns the working connections whose name leads to several services. Their `cause` says so. */
export const sharedNameConnections = (connections: readonly TriedConnection[]): TriedConnection[] =>
  connections.filter(({ result, code, cause }) => result === 'works' && cause && !code);

/** Formats a connection and the place that declares it: "shop_web → db:5432 (DB_URL)". */
export function connectionTitle({
  kind,
  service,
  host,
  port,
  targetPort = 0,
  portCount = 1,
  router = '',
  site,
  declaredIn,
}: Connection): Message {
  if (kind === 'route') return say('Route {0} → {1}', router, service);

  const range = (first: number) => (portCount > 1 ? `${first}-${first + portCount - 1}` : first);
  if (kind === 'port') return say('Published port {0} → {1}:{2}', port ? range(port) : '*', service, range(targetPort));

  const address = port === undefined ? host : `${host}:${port}`;
  // The line of a `proxy_pass` with a variable doesn't say which site it serves.
  if (site !== undefined) return say('Route {0} → {1} ({2})', site, address, placeText(declaredIn));

  return say('{0} → {1} ({2})', service, address, placeText(declaredIn));
}

/** Returns a connection's title with the cause of its result. */
export const connectionLine = (connection: TriedConnection): Message =>
  connection.cause ? say('{0}: {1}', [connectionTitle(connection)], [connection.cause]) : connectionTitle(connection);

/** Counts the connections that aren't broken: "14 connections work, 2 partly checked, 3 not checked." */
export function connectionCounts(connections: readonly TriedConnection[]): Message | undefined {
  const passed = connections.filter(({ result }) => result === 'works');
  const partial = passed.filter(({ isPartial }) => isPartial).length;
  const working = passed.length - partial;
  const unchecked = connections.filter(({ result }) => result === 'not checked').length;

  if (passed.length === 0) {
    if (unchecked === 0) return undefined;
    return unchecked === 1 ? say('1 connection is not checked.') : say('{0} connections are not checked.', unchecked);
  }

  const counts = [passedCounts(working, partial)];
  return unchecked === 0 ? say('{0}.', counts) : say('{0}, {1} not checked.', counts, unchecked);
}

function passedCounts(working: number, partial: number): Message {
  if (working === 0) {
    return partial === 1 ? say('1 connection is partly checked') : say('{0} connections are partly checked', partial);
  }

  const work = working === 1 ? say('1 connection works') : say('{0} connections work', working);
  return partial === 0 ? work : say('{0}, {1} partly checked', [work], partial);
}

function leadsOutside({ kind, leadsTo, hops = [] }: TriedConnection): boolean {
  if (kind === 'reference') return !leadsTo;

  const { host, service } = hops.at(-1) ?? {};
  return host !== undefined && service === undefined && !isOwnHost(host);
}

/** Returns why a connection isn't fully checked. */
export function openReason(connection: TriedConnection): Message {
  const { code, cause, isPartial, nextStep } = connection;
  if (cause && (code || !isPartial)) return cause;
  if (leadsOutside(connection))
    return say('The host is outside the swarm, so Swarmscope didn’t test whether it answers.');

  const ofPort = nextStep && portReasons[nextStep];
  return ofPort ?? say('Swarmscope found a network path to the service, but couldn’t test its port.');
}

const portReasons: Readonly<Partial<Record<NextStep, Message>>> = {
  'read-images': say('The request reaches the service, but Swarmscope doesn’t know which ports its image has.'),
  'confirm-port': say('The request reaches the service, but nothing confirms that it listens on this port.'),
  'name-port': say('The name leads to the service, but Swarmscope doesn’t know which port the client uses.'),
};

/** Matches the name of a router, service or middleware in a setting, and the position in a list. */
const ownNames = /(?<=^(?:tcp\.)?(?:routers|services|middlewares)\.)[^.]+|(?<=\.)\d+(?=\.|$)/g;

/** Works as `openReason` does, but names each unknown setting as it is called in any route. */
export function generalReason(connection: TriedConnection): Message {
  const reason = openReason(connection);
  const names = (connection.unknownSettings ?? []).map((name) => name.replace(ownNames, '*'));
  const { cause: general } = unknownSettings(String(reason.values[0]), names);

  return general?.text === reason.text ? general : reason;
}

/** The codes of partial results whose causes name a setting, a port or a route, and so differ in kind. */
const namingCodes = new Set([
  unknownSetting.code,
  otherPort.code,
  unknownPort.code,
  otherProtocol.code,
  wrongService.code,
]);

/** Returns one line for each kind of reason why these connections aren't fully checked, with its step. `single` words a lone one. */
export function reasonLines(connections: readonly TriedConnection[], single = (line: Message) => line): Message[] {
  const kindOf = (connection: TriedConnection) => {
    const isNaming = namingCodes.has(connection.code ?? '');
    return `${connection.nextStep} ${isNaming ? english(generalReason(connection)) : openReason(connection).text}`;
  };

  return [...Map.groupBy(foldPortRanges(connections), kindOf).values()].flatMap(([first, ...others]) => {
    if (!first) return [];

    const line = say('{0}: {1}', [connectionTitle(first)], [joinSentences(openReason(first), adviceFor(first))]);
    const count = [first, ...others].reduce((sum, { portCount = 1 }) => sum + portCount, 0);
    return others.length > 0 ? say('{0} connections, such as {1}', count, [line]) : single(line);
  });
}

/** Returns the codes of the causes that a broken connection is known to have. */
export function connectionCodes({
  code,
  preciseCode,
  fault,
}: Pick<TriedConnection, 'code' | 'preciseCode' | 'fault'>): readonly string[] {
  const ofFault = fault && causesOfFaults[fault.kind];
  return [...new Set([ofFault?.code ?? [], preciseCode ?? [], code ? codesMeantBy(code) : []].flat())];
}

const causesOfFaults: Readonly<Partial<Record<string, Cause>>> = {
  [oldClient.code]: oldClient,
  networks: noSharedNetwork,
};

/** Converts a connection for JSON output. `words` formats its messages. */
export function connectionData(connection: TriedConnection, words: (message: Message) => string = english) {
  // A route's ID quotes its proxy's settings, which may hold a token.
  const { routeID: _, servedPorts: __, subject: ___, hosts: ____, ...rest } = connection;
  const cause = isOpen(connection) ? openReason(connection) : connection.cause;
  const fix = adviceFor(connection);
  return {
    ...rest,
    declaredAt: placeText(connection.declaredIn),
    title: words(connectionTitle(connection)),
    cause: cause && words(cause),
    fix: fix && words(fix),
    nextStep: isOpen(connection) ? connection.nextStep : undefined,
  };
}
