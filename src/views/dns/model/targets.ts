import type { Explanation, Target } from '../protocol';

/** Returns the final targets of a DNS answer, with each VIP replaced by the tasks behind it. */
export const finalTargets = (finding: Explanation | undefined): Target[] =>
  finding?.targets.flatMap((target) => target.behind ?? target) ?? [];

export function targetsMissingFrom(others: readonly Target[], targets: readonly Target[]): Target[] {
  const known = new Set(others.map(({ address }) => address));
  return targets.filter(({ address }) => !known.has(address));
}
