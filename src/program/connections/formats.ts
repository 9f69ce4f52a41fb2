import { groupBy } from '../../formats/collections';
import { english } from '../../formats/message';
import { oneLineIn } from '../../formats/one-line';
import { connectionCounts, connectionData, connectionTitle, openReason } from '../../trials/connections/words';
import type { ConnectionMap } from '../../trials/map/connection-map';
import { addressText, arrowStatuses, connectionMap, statusOf } from '../../trials/map/connection-map';
import type { UnreadStack } from '../../trials/project/complete-stacks';
import { paragraphs } from '../../trials/project/formats';
import type { DeclaredConnection } from '../../trials/project/stack-connections';
import { shownPath } from '../project';
import type { FoundConnections } from './sources';

/** Returns the map of the chosen stacks, with the services of other stacks that their connections pass. */
export function mapOf({ connections, services, stacks }: FoundConnections): ConnectionMap<DeclaredConnection> {
  const { boxes, arrows } = connectionMap(connections, services);
  const ends = new Set(arrows.flatMap(({ from, to }) => [from, to]));

  return { arrows, boxes: boxes.filter(({ id, stack = '' }) => !stacks || stacks.includes(stack) || ends.has(id)) };
}

const placeOf = ({ declaration }: DeclaredConnection): string | undefined =>
  declaration && `${shownPath(declaration.file)}:${declaration.line}`;

/** Returns the JSON form. An arrow names its connections by their positions in `connections`. */
export function connectionsData(found: FoundConnections): object {
  const { source, connections, refused, failures, assumed, leftOut } = found;
  const { boxes, arrows } = mapOf(found);
  const positions = new Map(connections.map((connection, index) => [connection, index]));

  return {
    source,
    connections: connections.map((connection) => ({
      ...connectionData(connection),
      declaration: undefined,
      status: statusOf(connection),
      place: placeOf(connection),
    })),
    boxes,
    arrows: arrows.map((arrow) => ({ ...arrow, connections: arrow.connections.map((one) => positions.get(one)) })),
    refused,
    failures,
    assumed,
    leftOut,
  };
}

export const refusalLine = ({ stack, error }: UnreadStack): string =>
  `The stack ${stack} can't be deployed, so its connections aren't checked: ${error}`;

const indented = (line: string): string => `  ${line}`;
const section = (title: string, lines: readonly string[]) =>
  lines.length > 0 ? [`${title}:`, ...lines.map(indented)] : [];

export function connectionsText(found: FoundConnections): string {
  const { connections, services, refused, failures, assumed, leftOut } = found;
  const stackOf = new Map(services.map(({ name, stack }) => [name, stack]));
  const width = Math.max(...[...new Set(connections.map(statusOf))].map(({ length }) => length));

  const rankOf = (connection: DeclaredConnection) => arrowStatuses.indexOf(statusOf(connection));
  const worstFirst = connections.toSorted((a, b) => rankOf(b) - rankOf(a) || a.service.localeCompare(b.service, 'en'));
  const stacks = [...groupBy(worstFirst, ({ service }) => stackOf.get(service))].map(([stack, own]) => {
    const lines = own.flatMap((connection) => connectionLines(connection, width));
    return section(stack === undefined ? 'Services without a stack' : `Stack ${stack}`, lines);
  });

  const refusals = refused.map((stack) => {
    const [first = '', ...rest] = refusalLine(stack).split('\n');
    return [first, ...rest.map(indented)];
  });
  const failing = failures.map(({ message }) => message);

  return paragraphs(
    oneLineIn([
      [headlineOf(found), ...countLines(found)],
      ...refusals,
      ...stacks,
      section("Services that wouldn't run", failing),
      section('Assumed to be set up by these commands', assumed),
      leftOut,
    ]),
  );
}

function headlineOf({ source, stacks = [] }: FoundConnections): string {
  if (source === 'files') {
    const subject = stacks.length === 1 ? `the stack ${stacks[0]}` : `${stacks.length} stacks`;
    return `Connections in the files of ${subject}, tested on a simulated swarm`;
  }

  const subject = stacks.length === 1 ? `stack ${stacks[0]}` : 'services';
  return `Connections of the running ${subject}, tested on a copy of the swarm`;
}

function countLines({ connections, refused }: FoundConnections): string[] {
  if (connections.length === 0) {
    return refused.length > 0 ? [] : ['No service publishes a port, has a route, or names another service.'];
  }

  const failing = connections.filter(({ result }) => result === 'fails').length;
  const others = connectionCounts(connections);
  const sentences = others ? [english(others)] : [];
  if (failing > 0) sentences.unshift(failing === 1 ? '1 connection fails.' : `${failing} connections fail.`);

  return [sentences.join(' ')];
}

function connectionLines(connection: DeclaredConnection, width: number): string[] {
  const { isPartial, code, fix } = connection;
  const head = [statusOf(connection).padEnd(width), english(connectionTitle(connection)), placeOf(connection)];

  const details = stepLines(connection);
  const reason = isPartial ? openReason(connection) : connection.cause;
  if (reason) details.push(code ? `${english(reason)} [${code}]` : english(reason));
  if (fix) details.push(`fix: ${english(fix)}`);

  return [head.filter(Boolean).join('  '), ...details.map((line) => `${' '.repeat(width)}    ${line}`)];
}

/** Returns the way of a request that passes a proxy. The title already shows the way of a direct one. */
function stepLines({ proxy, hops = [] }: DeclaredConnection): string[] {
  if (hops.length < (proxy === undefined ? 2 : 1)) return [];

  const steps = hops.map(({ host, port, service }) => {
    const address = addressText(host ?? service, port);
    return host && service && host !== service ? `${address} (${service})` : address;
  });
  return [`steps: ${steps.join(' → ')}`];
}
