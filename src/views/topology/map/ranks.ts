// Puts the boxes of a map into ranks. dagre orders and spaces each rank, so that few arrows cross.
import type { Edge, EdgeLabel, GraphLabel, NodeLabel } from '@dagrejs/dagre';
import { Graph, graphlib, layout } from '@dagrejs/dagre';
import type { Arrow } from '../../../trials/connections/map/connection-map';
import type { FoldedBox, FoldedMap } from './fold';
import { endsOf } from './fold';
import { depthsOf, rankPlainly } from './plain-ranks';
import { orderStacks } from './stack-order';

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

/** A map with at most this many boxes gets more room between them. */
const mostAiryBoxes = 10;
/** dagre needs about a second for this many, and its time grows faster than their number. */
const mostCrossedRanks = 900;
/** dagre would stretch a longer chain of services over several screens. */
const longestChain = 12;

export function rankMap(map: FoldedMap, breadths: Breadths): RankedMap {
  const isTangled = crossedRanks(map) > mostCrossedRanks || Math.max(...depthsOf(map).values()) > longestChain;
  if (map.boxes.length === 1 || isTangled) return rankPlainly(map, breadths);

  try {
    const ranked = rankInwards(map, breadths);
    const spots = [...ranked.boxes, ...ranked.arrows.flatMap(({ passes }) => passes)];
    if (spots.every(({ rank, across }) => Number.isFinite(rank + across))) return ranked;
  } catch {
    // dagre fails on a few graphs with groups and parallel arrows.
  }

  return rankPlainly(map, breadths);
}

/** Ranks a map as if all its arrows led inwards. */
function rankInwards(map: FoldedMap, breadths: Breadths): RankedMap {
  const outward = outwardArrows(map);
  const turned = (arrow: Arrow): Arrow =>
    outward.has(arrow.id) ? { ...arrow, from: arrow.to, to: arrow.from } : arrow;
  const { boxes, arrows } = rankWithRows({ ...map, arrows: map.arrows.map(turned) }, breadths);

  return {
    boxes,
    arrows: arrows.map((spot) =>
      outward.has(spot.arrow.id) ? { ...spot, arrow: turned(spot.arrow), passes: spot.passes.toReversed() } : spot,
    ),
  };
}

/** Returns the IDs of the arrows that lead from a service to an outer proxy, or that close a circle. */
function outwardArrows({ boxes, arrows }: FoldedMap): Set<string> {
  const kinds = new Map(boxes.map(({ id, kind }) => [id, kind]));
  const entered = new Set(arrows.filter(({ from }) => kinds.get(from) === 'entrance').map(({ to }) => to));
  const toProxy = arrows.filter(
    ({ from, to }) => kinds.get(from) === 'service' && kinds.get(to) === 'proxy' && entered.has(to),
  );
  const outward = new Set(toProxy.map(({ id }) => id));

  const outgoing = Map.groupBy(
    arrows.filter(({ id }) => !outward.has(id)),
    ({ from }) => from,
  );
  const states = new Map<string, 'open' | 'done'>();
  const visit = (box: string): void => {
    if (states.has(box)) return;

    states.set(box, 'open');
    for (const { id, to } of outgoing.get(box) ?? []) {
      if (states.get(to) === 'open') outward.add(id);
      visit(to);
    }
    states.set(box, 'done');
  };

  for (const id of [...entered, ...kinds.keys()]) visit(id);
  return outward;
}

function rankWithRows(map: FoldedMap, breadths: Breadths): RankedMap {
  const gap = map.boxes.length <= mostAiryBoxes ? 28 : 8;

  // dagre would scatter the entrances of a proxy. So it gets only the first one, with the breadth of all.
  const rows = entranceRows(map);
  const followers = new Set([...rows.values()].flatMap((row) => row.slice(1).map(({ box }) => box.id)));
  const roomOf = ({ box, arrow }: Entrance) => Math.max(breadths.box(box), breadths.label(arrow)) + gap;
  const breadthOf = (id: string) => rows.get(id)?.reduce((sum, entrance) => sum + roomOf(entrance), -gap);

  const ranked = rankWithDagre(
    {
      boxes: map.boxes.filter(({ id }) => !followers.has(id)),
      arrows: map.arrows.filter(({ from }) => !followers.has(from)),
    },
    {
      box: (box) => breadthOf(box.id) ?? breadths.box(box),
      label: (arrow) => breadthOf(arrow.from) ?? breadths.label(arrow),
      frame: breadths.frame,
    },
    gap,
  );

  const spread = (id: string, { rank, across: middle }: Spot, passes: readonly Spot[] = []) => {
    let end = middle - ((breadthOf(id) ?? 0) + gap) / 2;
    return rows.get(id)?.map((entrance) => {
      end += roomOf(entrance);
      const spot = { rank, across: end - roomOf(entrance) / 2 };
      return { ...entrance, ...spot, passes: passes.map((pass) => (pass.rank === rank ? spot : pass)) };
    });
  };

  return {
    boxes: ranked.boxes.flatMap((spot) => spread(spot.box.id, spot) ?? spot),
    arrows: ranked.arrows.flatMap((spot) => spread(spot.arrow.from, spot, spot.passes) ?? spot),
  };
}

