import type { ServiceItem } from '../model/items';
import type { TopologyGraph } from '../model/topology-graph';
import type { ArrangeOptions, Block, Lane, LaneLayout, Pill } from './arrangement';
import type { Format } from './formats';
import { formatNamed, laneGap, margin } from './formats';
import { layOutTaskBlock } from './node-lanes';
import { isServiceShown, pillWidth } from './top';

const head = 46;
const pad = 12;
const pillHeight = 24;
const rowGap = 8;

/**
 * Lays out a box (lane) for each network, with a row for each service: its VIP, then its tasks. Services without a
 * network get a box too.
 */
export function networkLanes(graph: TopologyGraph, format: Format, options: ArrangeOptions, top: number): LaneLayout {
  const width = options.width - 2 * margin;
  const lanes: Lane[] = [];
  let y = top;
  const longest = graph
    .sortedServices()
    .flatMap(({ key, networks }) =>
      networks.map(({ vip }) => pillWidth(graph.serviceLabel(key), vip, options.measure)),
    );
  const column = Math.min(width * 0.4, Math.max(120, ...longest.slice(0, 10_000))) + 12;
  const room = width - 2 * pad - column;
  const chip = { ...format.chip, width: Math.min(room, Math.max(format.chip.width, nameWidth(graph, options))) };
  const isOn = (service: ServiceItem, key: number): boolean =>
    key === 0
      ? !service.networks.some(({ network }) => graph.networks.has(network))
      : service.networks.some(({ network }) => network === key);
  const sorted = graph.sortedServices().toSorted((a, b) => Number(!a.sickness) - Number(!b.sickness));
  for (const { key, swarm } of [...graph.sortedNetworks(), { key: 0, swarm: false }]) {
    const services = sorted.filter((service) => isOn(service, key));
    if (!swarm && services.length === 0) continue;
    const { only } = options;
    const wanted =
      only && !only.object(key) ? services.filter((service) => isServiceShown(graph, service.key, options)) : services;
    if (only && wanted.length === 0 && !only.object(key)) continue;
    const blocks: Block[] = [];
    let at = y + head;
    const names = wanted.map((service) => ({
      service,
      vip: service.networks.find(({ network }) => network === key)?.vip ?? '',
    }));
    for (const { service, vip } of names) {
      const text = graph.serviceLabel(service.key);
      const pill: Pill = {
        service: service.key,
        text,
        detail: vip,
        x: margin + pad,
        y: at,
        width: Math.min(column - 12, pillWidth(text, vip, options.measure)),
        height: pillHeight,
      };
      const rest = { x: margin + pad + column, y: at, width: room };
      // In the coarsest format, a row shows only the number of tasks.
      const count = isCoarse(format) ? 0 : graph.ofService(service.key).size;
      const look = isCoarse(format) ? formatNamed('marks') : hasNames(format) ? { ...format, chip } : format;
      const block = layOutTaskBlock(rest, { ...look, head: 0, pad: 0 }, count, { service: service.key, network: key });
      // Centre a single row of tasks vertically if it is less tall than the service's label.
      const lower = Math.max(0, (pillHeight - block.height) / 2);
      blocks.push({ ...block, y: at + lower, pill });
      at += Math.max(pillHeight, block.height) + rowGap;
    }
    const height = Math.max(at - y, head + 10) + (blocks.length > 0 ? 4 : 0);
    lanes.push({ kind: 'network', key, x: margin, y, width, height, blocks });
    y += height + laneGap;
  }
  const bottom = Math.max(top, y - laneGap);
  return { lanes, columns: 1, needed: bottom, bottom };
}

const hasNames = ({ name }: Format): boolean => name === 'sheets' || name === 'cards' || name === 'chips';

/** Returns the width of a task's box that fits the longest task name. */
function nameWidth(graph: TopologyGraph, { measure }: ArrangeOptions): number {
  const node = Math.max(
    0,
    ...graph
      .sortedNodes()
      .slice(0, 1_000)
      .map(({ name }) => measure(name)),
  );
  const widths = graph
    .sortedServices()
    .slice(0, 1_000)
    .map(
      ({ key, mode }) => measure(`${graph.serviceLabel(key)}.`) + (mode.startsWith('global') ? node : measure('00')),
    );
  return Math.max(0, ...widths) + 44;
}

function isCoarse({ name }: Format): boolean {
  return name === 'heat';
}
