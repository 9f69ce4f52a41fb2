import type { TaskItem } from '../model/items';
import type { SearchMatcher } from '../model/query';
import type { TopologyGraph } from '../model/topology-graph';
import type { Arrangement, Block, Lane, Pill, Rect } from './arrangement';
import { chipAt, contains, overlaps } from './arrangement';

/** A clickable area of the diagram: one appearance of an object. */
export interface HitArea extends Rect {
  readonly key: number;
  readonly kind: 'port' | 'service' | 'network' | 'node' | 'task';
  /**
   * The place where a service is drawn: a network's key, -1 for the row of published ports, or undefined for its task
   * group on a node.
   */
  readonly on?: number;
}

/** Returns a block's tasks in order, filtered by `only`. */
export function tasksInBlock(graph: TopologyGraph, block: Block, only?: SearchMatcher): readonly TaskItem[] {
  const taskSet = block.service === undefined ? graph.onNode(block.node ?? 0) : graph.ofService(block.service);
  const tasks = taskSet.sorted(graph.order);
  return only ? tasks.filter((task) => only.task(task)) : tasks;
}

/** Returns true if a block draws its tasks individually. */
export function hasChips({ look }: Block): boolean {
  return look !== 'groups' && look !== 'cells' && look !== 'heat';
}

export function hitAreaAt(
  graph: TopologyGraph,
  arrangement: Arrangement,
  x: number,
  y: number,
  only?: SearchMatcher,
): HitArea | undefined {
  const pill = (list: readonly Pill[], kind: 'port' | 'service', on: number): HitArea | undefined => {
    const found = list.find((candidate) => contains(candidate, x, y));
    return found && { ...rectOf(found), key: found.service, kind, on };
  };
  const port = pill(arrangement.ports, 'port', -1);
  if (port) return port;
  for (const rail of arrangement.rails) {
    if (!contains(rail, x, y)) continue;
    return (
      pill(rail.pills, 'service', rail.network) ??
      (rail.network ? { ...rectOf(rail), key: rail.network, kind: 'network' } : undefined)
    );
  }
  const lane = arrangement.lanes.find((candidate) => contains(candidate, x, y));
  if (!lane) return undefined;
  for (const block of lane.blocks) {
    if (block.pill && contains(block.pill, x, y)) return pillArea(block.pill, lane);
    if (!hasChips(block) || !contains(block, x, y)) continue;
    const { chip, columns } = block;
    const column = Math.floor((x - block.x) / (chip.width + chip.gap));
    const row = Math.floor((y - block.y) / (chip.height + chip.gap));
    const index = row * columns + column;
    const task = column < columns && index < block.count ? tasksInBlock(graph, block, only)[index] : undefined;
    if (task) return { ...chipAt(block, index), key: task.key, kind: 'task' };
  }
  return laneArea(lane);
}

function pillArea(pill: Pill, { kind, key }: Lane): HitArea {
  return { ...rectOf(pill), key: pill.service, kind: 'service', ...(kind === 'network' && { on: key }) };
}

function laneArea(lane: Lane): HitArea | undefined {
  if (lane.key === 0) return undefined;
  return { ...rectOf(lane), key: lane.key, kind: lane.kind === 'node' ? 'node' : 'network' };
}

/** Returns all areas in which an object appears. A service's groups on nodes come last. */
export function hitAreasOf(
  graph: TopologyGraph,
  arrangement: Arrangement,
  key: number,
  only?: SearchMatcher,
): HitArea[] {
  const areas: HitArea[] = [];
  const groups: HitArea[] = [];
  const task = graph.tasks.get(key);
  for (const lane of arrangement.lanes) {
    if (lane.key === key && key !== 0) areas.push(laneArea(lane)!);
    for (const block of lane.blocks) {
      if (block.pill?.service === key) (block.look === 'groups' ? groups : areas).push(pillArea(block.pill, lane));
      if (block.look === 'groups' && block.service === task?.service && block.node === task?.node)
        areas.push({ ...rectOf(block), key, kind: 'task' });
      const mine = task && (block.service === undefined ? block.node === task.node : block.service === task.service);
      if (!mine || !hasChips(block)) continue;
      const index = tasksInBlock(graph, block, only).indexOf(task);
      if (index >= 0 && index < block.count) areas.push({ ...chipAt(block, index), key, kind: 'task' });
    }
  }
  for (const rail of arrangement.rails) {
    if (rail.network === key) areas.push({ ...rectOf(rail), key, kind: 'network' });
    for (const pill of rail.pills)
      if (pill.service === key) areas.push({ ...rectOf(pill), key, kind: 'service', on: rail.network });
  }
  for (const port of arrangement.ports)
    if (port.service === key) areas.push({ ...rectOf(port), key, kind: 'port', on: -1 });
  return [...areas, ...groups];
}

