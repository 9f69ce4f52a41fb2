import type { TopologyGraph } from '../model/topology-graph';
import type { Arrangement, ArrangeOptions } from './arrangement';
import type { Format } from './formats';
import { formatNamed, formatsOf, laneGap, margin } from './formats';
import { networkLanes } from './network-lanes';
import { nodeLanes } from './node-lanes';
import { arrangeTop } from './top';

/** Up to this many nodes stay side by side, even if tasks must shrink to `smallestRowFormat`. */
const maxNodesInRow = 8;
const smallestRowFormat = formatNamed('chips');
/**
 * With up to `maxNodesWithGroups` nodes, the grouped layout may be this many times the viewport's height, because
 * readable names are worth scrolling.
 */
const scrollForNames = 2.5;
const maxNodesWithGroups = 40;
/**
 * Up to this many tasks are drawn individually, even with truncated names. A task's box needs `chipFrame` pixels
 * besides its name.
 */
const maxTruncatedTasks = 30;
const chipFrame = 33;

/** Lays out the diagram at the highest level of detail that fits, and prefers the previous layout. */
export function arrange(graph: TopologyGraph, options: ArrangeOptions): Arrangement {
  const formats = formatsOf(options.view);
  const chosen = options.format === undefined ? undefined : (formats[options.format] ?? formats.at(-1));
  if (chosen) return layOut(graph, options, chosen).made;
  const last = formats.at(-1)!;
  const before = options.before ? formats.indexOf(options.before.format) : -1;
  // In the network view each service has a row anyway, so omit the tasks only if that saves much height.
  const rows = options.view === 'networks' ? layOut(graph, options, last).needed * 1.25 : 0;
  const few = options.view === 'nodes' && graph.nodes.size <= maxNodesInRow;
  const inRow = few && graph.nodes.size * (smallestRowFormat.lane + laneGap) <= options.width - 2 * margin;
  for (const [index, format] of formats.slice(0, -1).entries()) {
    const height =
      options.height * (format.name === 'groups' && graph.nodes.size <= maxNodesWithGroups ? scrollForNames : 1);
    if (options.view === 'nodes' && leastHeight(graph.nodes.size, format, options.width) > height * 1.05) continue;
    const { made, needed } = layOut(graph, options, format);
    // Keep a few nodes side by side if a smaller format allows it.
    if (inRow && format.lane > smallestRowFormat.lane && made.columns < graph.nodes.size) continue;
    if (options.view === 'nodes' && format.name === 'chips' && cutsNames(graph, made, options)) continue;
    // Switch to a more detailed format only with room to spare, so that the diagram doesn't flip with each new task.
    const room = height * (before > index ? 0.85 : before === index ? 1.05 : 1);
    if (needed <= Math.max(room, rows)) return made;
  }
  return layOut(graph, options, last).made;
}

/** Returns true if there are many tasks, and their boxes are too narrow for their names. */
function cutsNames(graph: TopologyGraph, { lanes }: Arrangement, { measure }: ArrangeOptions): boolean {
  const room = (lanes.at(-1)?.blocks[0]?.chip.width ?? 0) - chipFrame;
  return graph.tasks.size > maxTruncatedTasks && graph.sortedServices().some(({ name }) => measure(`${name}.0`) > room);
}

/** Returns a lower bound for the height of the node boxes, so that levels of detail that can't fit are skipped. */
function leastHeight(nodes: number, { lane, head, chip, pad }: Format, width: number): number {
  const columns = Math.max(1, Math.floor((width - 2 * margin + laneGap) / (lane + laneGap)));
  return Math.ceil(nodes / columns) * (head + chip.height + pad + laneGap);
}

/**
 * Lays out the diagram at one level of detail. Also returns the height that it needs before its boxes are stretched.
 */
function layOut(graph: TopologyGraph, options: ArrangeOptions, format: Format): { made: Arrangement; needed: number } {
  const { bottom: top, ...above } = arrangeTop(graph, format, options);
  const lanes = options.view === 'nodes' ? nodeLanes : networkLanes;
  const { needed, bottom, ...laneLayout } = lanes(graph, format, options, top);
  return {
    made: { width: options.width, height: bottom + margin, format, ...above, ...laneLayout },
    needed: needed + margin,
  };
}