interface Entrance {
  readonly box: FoldedBox;
  readonly arrow: Arrow;
}

/** Groups the entrances whose only arrow leads to the same box. The key is the first one's ID. */
function entranceRows(map: FoldedMap): Map<string | undefined, Entrance[]> {
  const outgoing = Map.groupBy(map.arrows, ({ from }) => from);
  const entrances = map.boxes.flatMap((box) => {
    const [arrow, other] = outgoing.get(box.id) ?? [];
    return box.kind === 'entrance' && arrow && !other ? { box, arrow } : [];
  });

  const rows = [...Map.groupBy(entrances, ({ arrow }) => arrow.to).values()].filter(({ length }) => length > 1);
  return new Map(rows.map((row) => [row[0]?.box.id, row]));
}

function rankWithDagre(map: FoldedMap, breadths: Breadths, gap: number): RankedMap {
  const graph = new Graph<object, NodeLabel, EdgeLabel>({ compound: true, multigraph: true });
  const ranker = (inner: Graph) => rankByColumns(inner, columnsOf(map));
  graph.setGraph({ ranker, nodesep: gap, edgesep: 5, ranksep: 10 });

  for (const box of map.boxes) {
    graph.setNode(box.id, { width: breadths.box(box), height: 2 });
    if (box.stack === undefined) continue;

    graph.setNode(`frame ${box.stack}`, { width: 0, height: 0 });
    graph.setParent(box.id, `frame ${box.stack}`);
  }

  for (const arrow of map.arrows) {
    graph.setEdge(arrow.from, arrow.to, { width: breadths.label(arrow), height: 2, labelpos: 'c' }, arrow.id);
  }

  layout(graph, {
    customOrder(inner, order) {
      order(inner);
      orderStacks(inner, map);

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

/** Estimates dagre's work: it adds nodes wherever an arrow or the edge of a frame crosses a rank. */
function crossedRanks(map: FoldedMap): number {
  const depths = depthsOf(map);
  const spanOf = (ids: readonly string[]) => {
    const own = ids.map((id) => depths.get(id) ?? 0);
    return Math.max(...own) - Math.min(...own);
  };

  const stacks = [...Map.groupBy(map.boxes, ({ stack }) => stack).values()];
  const spans = [
    ...map.arrows.map(({ from, to }) => spanOf([from, to])),
    ...stacks.map((boxes) => 2 * spanOf(boxes.map(({ id }) => id))),
  ];
  return spans.reduce((sum, span) => sum + span, 0);
}

const idlePerRow = 3;

/** Returns each box's column. Entrances have the first, and a client that nothing calls stands beside its server. */
function columnsOf(map: FoldedMap): Map<string, number> {
  const columns = depthsOf(map);
  const columnOf = (id: string) => columns.get(id) ?? 1;
  const incoming = Map.groupBy(map.arrows, ({ to }) => to);

  for (const [id, arrows] of Map.groupBy(map.arrows, ({ from }) => from)) {
    // The client's own servers follow it, so only shared servers count.
    const servers = arrows.filter(({ to }) => incoming.get(to)?.some(({ from }) => from !== id));
    const isFree = columnOf(id) > 0 && !incoming.has(id) && servers.length > 0;
    if (isFree) columns.set(id, Math.min(...servers.map(({ to }) => columnOf(to))) - 1);
  }

  // Services without arrows fill rows in their stack's frame.
  const ends = endsOf(map.arrows);
  for (const members of Map.groupBy(map.boxes, ({ stack }) => stack).values()) {
    const used = members.filter(({ id }) => ends.has(id)).map(({ id }) => columnOf(id));
    const first = used.length > 0 ? Math.min(...used) : 1;
    const idle = members.filter(({ id }) => !ends.has(id));
    for (const [index, { id }] of idle.entries()) columns.set(id, first + (index % idlePerRow));
  }

  return columns;
}

/** Ranks dagre's inner graph by columns. Its own rankers may put a service before an entrance. */
function rankByColumns(graph: Graph<GraphLabel, NodeLabel, EdgeLabel>, columns: ReadonlyMap<string, number>): void {
  // Labels and the edges of frames have ranks between the columns.
  const { nodeRankFactor = 1, nestingRoot } = graph.graph();
  const rankOf = (id: string) => graph.node(id).rank ?? 0;
  const lengthOf = (edge: Edge) => graph.edge(edge).minlen ?? 1;
  const ids = graphlib.alg.topsort(graph);

  for (const id of ids) {
    const column = columns.get(id);
    const least = column === undefined ? 0 : (2 * column + 1) * nodeRankFactor;
    graph.node(id).rank = Math.max(least, ...(graph.inEdges(id) ?? []).map((edge) => rankOf(edge.v) + lengthOf(edge)));
  }

  // A frame starts right before its first box.
  for (const id of ids.filter((other) => !columns.has(other) && other !== nestingRoot)) {
    const ranks = (graph.outEdges(id) ?? []).map((edge) => rankOf(edge.w) - lengthOf(edge));
    if (ranks.length > 0) graph.node(id).rank = Math.min(...ranks);
  }
}
