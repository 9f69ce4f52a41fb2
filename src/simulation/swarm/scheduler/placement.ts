import type { NodeInfo } from './node-info';

/** The callbacks needed to place tasks on the nodes of one spread-tree leaf. */
export interface PlacementCallbacks {
  /** Returns the next best node, each only once, or undefined at the end. */
  next(): NodeInfo | undefined;
  passes(info: NodeInfo): boolean;
  better(a: NodeInfo, b: NodeInfo): boolean;
  /** Assigns the group's next task to the node. Returns false if no task is left. */
  assign(info: NodeInfo): boolean;
}

/**
 * Places up to `n` tasks on at most `limit` candidates, and returns the number placed (SCHED-43, SCHED-45). Fills a
 * node until the next is strictly better; after the last node, continues round-robin.
 */
export function placeOnNodes(n: number, limit: number, walk: PlacementCallbacks): number {
  const list: NodeInfo[] = [];
  let complete = false;
  /** Returns true if the candidate at `index` exists, fetching candidates as needed. */
  const exists = (index: number): boolean => {
    while (!complete && list.length <= index) {
      const info = list.length < limit ? walk.next() : undefined;
      if (info) list.push(info);
      else complete = true;
    }
    return index < list.length;
  };
  if (n === 0 || !exists(0)) return 0;

  const at = (turn: number): number => (exists(turn) ? turn : turn % list.length);
  const failed = new Set<number>();
  let placed = 0;
  let turn = 0;
  for (;;) {
    const current = list[at(turn)]!;
    if (!walk.assign(current)) return placed;
    if (++placed === n) return placed;
    if (!exists(turn + 1) || walk.better(list[turn + 1]!, current)) turn++;

    for (const first = turn; ; turn++) {
      const place = at(turn);
      if (complete && turn - first >= list.length) return placed;
      if (!failed.has(place) && walk.passes(list[place]!)) break;
      failed.add(place);
    }
  }
}
