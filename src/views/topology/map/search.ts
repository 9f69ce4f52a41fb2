// Finds boxes and arrows by words, and cuts a map down to them.
import { placeText } from '../../../formats/place';
import type { Arrow, Box, ConnectionMap, MapConnection } from '../../../trials/connections/map/connection-map';
import type { Say } from './fold';
import { endsOf } from './fold';

export interface MapQuery {
  readonly text: string;
  /** True if only sick services and broken arrows match. */
  readonly trouble: boolean;
  /** True if the map leaves out everything that doesn't match. */
  readonly only: boolean;
  /** The services that the topology's other views find, as by their image or network. */
  readonly services: ReadonlySet<string>;
}

/** Returns the IDs of the boxes and arrows that match all words, or undefined for an empty search. */
export function matchesIn(
  map: ConnectionMap,
  { text, trouble, services }: MapQuery,
  say: Say,
): Set<string> | undefined {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0 && !trouble) return undefined;

  const names = new Map(map.boxes.map(({ id, name }) => [id, name]));
  const hasWords = (...texts: (string | undefined)[]) => {
    const all = texts.join(' ').toLowerCase();
    return words.every((word) => all.includes(word));
  };

  const fitsBox = ({ name, stack }: Box) => services.has(name) || (!trouble && hasWords(name, stack));
  const fitsArrow = ({ from, to, label, status, connections }: Arrow) =>
    (!trouble || status === 'fails') &&
    hasWords(
      names.get(from),
      names.get(to),
      label,
      status,
      say(status),
      connections[0] && placeText(connections[0].declaredIn),
    );

  return new Set([...map.boxes.filter(fitsBox), ...map.arrows.filter(fitsArrow)].map(({ id }) => id));
}

/** Returns the boxes and arrows with these IDs, the arrows of these boxes, and the ends of all those arrows. */
export function partAround<C extends MapConnection>(map: ConnectionMap<C>, ids: ReadonlySet<string>): ConnectionMap<C> {
  const arrows = map.arrows.filter(({ id, from, to }) => ids.has(id) || ids.has(from) || ids.has(to));
  const ends = endsOf(arrows);
  return { boxes: map.boxes.filter(({ id }) => ids.has(id) || ends.has(id)), arrows };
}
