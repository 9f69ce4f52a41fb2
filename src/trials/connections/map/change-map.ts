// Cuts out the part of the map that a change touches.
import type { ComparedConnections, ConnectionChange } from '../compare';
import type { TriedConnection } from '../connection';
import { connectionKey } from '../connection';
import { isNewlyBroken } from '../words';
import type { ArrowChange, ConnectionMap, MapConnection, MapService } from './connection-map';
import { connectionMap } from './connection-map';

export type ChangedConnection = TriedConnection & Pick<MapConnection, 'change'>;

const marks: Readonly<Record<ConnectionChange['kind'], ArrowChange | undefined>> = {
  taken: 'broken',
  broken: 'broken',
  lost: 'lost',
  vanished: 'lost',
  redirected: 'new',
  mismatched: undefined,
  shifted: undefined,
  unserved: undefined,
  unchecked: undefined,
};

/** Returns the connections after a change and those that it removes, each with its `change`. */
export function markChanges({ connections, changes }: ComparedConnections): ChangedConnection[] {
  const kinds = new Map(changes.map(({ connection, kind }) => [connectionKey(connection), kind]));
  const present = new Set(connections.map(connectionKey));

  const kept = connections.map((connection): ChangedConnection => {
    const kind = kinds.get(connectionKey(connection));
    if (kind) return { ...connection, change: marks[kind] };
    if (isNewlyBroken(connection)) return { ...connection, change: 'broken' };

    return connection.before ? connection : { ...connection, change: 'new' };
  });

  // A connection that is gone has only its earlier result, which no longer holds.
  const gone = changes
    .filter(({ connection }) => !present.has(connectionKey(connection)))
    .map(({ connection, kind, message }): ChangedConnection => {
      return { ...connection, result: 'not checked', before: 'works', cause: message, change: marks[kind] };
    });

  return [...kept, ...gone];
}

/** The unchanged arrows of a box are left out if it has more than this, as a shared proxy does. */
const maxNeighbours = 6;

/** Returns the changed arrows of marked connections, with their neighbours. The map is empty if none has changed. */
export function changeMap<C extends MapConnection>(
  marked: readonly C[],
  services: readonly MapService[],
): ConnectionMap<C> {
  const { boxes, arrows } = connectionMap(marked, services);
  const endsOf = (some: typeof arrows) => some.flatMap(({ from, to }) => [from, to]);

  const changed = new Set(arrows.filter(({ connections }) => connections.some(({ change }) => change)));
  const others = Map.groupBy(endsOf(arrows.filter((arrow) => !changed.has(arrow))), (id) => id);
  const touched = new Set(endsOf([...changed]).filter((id) => (others.get(id)?.length ?? 0) <= maxNeighbours));

  const shown = arrows.filter((arrow) => changed.has(arrow) || touched.has(arrow.from) || touched.has(arrow.to));
  const ends = new Set(endsOf(shown));
  return { boxes: boxes.filter(({ id }) => ends.has(id)), arrows: shown };
}
