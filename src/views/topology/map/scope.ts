// Cuts a map down to one stack with its neighbours, or to its problems.
import type { ConnectionMap, MapConnection } from '../../../trials/connections/map/connection-map';
import { culpritOf, serviceBoxID } from '../../../trials/connections/map/connection-map';
import type { FoldedMap } from './fold';
import { endsOf } from './fold';
import { partAround } from './search';

export const scopes = ['stack', 'problems', 'all'] as const;
export type Scope = (typeof scopes)[number];

/** Returns a stack's services, and the whole way of each connection that starts or ends at one of them. */
export function partOfStack<C extends MapConnection>(map: ConnectionMap<C>, stack: string): ConnectionMap<C> {
  const own = new Set(map.boxes.filter((box) => box.stack === stack).map(({ id }) => id));
  const isOwn = ({ service, leadsTo = [] }: C) => [service, ...leadsTo].some((name) => own.has(serviceBoxID(name)));
  const ways = map.arrows.filter(({ connections }) => connections.some(isOwn));

  return partAround(map, new Set([...own, ...ways.map(({ id }) => id)]));
}

/** Returns the IDs of the broken arrows, of their ends, and of the services that are sick or have to change. */
export function troubleIn({ boxes, arrows }: FoldedMap): Set<string> {
  const entrances = new Set(boxes.filter(({ kind }) => kind === 'entrance').map(({ id }) => id));
  const broken = arrows.filter(({ status }) => status === 'fails');

  // The way from a host name to its proxy only repeats a failure behind the proxy.
  const behind = new Set(broken.filter(({ from }) => !entrances.has(from)).flatMap(({ connections }) => connections));
  const own = broken.filter(
    ({ from, connections }) => !entrances.has(from) || !connections.every((one) => behind.has(one)),
  );
  const failing = own.flatMap(({ connections }) => connections.filter(({ result }) => result === 'fails'));

  return new Set([
    ...own.map(({ id }) => id),
    ...endsOf(own),
    ...failing.map((connection) => serviceBoxID(culpritOf(connection))),
    ...boxes.filter(({ state }) => state?.sickness).map(({ id }) => id),
  ]);
}

/** Returns the boxes with these IDs, and those arrows among the IDs whose ends are shown. */
export function partWith<C extends MapConnection>(map: ConnectionMap<C>, ids: ReadonlySet<string>): ConnectionMap<C> {
  return {
    boxes: map.boxes.filter(({ id }) => ids.has(id)),
    arrows: map.arrows.filter(({ id, from, to }) => ids.has(id) && ids.has(from) && ids.has(to)),
  };
}
