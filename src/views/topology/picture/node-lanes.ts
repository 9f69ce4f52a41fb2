import type { NodeItem } from '../model/items';
import type { TopologyGraph } from '../model/topology-graph';
import type { ArrangeOptions, Block, Lane, LaneLayout } from './arrangement';
import type { Format } from './formats';
import { formatNamed, isCompact, laneGap, lineHeight, margin, maxCells } from './formats';
import { layOutTaskGroups } from './groups';

/** Lays out a box (lane) for each node, below a box for the tasks that wait for a node. */
export function nodeLanes(graph: TopologyGraph, format: Format, options: ArrangeOptions, top: number): LaneLayout {
  const width = options.width - 2 * margin;
  const lanes: Lane[] = [];
  let y = top;
  const waiting = options.waiting ? countOn(graph, 0, format, options) : 0;
  if (waiting > 0) {
    const lane = waitingLane(graph, format, waiting, y, options);
    lanes.push(lane);
    y += lane.height + laneGap;
  }
  const nodes = options.only
    ? graph.sortedNodes().filter(({ key }) => isWanted(graph, key, options))
    : graph.sortedNodes();
  if (nodes.length === 0) return { lanes, columns: 1, needed: y, bottom: y };
  const above = y;
  const room = options.height - margin - y;
  if (format.name === 'heat') return heatLanes(nodes, lanes, width, y, room);
  const { head, pad } = format;
  const counts = nodes.map(({ key }) => countOn(graph, key, format, options));
  const contentOf = (index: number, rect: { x: number; y: number; width: number }) => {
    const { key } = nodes[index]!;
    if (format.name === 'groups')
      return layOutTaskGroups(graph, key, rect.x + pad, rect.y + head, rect.width - 2 * pad, options);
    const block = layOutTaskBlock(rect, format, counts[index]!, { node: key });
    return { blocks: [block], height: Math.max(block.height, format.chip.height) };
  };
  // A larger header can lend its last line to the missing records.
  const missingRoom = (index: number) => (nodes[index]!.missing && isCompact(format) ? 2 * lineHeight : 0);
  /** Returns the height of each row of node boxes, which the fullest box determines. */
  const heightsOf = (columns: number): number[] => {
    const heights: number[] = [];
    const rect = { x: 0, y: 0, width: laneWidth(width, columns) };
    for (let index = 0; index < nodes.length; index++) {
      const row = Math.floor(index / columns);
      heights[row] = Math.max(heights[row] ?? 0, head + contentOf(index, rect).height + pad + missingRoom(index));
    }
    return heights;
  };
  const most = Math.max(1, Math.min(nodes.length, Math.floor((width + laneGap) / (format.lane + laneGap))));
  const { columns, total, heights } = bestColumns(most, heightsOf, options.before?.columns);
  const lane = laneWidth(width, columns);
  // A single row of node boxes stretches to the bottom of the diagram.
  const only = heights.length === 1 ? Math.max(heights[0]!, room) : 0;
  for (let row = 0; row < heights.length; row++) {
    const height = only || heights[row]!;
    for (let column = 0; column < columns && row * columns + column < nodes.length; column++) {
      const index = row * columns + column;
      const rect = { x: margin + column * (lane + laneGap), y, width: lane, height };
      lanes.push({ kind: 'node', key: nodes[index]!.key, ...contentOf(index, rect), ...rect });
    }
    y += height + laneGap;
  }
  return { lanes, columns, needed: above + total - laneGap, bottom: y - laneGap };
}

/** Returns the number of items in a node's box: its tasks, or its services in the `cells` format. */
function countOn(graph: TopologyGraph, node: number, format: Format, { only }: ArrangeOptions): number {
  const taskSet = graph.onNode(node);
  if (format.name === 'cells' && node !== 0) return Math.min(maxCells, taskSet.services.size);
  if (!only) return taskSet.size;
  let count = 0;
  for (const task of taskSet) if (only.task(task)) count++;
  return count;
}

function isWanted(graph: TopologyGraph, node: number, { only }: ArrangeOptions): boolean {
  if (!only || only.object(node)) return true;
  for (const task of graph.onNode(node)) if (only.task(task)) return true;
  return false;
}

/** Lays out a grid of tasks, with as many columns as fit, and stretches the tasks' boxes to fill the width. */
export function layOutTaskBlock(
  lane: { readonly x: number; readonly y: number; readonly width: number },
  { name, chip, head, pad }: Format,
  count: number,
  of: Pick<Block, 'node' | 'service' | 'network'>,
): Block {
  const width = lane.width - 2 * pad;
  const columns = Math.max(1, Math.floor((width + chip.gap) / (chip.width + chip.gap)));
  const rows = Math.ceil(count / columns);
  const stretched = (width - (columns - 1) * chip.gap) / columns;
  return {
    ...of,
    x: lane.x + pad,
    y: lane.y + head,
    width,
    height: Math.max(0, rows * (chip.height + chip.gap) - chip.gap),
    count,
    columns,
    look: name,
    // Small task boxes aren't stretched, so that they stay square in the `marks` format.
    chip: chip.width < 60 ? chip : { ...chip, width: Math.min(stretched, chip.width * 2.2) },
  };
}

const laneWidth = (width: number, columns: number): number => (width - (columns - 1) * laneGap) / columns;

/** Finds the column count that makes the diagram least tall. Keeps the previous count if it is nearly as good. */
function bestColumns(most: number, heightsOf: (columns: number) => number[], before: number | undefined) {
  let best: { columns: number; heights: number[]; total: number; cost: number } | undefined;
  for (let columns = most; columns >= 1; columns--) {
    const heights = heightsOf(columns);
    const total = heights.reduce((sum, height) => sum + height + laneGap, 0);
    const cost = total * (columns === before ? 0.9 : 1);
    if (!best || cost < best.cost) best = { columns, heights, total, cost };
  }
  return best!;
}

/** Lays out nodes as heat map cells, as large as the room allows. */
function heatLanes(nodes: readonly NodeItem[], lanes: Lane[], width: number, y: number, room: number): LaneLayout {
  const gap = 2;
  const fits = (size: number) =>
    Math.ceil(nodes.length / Math.floor((width + gap) / (size + gap))) * (size + gap) <= Math.max(room, 200);
  let size = 72;
  while (size > 20 && !fits(size)) size--;
  const columns = Math.max(1, Math.floor((width + gap) / (size + gap)));
  for (const [index, { key }] of nodes.entries()) {
    const x = margin + (index % columns) * (size + gap);
    const at = y + Math.floor(index / columns) * (size + gap);
    lanes.push({ kind: 'node', key, x, y: at, width: size, height: size, blocks: [] });
  }
  const bottom = y + Math.ceil(nodes.length / columns) * (size + gap);
  return { lanes, columns, needed: bottom, bottom };
}

/** Lays out the tasks without a node: as cards if three rows suffice, otherwise as groups. */
function waitingLane(graph: TopologyGraph, format: Format, waiting: number, y: number, options: ArrangeOptions): Lane {
  const rect = { kind: 'waiting', key: 0, x: margin, y, width: options.width - 2 * margin } as const;
  const block = layOutTaskBlock(rect, { ...formatNamed('cards'), head: 28, pad: 10 }, waiting, { node: 0 });
  if (format.chip.height > 20 && waiting <= 3 * block.columns)
    return { ...rect, height: 28 + block.height + 10, blocks: [block] };
  const { height, ...groups } = layOutTaskGroups(graph, 0, margin + 10, y + 28, rect.width - 20, options, true);
  return { ...rect, ...groups, height: 28 + height + 6 };
}
