/** Returns the infinite result for a quantile outside 0 to 1, or undefined for a valid quantile. */
const beyond = (share: number): number | undefined =>
  share >= 0 && share <= 1 ? undefined : share * Number.POSITIVE_INFINITY;

/** Returns the value below which the given fraction of the values lies. */
export function quantile(share: number, values: readonly number[]): number {
  const all = values.toSorted((a, b) => a - b);
  const rank = share * (all.length - 1);
  const weight = rank % 1;
  return beyond(share) ?? all[Math.floor(rank)]! * (1 - weight) + all[Math.ceil(rank)]! * weight;
}

/**
 * Estimates a quantile from a histogram's cumulative buckets, assuming that values are spread evenly within each
 * bucket.
 */
export function bucketQuantile(share: number, buckets: readonly (readonly [bound: number, count: number])[]): number {
  const outside = beyond(share);
  if (outside !== undefined) return outside;
  const all = buckets.toSorted(([a], [b]) => a - b);
  const total = Math.max(...all.map(([, count]) => count));
  if (all.length < 2 || all.at(-1)![0] !== Number.POSITIVE_INFINITY || !(total > 0)) return Number.NaN;
  const rank = share * total;
  const at = all.findIndex(([, count]) => count >= rank);
  const [end, count] = all[at]!;
  const start = all[at - 1]?.[0] ?? 0;
  if (at === all.length - 1) return start;
  if (at === 0 && end <= 0) return end;
  const below = Math.max(0, ...all.slice(0, at).map(([, one]) => one));
  return start + (end - start) * ((rank - below) / (count - below));
}
