export type Span = readonly [start: number, end: number];

/** Sorts spans and merges those that touch or overlap. */
export function mergeSpans(found: readonly Span[]): Span[] {
  const spans: [number, number][] = [];
  for (const [start, end] of found.toSorted((a, b) => a[0] - b[0])) {
    const last = spans.at(-1);
    if (last && start <= last[1]) last[1] = Math.max(last[1], end);
    else if (start < end) spans.push([start, end]);
  }
  return spans;
}
