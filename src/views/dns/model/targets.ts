import type { Finding, Target } from '../protocol';

/** Returns the addresses at which connections end, with each VIP replaced by its tasks. */
export const endsOf = (finding: Finding | undefined): Target[] =>
  finding?.targets.flatMap((target) => target.behind ?? target) ?? [];

export function missingIn(others: readonly Target[], targets: readonly Target[]): Target[] {
  const known = new Set(others.map(({ address }) => address));
  return targets.filter(({ address }) => !known.has(address));
}
