// Lets dagre put the boxes of a connected map into ranks, and order each rank so that few arrows cross.
import type { EdgeLabel, GraphLabel, NodeLabel } from '@dagrejs/dagre';
import { Graph, layout } from '@dagrejs/dagre';
import { groupBy } from '../../../formats/collections';
import type { Arrow } from '../../../trials/map/connection-map';
import type { FoldedBox, FoldedMap } from './fold';
import { endsOf } from './fold';

/** A place in the map. Ranks grow in the direction of the arrows, and `across` counts pixels at a right angle. */
export interface Spot {
  readonly rank: number;
  readonly across: number;
}

export interface RankedMap {
  readonly boxes: readonly (Spot & { readonly box: FoldedBox })[];
  /** `passes` holds the places at which an arrow crosses the ranks between its ends. */
  readonly arrows: readonly (Spot & { readonly arrow: Arrow; readonly passes: readonly Spot[] })[];
}

/** The pixels that boxes and labels need across the arrows. */
export interface Breadths {
  box(box: FoldedBox): number;
  label(arrow: Arrow): number;
  /** The room that a stack's frame needs before and after its boxes. */
  readonly frame: readonly [number, number];
}

export function rankMap(map: FoldedMap, breadths: Breadths): RankedMap {
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>({ compound: true, multigraph: true });
  graph.setGraph({ nodesep: 10, edgesep: 6, ranksep: 10 });

  for (const box of map.boxes) {
    graph.setNode(box.id, { width: breadths.box(box), height: 2 });
    if (box.stack === undefined) continue;

    graph.setNode(`frame ${box.stack}`, { width: 0, height: 0 });
    graph.setParent(box.id, `frame ${box.stack}`);
  }

  const depths = depthsOf(map);
  for (const arrow of map.arrows) {
    // All entrances stay in the first rank, even those of inner services.
    const minlen = depths.get(arrow.from) === 0 ? (depths.get(arrow.to) ?? 1) : 1;
    graph.setEdge(arrow.from, arrow.to, { width: breadths.label(arrow), height: 2, labelpos: 'c', minlen }, arrow.id);
  }
  for (const [from, to] of idleRows(map)) graph.setEdge(from, to, {});

  layout(graph, {
    customOrder(inner, order) {
      order(inner);

      // dagre has no padding for groups, but it keeps their borders apart like boxes.
      for (const node of inner.nodes().map((id) => inner.node(id))) {
        if (node?.borderType) node.width = breadths.frame[node.borderType === 'borderLeft' ? 0 : 1] - 4;
      }
    },
  });

  const spotOf = ({ x = 0, y = 0 }): Spot => ({ rank: y, across: x });
  return {
    boxes: map.boxes.map((box) => ({ box, ...spotOf(graph.node(box.id)) })),
    arrows: map.arrows.map((arrow) => {
      const edge = graph.edge(arrow.from, arrow.to, arrow.id);
      return { arrow, ...spotOf(edge), passes: edge.points?.slice(1, -1).map(spotOf) ?? [] };
    }),
  };
}

/** Returns the length of the longest way to each box. An entrance has 0, and any other box at least 1. */
function depthsOf({ boxes, arrows }: FoldedMap): Map<string, number> {
  const incoming = groupBy(arrows, ({ to }) => to);
  const depths = new Map(boxes.filter(({ kind }) => kind === 'entrance').map(({ id }) => [id, 0]));

  const depthOf = (id: string): number => {
    const known = depths.get(id);
    if (known !== undefined) return known;

    // A circle of arrows ends at this provisional depth.
    depths.set(id, 0);
    const depth = 1 + Math.max(0, ...(incoming.get(id) ?? []).map(({ from }) => depthOf(from)));
    depths.set(id, depth);
    return depth;
  };

  for (const { id } of boxes) depthOf(id);
  return depths;
}

const idlePerRow = 3;

/** Returns unseen links that put a stack's services without arrows into rows, instead of one long column. */
function idleRows({ boxes, arrows }: FoldedMap): [string, string][] {
  const ends = endsOf(arrows);
  const idle = boxes.filter(({ id }) => !ends.has(id));

  return [...groupBy(idle, ({ stack }) => stack).values()].flatMap((same) =>
    same.flatMap(({ id }, index): [string, string][] => {
      const previous = same[index - 1];
      return previous && index % idlePerRow > 0 && same.length > 2 ? [[previous.id, id]] : [];
    }),
  );
}
