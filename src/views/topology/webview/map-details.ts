/** The map's part of the details pane: an arrow's connections, or the arrows of a box. */

import { placeText } from '../../../formats/place';
import type {
  Arrow,
  ArrowStatus,
  Box,
  ConnectionMap,
  ServiceState,
} from '../../../trials/connections/map/connection-map';
import { addressText, arrowStatuses, statusOf } from '../../../trials/connections/map/connection-map';
import { make, say } from '../../webview/dom';
import type { ShownConnection } from '../protocol';
import type { MapRepairs } from './map-repairs';

const mostItems = 50;
/** Each repair costs a few trials, so only the first connections of an arrow get one. */
const mostRepairs = 3;

export const worstFirst = <T>(items: readonly T[], statusOfItem: (item: T) => ArrowStatus): T[] =>
  items.toSorted((a, b) => arrowStatuses.indexOf(statusOfItem(b)) - arrowStatuses.indexOf(statusOfItem(a)));

function statusBadge(status: ArrowStatus): HTMLElement {
  const badge = make('span', 'status', say(status));
  badge.dataset.status = status;
  if (status === 'partly checked') badge.title = say('partlyCheckedHover');
  return badge;
}

function link(text: string, data: Record<string, string>): HTMLElement {
  const button = make('button', 'link', text);
  button.type = 'button';
  Object.assign(button.dataset, data);
  return button;
}

const restOf = ({ length }: readonly unknown[]): HTMLElement[] =>
  length > mostItems ? [make('p', '', say('moreConnections', length - mostItems))] : [];

export function connectionDetails(
  connections: readonly ShownConnection[],
  hasFiles: boolean,
  repairs: MapRepairs,
): HTMLElement[] {
  const sections = worstFirst(connections, statusOf)
    .slice(0, mostItems)
    .map((connection, index) => {
      const section = make('section', 'connection');
      if (connections.length > 1) section.append(make('h3', '', connection.title));

      section.append(statusBadge(statusOf(connection)));
      if (connection.mayBeRepaired && index < mostRepairs) section.append(repairs.placeFor(connection.id, index === 0));

      section.append(factsOf(connection, hasFiles));
      return section;
    });

  return [...sections, ...restOf(connections)];
}

function factsOf(connection: ShownConnection, hasFiles: boolean): HTMLElement {
  const { id, service, declaredIn, result, cause, fix } = connection;
  const facts = make('dl');
  const add = (name: string, content: string | HTMLElement | undefined) => {
    if (!content) return;

    const fact = facts.appendChild(make('div'));
    fact.append(make('dt', '', say(name)));
    fact.appendChild(make('dd')).append(content);
  };

  const place = say('declaration', placeText(declaredIn), service);
  add(result === 'works' ? 'remark' : 'cause', cause);
  add('fix', fix);
  add('declaredAt', hasFiles ? link(place, { declaration: String(id) }) : place);
  add('steps', stepsOf(connection));
  return facts;
}

/** Lists the client and each address that the trial asked for. A connection that wasn't tried has no steps. */
function stepsOf({ kind, service, url, hops = [], targetPort, result }: ShownConnection): HTMLElement | undefined {
  if (hops.length === 0) return undefined;

  const client = url ?? (kind === 'port' ? say('outside') : service);
  const steps = hops.map(({ host, port, service: owner }) => {
    if (host === undefined && kind !== 'port') return addressText(owner, port);
    return owner ? `${addressText(host, port)} → ${addressText(owner, targetPort)}` : addressText(host, port);
  });

  const list = make('ol');
  list.append(...[client, ...steps].map((text) => make('li', '', text)));
  if (result === 'fails') list.append(make('li', 'failure', say('fails')));
  return list;
}

export const unreadDetails = (state: ServiceState | undefined): HTMLElement[] =>
  (state?.unread ?? []).map(({ text, action }) => {
    const section = make('section', 'unread');
    section.append(make('h3', '', text), link(say('chooseFile'), { action }));
    return section;
  });

/** Lists links that select other items of the map, each as its text and its ID. */
export function linkSection(title: string, links: readonly (readonly [text: string, id: string])[]): HTMLElement {
  const list = make('ul');
  for (const [text, item] of links) list.appendChild(make('li')).append(link(text, { item }));

  const section = make('section', title);
  section.append(make('h3', '', say(title)), links.length > 0 ? list : make('p', '', say('withoutNetwork')));
  return section;
}

export function boxDetails({ boxes, arrows }: ConnectionMap, { id, kind }: Box): HTMLElement[] {
  const names = new Map(boxes.map((box) => [box.id, box.name]));
  const listOf = (title: string, own: readonly Arrow[], end: 'from' | 'to') => {
    const list = make('ul');
    for (const arrow of worstFirst(own, ({ status }) => status).slice(0, mostItems)) {
      const name = link(names.get(arrow[end]) ?? '', { item: arrow.id });
      list.appendChild(make('li')).append(name, make('span', 'address', arrow.label), statusBadge(arrow.status));
    }

    const section = make('section', title);
    section.append(
      make('h3', '', say(title)),
      own.length > 0 ? list : make('p', '', say('noneDeclared')),
      ...restOf(own),
    );
    return section;
  };

  const outgoing = arrows.filter(({ from }) => from === id);
  const incoming = arrows.filter(({ to }) => to === id);
  return [
    ...(kind === 'host' ? [] : [listOf('needs', outgoing, 'to')]),
    ...(kind === 'entrance' ? [] : [listOf('neededBy', incoming, 'from')]),
  ];
}
