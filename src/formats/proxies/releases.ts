import { compareNatural } from '../natural';

/** The releases from `from` up to, but not including, `before`. An empty end is open. */
export interface ReleaseSpan {
  readonly from: string;
  readonly before: string;
}

/** Returns true if a span has a version. A short version such as `1.25` means its newest release. */
export function isInSpan(version: string, { from, before }: ReleaseSpan): boolean {
  const newest = `${version}.999`;
  return (!from || compareNatural(newest, from) >= 0) && (!before || compareNatural(newest, before) < 0);
}
