// Ranks a map that is too tangled for dagre. Each stack gets its own rows, and arrows may pass behind boxes.
import type { FoldedMap } from './fold';
import type { Breadths, RankedMap } from './ranks';

/** The columns for services, after those of entrances and proxies. A longer chain starts again at the first. */
const serviceColumns = 4;
/** A column has a rank for its boxes, and one on each side for their labels. */
const ranksPerColumn = 3;
const gap = 8;

export function rankPlainly(map: FoldedMap, breadths: Breadths): RankedMap {
  const outgoing = Map.groupBy(map.arrows, ({ from }) => from);
  const ranks = ranksOf(map);
  const boxes: RankedMap['boxes'][number][] = [];
  const arrows: RankedMap['arrows'][number][] = [];
  let bottom = 0;

  for (const members of Map.groupBy(map.boxes, ({ stack }) => stack).values()) {
    const start = bottom + breadths.frame[0] + breadths.frame[1];
    /** The first free place in each rank. */
    const ends = new Map<number, number>();

    for (const box of members) {
      const rank = ranks.get(box.id) ?? 0;
      const first = ends.get(rank) ?? start;
      let end = first;

      for (const arrow of outgoing.get(box.id) ?? []) {
        const side = (ranks.get(arrow.to) ?? 0) < rank ? -1 : 1;
        const spot = { rank: rank + side, across: end + breadths.label(arrow) / 2 };
        arrows.push({ arrow, ...spot, passes: [spot] });
        end += breadths.label(arrow) + gap;
      }

      end = Math.max(end, first + breadths.box(box) + gap);
      boxes.push({ box, rank, across: (first + end - gap) / 2 });
      ends.set(rank, end);
      // No frame reaches the entrances' column.
      if (box.kind !== 'entrance') bottom = Math.max(bottom, end);
    }
  }

  return { boxes, arrows };
}

function ranksOf({ boxes, arrows }: FoldedMap): Map<string, number> {
  const services = new Map(
    boxes.filter(({ kind }) => kind === 'service' || kind === 'host').map((box) => [box.id, box]),
  );
  const inner = arrows.filter(
    ({ from, to }) => services.has(from) && services.get(from)?.stack === services.get(to)?.stack,
  );
  const depths = depthsOf({ boxes, arrows: inner });

  return new Map(
    boxes.map(({ id, kind }) => {
      const column = services.has(id) ? 2 + (((depths.get(id) ?? 1) - 1) % serviceColumns) : Number(kind === 'proxy');
      return [id, column * ranksPerColumn];
    }),
  );
}

/** Returns the length of the longest way to each box. An entrance has 0, and any other box at least 1. */
export function depthsOf({ boxes, arrows }: FoldedMap): Map<string, number> {
  const incoming = Map.groupBy(arrows, ({ to }) => to);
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
