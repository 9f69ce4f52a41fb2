// Turns ranks into pixels. An arrow runs straight through each rank and bends only between ranks, so it hits no box.

import type { Arrow } from '../../../trials/connections/map/connection-map';
import type { Rect } from '../picture/arrangement';
import { overlaps } from '../picture/arrangement';
import type { FoldedBox, FoldedMap } from './fold';
import type { RankedMap, Spot } from './ranks';
import { rankMap } from './ranks';
import type { Measure, Size } from './sizes';
import { boxSize, frameHead, framePadding, labelSize, shortened, stackFont, tabRoom } from './sizes';

export type Direction = 'right' | 'down';
export type Point = readonly [x: number, y: number];

export interface PlacedBox extends Rect {
  readonly id: string;
}

/** The rectangle is that of the arrow's label. */
export interface PlacedArrow extends PlacedBox {
  /** The points from the arrow's start to its label, and from there to its end. */
  readonly before: readonly Point[];
  readonly after: readonly Point[];
}

export interface Placement {
  readonly boxes: readonly PlacedBox[];
  readonly arrows: readonly PlacedArrow[];
  /** A frame's ID is the name of its stack. */
  readonly frames: readonly PlacedBox[];
}

/** The part of the arrows' direction that a rank takes. */
interface Band {
  readonly start: number;
  readonly end: number;
}

const noBand: Band = { start: 0, end: 0 };
const middleOf = ({ start, end }: Band): number => (start + end) / 2;

/** Places a connected map. */
export const placeMap = (map: FoldedMap, direction: Direction, measure: Measure): Placement =>
  new Placer(map, direction, measure).place();

class Placer {
  readonly #isRight: boolean;
  readonly #measure: Measure;
  readonly #ranked: RankedMap;
  readonly #spots: ReadonlyMap<string, RankedMap['boxes'][number]>;
  /** The thickness of each rank that has a box or a label. */
  readonly #lengths = new Map<number, number>();
  readonly #bands = new Map<number, Band>();