export type Direction = 'left' | 'right' | 'up' | 'down';

/**
 * Returns the nearest area in an arrow key's direction, with a penalty for sideways distance. Down from the header of a
 * node's or network's box leads to its tasks.
 */
export function nextHitArea(
  graph: TopologyGraph,
  arrangement: Arrangement,
  from: HitArea | undefined,
  direction: Direction,
  only?: SearchMatcher,
): HitArea | undefined {
  const areas = nearby(graph, arrangement, from, only);
  if (!from) return areas.find(({ kind }) => kind === 'node') ?? areas[0];
  const here = anchor(from);
  let best: HitArea | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const area of areas) {
    if (area.key === from.key && area.x === from.x && area.y === from.y) continue;
    // For Left and Right, skip the tasks inside the focused node's or network's box: they count as below its header.
    const aside = direction === 'left' || direction === 'right';
    if (aside && isLane(from) && contains(from, area.x, area.y)) continue;
    const there = anchor(area);
    const [along, off] = {
      left: [here.left - there.left, there.y - here.y],
      right: [there.left - here.left, there.y - here.y],
      up: [here.y - there.y, gapBetween(from, area)],
      down: [there.y - here.y, gapBetween(from, area)],
    }[direction] as [number, number];
    if (along < 1) continue;
    const distance = along + Math.abs(off) * (aside ? 12 : 3);
    if (distance < least) [best, least] = [area, distance];
  }
  return best;
}

/**
 * Returns an area's reference point for keyboard navigation. For a node's or network's box it is in the header, above
 * the tasks.
 */
function anchor(area: HitArea): { readonly left: number; readonly y: number } {
  const height = isLane(area) ? Math.min(area.height, 20) : area.height;
  return { left: area.x, y: area.y + height / 2 };
}

function isLane({ kind }: HitArea): boolean {
  return kind === 'node' || kind === 'network';
}

/** Returns the horizontal gap between two areas, which is near 0 if they overlap. */
function gapBetween(a: Rect, b: Rect): number {
  return Math.max(0, b.x - (a.x + a.width), a.x - (b.x + b.width)) + Math.abs(a.x - b.x) * 0.02;
}

/**
 * Returns the candidates for keyboard navigation: all box headers, network lines and ports, and the tasks near `from`.
 */
function nearby(
  graph: TopologyGraph,
  arrangement: Arrangement,
  from: HitArea | undefined,
  only?: SearchMatcher,
): HitArea[] {
  const areas: HitArea[] = [];
  for (const port of arrangement.ports) areas.push({ ...rectOf(port), key: port.service, kind: 'port', on: -1 });
  for (const rail of arrangement.rails) {
    if (rail.network) areas.push({ ...rectOf(rail), key: rail.network, kind: 'network' });
    for (const pill of rail.pills)
      areas.push({ ...rectOf(pill), key: pill.service, kind: 'service', on: rail.network });
  }
  const around = from && { x: from.x - 400, y: from.y - 400, width: from.width + 800, height: from.height + 800 };
  for (const lane of arrangement.lanes) {
    const area = laneArea(lane);
    if (area) areas.push(area);
    if (!around || !overlaps(lane, around)) continue;
    for (const block of lane.blocks) {
      if (block.pill) areas.push(pillArea(block.pill, lane));
      if (!hasChips(block)) continue;
      for (const [index, task] of tasksInBlock(graph, block, only).slice(0, block.count).entries()) {
        const rect = chipAt(block, index);
        if (overlaps(rect, around)) areas.push({ ...rect, key: task.key, kind: 'task' });
      }
    }
  }
  return areas;
}

function rectOf({ x, y, width, height }: Rect): Rect {
  return { x, y, width, height };
}
