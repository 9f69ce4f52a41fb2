// Lays out a map for the room that it has. It can take long, so it runs in a webview or a worker.
import { graphlib } from '@dagrejs/dagre';
import type { FoldedMap } from './fold';
import { sortNameOf } from './fold';
import type { Direction, PlacedBox, Placement, Point } from './place';
import { boundsOf, placeMap } from './place';
import type { Measure, Size } from './sizes';
import { estimateWidth } from './sizes';

export interface MapLayout extends Placement, Size {
  readonly direction: Direction;
}

const margin = 14;
const partGap = 18;
/** Names stay readable down to this scale. A map that needs less scrolls instead. */
export const leastScale = 0.8;
/** A map with more boxes always runs to the right, because its ranks would be too wide as rows. */
const mostBoxesDown = 40;
/** Up to this many boxes, all entrances share one column. A larger map puts its parts side by side. */
const mostAlignedBoxes = 80;

/** Lays out a map from left to right, or downwards if that shows more of it. */
export function layOutMap(map: FoldedMap, room: Size, measure: Measure = estimateWidth): MapLayout {
  const towards = (direction: Direction): MapLayout => {
    const parts = connectedParts(map, direction === 'right' && map.boxes.length <= mostAlignedBoxes);
    const placed = parts.map((part) => placeMap(part, direction, measure));
    return { direction, ...packed(placed, room.width) };
  };

  const right = towards('right');
  if (right.width * 0.9 <= room.width || map.boxes.length > mostBoxesDown) return right;

  // Scrolling down is easier than scrolling sideways, so the width counts twice.
  const fitOf = ({ width, height }: Size) => Math.min(1, room.width / width) ** 2 * Math.min(1, room.height / height);
  const down = towards('down');
  return fitOf(down) > fitOf(right) ? down : right;
}

/** Splits a map into parts that share no arrow and no stack. The parts with entrances come first, the rest from A to Z. */
function connectedParts({ boxes, arrows }: FoldedMap, joinsEntrances: boolean): FoldedMap[] {
  const graph = new graphlib.Graph();
  for (const { id, stack } of boxes) graph.setEdge(id, stack === undefined ? id : `frame ${stack}`);
  for (const { from, to } of arrows) graph.setEdge(from, to);
  for (const { id, kind } of boxes) if (joinsEntrances && kind === 'entrance') graph.setEdge('outside', id);

  const partOf = new Map(graphlib.alg.components(graph).flatMap((ids, part) => ids.map((id) => [id, part])));
  const arrowsOf = Map.groupBy(arrows, ({ from }) => partOf.get(from));

  const sorted = boxes.toSorted((a, b) => sortNameOf(a).localeCompare(sortNameOf(b), 'en'));
  const isEntered = (part: FoldedMap) => Number(part.boxes.some(({ kind }) => kind === 'entrance'));
  return [...Map.groupBy(sorted, ({ id }) => partOf.get(id))]
    .map(([part, own]) => ({ boxes: own, arrows: arrowsOf.get(part) ?? [] }))
    .sort((a, b) => isEntered(b) - isEntered(a));
}

/** Puts the parts into rows, as words fill lines. */
function packed(parts: readonly Placement[], roomWidth: number): Placement & Size {
  const measured = parts.map((part) => ({ part, bounds: extentOf(part) }));
  const rowWidth = Math.max(roomWidth - 2 * margin, ...measured.map(({ bounds }) => bounds.width));
  const moved: Placement[] = [];
  let x = 0;
  let y = 0;
  let width = 0;
  let height = 0;

  for (const { part, bounds } of measured) {
    if (x + bounds.width > rowWidth) {
      x = 0;
      y = height + partGap;
    }

    moved.push(shifted(part, margin + x - bounds.x, margin + y - bounds.y));
    width = Math.max(width, x + bounds.width);
    height = Math.max(height, y + bounds.height);
    x += bounds.width + 2 * partGap;
  }

  return {
    boxes: moved.flatMap(({ boxes }) => boxes),
    arrows: moved.flatMap(({ arrows }) => arrows),
    frames: moved.flatMap(({ frames }) => frames),
    width: Math.ceil(width) + 2 * margin,
    height: Math.ceil(height) + 2 * margin,
  };
}

function extentOf({ boxes, arrows, frames }: Placement) {
  const points = arrows.flatMap(({ before, after }) => [...before, ...after]);
  return boundsOf([...boxes, ...arrows, ...frames, ...points.map(([x, y]) => ({ x, y, width: 0, height: 0 }))]);
}

function shifted({ boxes, arrows, frames }: Placement, right: number, down: number): Placement {
  const move = (box: PlacedBox): PlacedBox => ({ ...box, x: box.x + right, y: box.y + down });
  const moveAll = (points: readonly Point[]) => points.map(([x, y]): Point => [x + right, y + down]);

  return {
    boxes: boxes.map(move),
    arrows: arrows.map((arrow) => ({ ...move(arrow), before: moveAll(arrow.before), after: moveAll(arrow.after) })),
    frames: frames.map(move),
  };
}