  constructor(map: FoldedMap, direction: Direction, measure: Measure) {
    this.#isRight = direction === 'right';
    this.#measure = measure;
    this.#ranked = rankMap(map, {
      box: (box) => this.#breadthOf(this.#sizeOf(box)),
      label: (arrow) => this.#breadthOf(labelSize(arrow, measure)),
      frame: [this.#isRight ? frameHead : framePadding, framePadding],
    });
    this.#spots = new Map(this.#ranked.boxes.map((spot) => [spot.box.id, spot]));
  }

  place(): Placement {
    this.#measureRanks();
    this.#spaceRanks();

    const { boxes, arrows } = this.#ranked;
    const frames = [...Map.groupBy(boxes, ({ box }) => box.stack)].flatMap(([stack, members]) => {
      if (stack === undefined) return [];

      const own = arrows.filter(({ arrow }) => this.#stacksOf(arrow).includes(stack));
      const inner = own.filter(({ arrow }) => this.#stacksOf(arrow).every((other) => other === stack));
      const rects = [...members.map((spot) => this.#placeBox(spot)), ...inner.map((spot) => this.#placeLabel(spot))];

      // The label of an arrow that leaves the stack must not lie on the frame's edge.
      const least = frameAround(stack, rects);
      const onEdge = own.map((spot) => this.#placeLabel(spot)).filter((label) => overlaps(label, least));
      return frameAround(stack, [...rects, ...onEdge]);
    });

    return {
      boxes: boxes.map((spot) => this.#placeBox(spot)),
      arrows: arrows.flatMap((spot) => this.#placeArrow(spot) ?? []),
      frames,
    };
  }

  #lengthOf = ({ width, height }: Size): number => (this.#isRight ? width : height);
  #breadthOf = ({ width, height }: Size): number => (this.#isRight ? height : width);
  #point = (along: number, across: number): Point => (this.#isRight ? [along, across] : [across, along]);
  #bandOf = ({ rank }: Spot): Band => this.#bands.get(rank) ?? noBand;

  /** A box is at least as wide as its stack's name, which stands above it. */
  #sizeOf(box: FoldedBox): Size {
    const { width, height } = boxSize(box, this.#measure);
    return {
      width: Math.max(width, Math.ceil(this.#measure(shortened(box.stack ?? ''), stackFont)) + tabRoom),
      height,
    };
  }

  #stacksOf({ from, to }: Arrow): (string | undefined)[] {
    return [from, to].map((id) => this.#spots.get(id)?.box.stack);
  }

  #measureRanks(): void {
    const grow = (rank: number, size: Size) =>
      this.#lengths.set(rank, Math.max(this.#lengths.get(rank) ?? 0, this.#lengthOf(size)));

    for (const { rank, box } of this.#ranked.boxes) grow(rank, this.#sizeOf(box));
    for (const { rank, arrow } of this.#ranked.arrows) grow(rank, labelSize(arrow, this.#measure));
  }

  /** Leaves room before each rank for arrowheads, for the edges of frames, and for the steepest bend. */
  #spaceRanks(): void {
    const ranks = [...this.#lengths.keys()].sort((a, b) => a - b);
    const gaps = new Map<number | undefined, number>();
    const widen = (rank: number | undefined, gap: number) => gaps.set(rank, Math.max(gaps.get(rank) ?? 0, gap));

    for (const spot of this.#ranked.arrows) {
      const way = this.#wayOf(spot);
      for (const [index, next] of way.slice(1).entries()) {
        const last = way[index] ?? next;
        const bend = Math.min(50, 3.2 * Math.sqrt(Math.abs(next.across - last.across)));
        widen(Math.max(last.rank, next.rank), Math.max(10, bend) + (next === way.at(-1) ? 8 : 0));
      }
    }

    for (const [stack, members] of Map.groupBy(this.#ranked.boxes, ({ box }) => box.stack)) {
      if (stack === undefined) continue;

      const own = members.map(({ rank }) => rank);
      widen(Math.min(...own), (this.#isRight ? framePadding : frameHead) + framePadding + 2);
      widen(ranks[ranks.indexOf(Math.max(...own)) + 1], framePadding + 6);
    }

    let end = 0;
    for (const rank of ranks) {
      const start = end + Math.round(gaps.get(rank) ?? 10);
      end = start + (this.#lengths.get(rank) ?? 0);
      this.#bands.set(rank, { start, end });
    }
  }

  #wayOf({ arrow, passes }: RankedMap['arrows'][number]): Spot[] {
    const inRanks = passes.filter(({ rank }) => this.#lengths.has(rank));
    return [this.#spots.get(arrow.from), ...inRanks, this.#spots.get(arrow.to)].filter((spot) => spot !== undefined);
  }

  #rectAt(spot: Spot, { width, height }: Size): Rect {
    const [x, y] = this.#point(middleOf(this.#bandOf(spot)), spot.across);
    return { x: x - width / 2, y: y - height / 2, width, height };
  }

  /** The boxes of a rank fill its thickness, so that their edges line up. */
  #placeBox(spot: RankedMap['boxes'][number]): PlacedBox {
    const length = this.#lengths.get(spot.rank) ?? 0;
    const [width, height] = this.#point(length, this.#breadthOf(this.#sizeOf(spot.box)));
    return { id: spot.box.id, ...this.#rectAt(spot, { width, height }) };
  }

  #placeLabel(spot: RankedMap['arrows'][number]): PlacedBox {
    return { id: spot.arrow.id, ...this.#rectAt(spot, labelSize(spot.arrow, this.#measure)) };
  }

  #placeArrow(spot: RankedMap['arrows'][number]): PlacedArrow | undefined {
    const way = this.#wayOf(spot);
    const from = this.#spots.get(spot.arrow.from);
    const to = this.#spots.get(spot.arrow.to);
    if (!from || !to) return undefined;

    const label = this.#placeLabel(spot);
    const centre = this.#point(middleOf(this.#bandOf(spot)), spot.across);
    // An arrow meets its box on the side that it comes from, so that arrowheads don't hide each other.
    const meeting = (end: typeof from, next: Spot = end): number => {
      const offset = next.across - end.across;
      return end.across + (this.#breadthOf(this.#sizeOf(end.box)) / 2 - 5) * (offset / (Math.abs(offset) + 24));
    };

    if (from === to) {
      const { end } = this.#bandOf(from);
      const before = [this.#point(end, from.across - 6), centre];
      return { ...label, before, after: [centre, this.#point(end, from.across + 8)] };
    }

    const edgeOf = (stop: Spot, towards: Spot = stop, across = stop.across): Point => {
      const { start, end } = this.#bandOf(stop);
      return this.#point(towards.rank < stop.rank ? start : end, across);
    };
    const points = [
      edgeOf(from, way[1], meeting(from, way[1])),
      ...way.slice(1, -1).flatMap((stop, index) => [edgeOf(stop, way[index]), edgeOf(stop, way[index + 2])]),
      edgeOf(to, way.at(-2), meeting(to, way.at(-2))),
    ];

    const cut = 2 * way.findIndex(({ rank }) => rank === spot.rank);
    return { ...label, before: [...points.slice(0, cut), centre], after: [centre, ...points.slice(cut)] };
  }
}

export function boundsOf(rects: readonly Rect[]): Rect {
  const x = rects.reduce((least, rect) => Math.min(least, rect.x), Infinity);
  const y = rects.reduce((least, rect) => Math.min(least, rect.y), Infinity);
  const width = rects.reduce((most, rect) => Math.max(most, rect.x + rect.width - x), 0);
  const height = rects.reduce((most, rect) => Math.max(most, rect.y + rect.height - y), 0);
  return { x, y, width, height };
}

function frameAround(stack: string, rects: readonly Rect[]): PlacedBox {
  const { x, y, width, height } = boundsOf(rects);
  return {
    id: stack,
    x: x - framePadding,
    y: y - frameHead,
    width: width + 2 * framePadding,
    height: height + frameHead + framePadding,
  };
}
