// Sorts the stacks of dagre's inner graph from A to Z, after the outer proxies. Within a stack, dagre's order stays.
import type { EdgeLabel, Graph, GraphLabel, NodeLabel } from '@dagrejs/dagre';
import type { FoldedMap } from './fold';
import { sortNameOf } from './fold';
import { isOutside } from './sizes';

export function orderStacks(graph: Graph<GraphLabel, NodeLabel, EdgeLabel>, map: FoldedMap): void {
  const entrances = new Set(map.boxes.filter(({ kind }) => kind === 'entrance').map(({ id }) => id));
  const entered = new Set(map.arrows.filter(({ from }) => entrances.has(from)).map(({ to }) => to));
  const outer = new Set(map.boxes.filter(({ id, kind }) => kind === 'proxy' && entered.has(id)).map(sortNameOf));

  const names = new Map<string, string>();
  for (const box of map.boxes.filter((other) => !isOutside(other))) {
    // The services without a stack count as one, so that their arrows needn't cross.
    const hasStack = (box.stack ?? box.soleOf ?? box.members) !== undefined;
    const name = `${outer.has(sortNameOf(box)) ? 0 : 1} ${hasStack ? sortNameOf(box) : ''} ${box.stack ?? ''}`;
    names.set(box.id, name);
    if (box.stack !== undefined) names.set(`frame ${box.stack}`, name);
  }

  // A host stands beside its service, but a proxy's servers outside the swarm come last.
  const proxies = new Set(map.boxes.filter(({ kind }) => kind === 'proxy').map(({ id }) => id));
  for (const { from, to } of map.arrows) {
    if (!names.has(from)) names.set(from, names.get(to) ?? '');
    if (!names.has(to)) names.set(to, proxies.has(from) ? '2' : (names.get(from) ?? ''));
  }

  // The points of an arrow belong to the frame that they lie in, or else to the arrow's end.
  const nameOf = (id: string) => names.get(graph.parent(id) ?? '') ?? names.get(graph.node(id).edgeObj?.w ?? id) ?? '';
  const nodes = graph.nodes().map((id) => ({ node: graph.node(id), name: nameOf(id) }));
  const ordered = nodes.filter(({ node }) => node.order !== undefined);

  for (const rank of Map.groupBy(ordered, ({ node }) => node.rank).values()) {
    rank.sort((a, b) => a.name.localeCompare(b.name, 'en') || Number(a.node.order) - Number(b.node.order));
    for (const [order, { node }] of rank.entries()) node.order = order;
  }
}
