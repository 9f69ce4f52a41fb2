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

interface Layout {
  readonly made: Arrangement;
  /** The height that the diagram needs before its boxes are stretched. */
  readonly needed: number;
}

/** Lays out the diagram. Ports and networks fold into "+3" only if the viewport has no room left for them. */
export function arrange(graph: TopologyGraph, options: ArrangeOptions): Arrangement {
  const fitting = fittingLayout(graph, options);
  const filled = fillSpareRoom(graph, options, fitting);
  if (!isFolded(filled) || options.format !== undefined) return filled;

  // Smaller boxes for the tasks are worth it if they keep their names, and nothing stays folded.
  const formats = formatsOf(options.view);
  for (const format of formats.slice(formats.indexOf(filled.format) + 1, formats.indexOf(smallestRowFormat) + 1)) {
    const smaller = fillSpareRoom(graph, options, layOut(graph, options, format));
    if (!isFolded(smaller) && !cutsNames(graph, smaller, options)) return smaller;
  }
  return filled;
}

const isFolded = ({ morePorts, moreRails, rails }: Arrangement): boolean =>
  morePorts + moreRails > 0 || rails.some(({ more }) => more > 0);

function fillSpareRoom(graph: TopologyGraph, options: ArrangeOptions, { made, needed }: Layout): Arrangement {
  const spare = options.height - needed;
  return spare > 0 && isFolded(made) ? layOut(graph, options, made.format, spare).made : made;
}

/** Lays out the diagram at the highest level of detail that fits, and prefers the previous layout. */
function fittingLayout(graph: TopologyGraph, options: ArrangeOptions): Layout {
  const formats = formatsOf(options.view);
  const chosen = options.format === undefined ? undefined : (formats[options.format] ?? formats.at(-1));
  if (chosen) return layOut(graph, options, chosen);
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
    if (needed <= Math.max(room, rows)) return { made, needed };
  }
  return layOut(graph, options, last);
}

/** Returns true if there are many tasks, and their boxes are too narrow for their names. */
function cutsNames(graph: TopologyGraph, { lanes }: Arrangement, { measure }: ArrangeOptions): boolean {
  const room = (lanes.at(-1)?.blocks[0]?.chip.width ?? 0) - chipFrame;
  return (
    graph.tasks.size > maxTruncatedTasks &&
    graph.sortedServices().some(({ key }) => measure(`${graph.serviceLabel(key)}.0`) > room)
  );
}

/** Returns a lower bound for the height of the node boxes, so that levels of detail that can't fit are skipped. */
function leastHeight(nodes: number, { lane, head, chip, pad }: Format, width: number): number {
  const columns = Math.max(1, Math.floor((width - 2 * margin + laneGap) / (lane + laneGap)));
  return Math.ceil(nodes / columns) * (head + chip.height + pad + laneGap);
}

/** Lays out the diagram at one level of detail. */
function layOut(graph: TopologyGraph, options: ArrangeOptions, format: Format, spare = 0): Layout {
  const { bottom: top, ...above } = arrangeTop(graph, format, options, spare);
  const lanes = options.view === 'nodes' ? nodeLanes : networkLanes;
  const { needed, bottom, ...laneLayout } = lanes(graph, format, options, top);
  return {
    made: { width: options.width, height: bottom + margin, format, ...above, ...laneLayout },
    needed: needed + margin,
  };
}
