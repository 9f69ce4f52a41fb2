// A spec lists each port of a range such as `10000-10100` by itself, but the user wrote one line.
import type { PortConfig } from '../../api';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { TriedConnection } from './connection';

/** Maps each target port of a service to the first one of its range. */
export const findRangeStarts = memoizeByObject((ports: readonly PortConfig[]): ReadonlyMap<number, number> => {
  const starts = new Map<number, number>();
  for (const port of ports.map(({ TargetPort = 0 }) => TargetPort).sort((a, b) => a - b))
    starts.set(port, starts.get(port - 1) ?? port);
  return starts;
});

/** Identifies the port that comes `step` ports after a published one, and has the same result. */
function portKey(
  { service, port, targetPort = 0, result, code, isPartial, before, cause }: TriedConnection,
  step: number,
) {
  return [service, port && port + step, targetPort + step, result, code, isPartial, before, cause?.text].join(' ');
}

/** Replaces consecutive published ports with the same result by the first, whose title then names the range. */
export function foldPortRanges<Tried extends TriedConnection>(connections: readonly Tried[]): Tried[] {
  const keys = new Set(connections.filter(({ kind }) => kind === 'port').map((port) => portKey(port, 0)));

  return connections.flatMap((connection) => {
    if (connection.kind !== 'port') return [connection];
    if (keys.has(portKey(connection, -1))) return [];

    let portCount = 1;
    while (keys.has(portKey(connection, portCount))) portCount++;
    return [portCount > 1 ? { ...connection, portCount } : connection];
  });
}
