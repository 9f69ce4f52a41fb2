import type { PortItem, ServiceItem } from '../model/items';
import type { TopologyGraph } from '../model/topology-graph';
import type { ArrangeOptions, Pill, Rail, Rect } from './arrangement';
import type { Format } from './formats';
import { margin } from './formats';

/** The width of the column of network names, left of the networks' lines. */
const railName = 168;
const pillHeight = 24;
const pillGap = 8;
const rowHeight = pillHeight + 4;
const footHeight = 18;

/**
 * Lays out the published ports, and below them a line (rail) for each network with its services. `spare` is the height
 * that the diagram would leave empty. It goes to further networks first, and then to further rows of labels.
 */
export function arrangeTop(graph: TopologyGraph, format: Format, options: ArrangeOptions, spare = 0) {
  const { width, height, view, unfolded } = options;
  const services = graph.sortedServices().filter(({ key }) => isServiceShown(graph, key, options));
  const published = services.flatMap((service) => service.ports.map((port) => ({ service, port })));
  const name = width < 260 ? 80 : width < 560 ? 110 : railName;

  const all = view === 'nodes' ? railsOf(graph, services) : [];
  const step = format.chip.height > 30 ? 36 : 30;
  const usual = Math.min(all.length, Math.max(1, Math.floor((height * 0.32) / step)));
  let free = unfolded ? Number.POSITIVE_INFINITY : spare;
  const most = Math.min(all.length, usual + Math.floor(free / step));
  free -= (most - usual) * step;

  const wrap = (items: readonly PillContent[], y: number) => {
    const room = { x: margin + name, y, width: width - 2 * margin - name, height: pillHeight + free };
    const made = layOutPills(items, room, options);
    free -= furtherRows(made.pills);
    return made;
  };
  const ports = wrap(
    published.map(({ service, port }) => ({ service, text: portText(port), detail: graph.serviceLabel(service.key) })),
    10,
  );
  let y = published.length > 0 ? 10 + pillHeight + 8 + furtherRows(ports.pills) : margin;
  const edge = published.length > 0 ? 10 + pillHeight / 2 : 0;
  const rails: Rail[] = [];
  let moreRails = 0;
  if (view === 'nodes') {
    // If not all networks fit, keep those with a selected, matching or unhealthy service, and prefer the service's own
    // network to ingress.
    const rank = ({ network, on }: (typeof all)[number]) => {
      const least = on.reduce((best, named) => Math.min(best, rankOf(named, options)), 2);
      return least < 2 && graph.networks.get(network)?.ingress ? least + 0.5 : least;
    };
    const ranked = all.map((rail) => ({ rail, rank: rank(rail) })).sort((a, b) => a.rank - b.rank);
    const kept = new Set(ranked.slice(0, most).map(({ rail }) => rail));
    for (const { network, on } of all.filter((rail) => kept.has(rail))) {
      const pills = wrap(on, y + (step - pillHeight) / 2);
      const line = margin + name - 8;
      const whole = step + furtherRows(pills.pills);
      rails.push({ network, x: margin, y, width: width - 2 * margin, height: whole, step, line, ...pills });
      y += whole;
    }
    moreRails = Math.max(0, all.length - rails.length);
  }
  const foot = moreRails > 0 || unfolded ? { x: margin - 2, y: y - 2 } : undefined;
  if (foot) y += footHeight;
  if (rails.length > 0 || foot) y += 10;
  return { edge, ports: ports.pills, morePorts: ports.more, rails, moreRails, foot, bottom: y };
}

/** Returns the extra height of service labels that wrap below their first row. */
const furtherRows = (pills: readonly Pill[]): number => (pills.at(-1)?.y ?? 0) - (pills[0]?.y ?? 0);

type PillContent = { readonly service: ServiceItem; readonly text: string; readonly detail: string };

/** Ranks a service for a network's line that has no room for all services. Lower ranks are kept. */
const rankOf = ({ service }: PillContent, { first }: ArrangeOptions): number =>
  first?.(service.key) ? 0 : service.sickness ? 1 : 2;

/** Groups services by network. Services without a network get a line of their own, so that all are visible. */
function railsOf(graph: TopologyGraph, services: readonly ServiceItem[]): { network: number; on: PillContent[] }[] {
  const on = new Map<number, PillContent[]>();
  const put = (network: number, service: ServiceItem, detail: string) => {
    const list = on.get(network);
    const named = { service, text: graph.serviceLabel(service.key), detail };
    if (list) list.push(named);
    else on.set(network, [named]);
  };
  for (const service of services) {
    const known = service.networks.filter(({ network }) => graph.networks.has(network));
    for (const { network, vip } of known) put(network, service, vip);
    if (known.length === 0) put(0, service, '');
  }
  const networks = graph.sortedNetworks().filter(({ key, swarm }) => on.has(key) || swarm);
  const rails = networks.map(({ key }) => ({ network: key, on: on.get(key) ?? [] }));
  const none = on.get(0);
  return none ? [...rails, { network: 0, on: none }] : rails;
}

/**
 * Lays out as many service labels as fit in `room`. If some don't, selected or matching services come first, then
 * unhealthy services.
 */
function layOutPills(
  items: readonly PillContent[],
  room: Rect,
  options: ArrangeOptions,
): { readonly pills: readonly Pill[]; readonly more: number } {
  const inOrder = pillsOf(items, room, options);
  if (inOrder.more === 0) return inOrder;
  return pillsOf(
    items.toSorted((a, b) => rankOf(a, options) - rankOf(b, options)),
    room,
    options,
  );
}

function pillsOf(items: readonly PillContent[], room: Rect, { measure }: ArrangeOptions) {
  const { x, width } = room;
  let { y } = room;
  const pills: Pill[] = [];
  let at = x;
  for (const [index, { service, text, detail: more }] of items.entries()) {
    // In a narrow diagram, show only the name.
    const detail = pillWidth(text, more, measure) > width ? '' : more;
    const size = pillWidth(text, detail, measure);
    const last = index === items.length - 1;
    const canWrap = y + rowHeight + pillHeight <= room.y + room.height;
    // Leave room for the "+N" count of the remaining labels.
    if (at + size > x + width - (last || canWrap ? 0 : 44) && pills.length > 0) {
      if (!canWrap) break;
      at = x;
      y += rowHeight;
    }
    pills.push({ service: service.key, text, detail, x: at, y, width: Math.min(size, width), height: pillHeight });
    at += size + pillGap;
  }
  return { pills, more: items.length - pills.length };
}

export function pillWidth(text: string, detail: string, measure: (text: string) => number): number {
  return Math.ceil(measure(text) + (detail ? measure(detail) * 0.9 + 8 : 0)) + 28;
}

function portText({ published, protocol, host }: PortItem): string {
  return `${published || '?'}${protocol === 'tcp' ? '' : `/${protocol}`}${host ? ' host' : ''}`;
}

/** Returns true if the diagram shows a service. With a filtering search, the service or one of its tasks must match. */
export function isServiceShown(graph: TopologyGraph, service: number, { only }: ArrangeOptions): boolean {
  if (!only || only.object(service)) return true;
  for (const task of graph.ofService(service)) if (only.task(task)) return true;
  return false;
}
