// Sorts the stacks of dagre's inner graph from A to Z. Within a stack, dagre's order stays.
import type { EdgeLabel, Graph, GraphLabel, NodeLabel } from '@dagrejs/dagre';
import { groupBy } from '../../../formats/collections';
import type { FoldedMap } from './fold';
import { sortNameOf } from './fold';
import { isOutside } from './sizes';

export function orderStacks(graph: Graph<GraphLabel, NodeLabel, EdgeLabel>, map: FoldedMap): void {
  const names = new Map(map.boxes.filter((box) => !isOutside(box)).map((box) => [box.id, sortNameOf(box)]));
  for (const box of map.boxes)
    if (box.stack !== undefined) names.set(`frame ${box.stack}`, `${sortNameOf(box)} ${box.stack}`);
  for (const { id, stack } of map.boxes) if (stack !== undefined) names.set(id, names.get(`frame ${stack}`) ?? '');

  // A host stands beside its service.
  for (const { from, to } of map.arrows) {
    if (!names.has(from)) names.set(from, names.get(to) ?? '');
    if (!names.has(to)) names.set(to, names.get(from) ?? '');
  }

  // The points of an arrow belong to the frame that they lie in, or else to the arrow's end.
  const nameOf = (id: string) => names.get(graph.parent(id) ?? '') ?? names.get(graph.node(id).edgeObj?.w ?? id) ?? '';
  const nodes = graph.nodes().map((id) => ({ node: graph.node(id), name: nameOf(id) }));
  const ordered = nodes.filter(({ node }) => node.order !== undefined);

  for (const rank of groupBy(ordered, ({ node }) => node.rank).values()) {
    rank.sort((a, b) => a.name.localeCompare(b.name, 'en') || Number(a.node.order) - Number(b.node.order));
    for (const [order, { node }] of rank.entries()) node.order = order;
  }
}
