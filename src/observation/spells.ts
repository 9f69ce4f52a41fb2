// Tells failures that keep returning from one outage that has ended.

/** The results since the first failure after the last long series of successes. */
export interface Spell<Result> {
  readonly results: readonly Result[];
  readonly failures: readonly Result[];
  /** The number of series of failures, with successes between them. */
  readonly runs: number;
}

/** `calm` successes in a row end a spell. If the results end with so many, the spell is empty. */
export function findLastSpell<Result>(
  all: readonly Result[],
  isFailure: (result: Result) => boolean,
  calm: number,
): Spell<Result> {
  let start = all.length;
  for (let at = all.length - 1; at >= 0 && start - at <= calm; at--) if (isFailure(all[at] as Result)) start = at;

  const results = all.slice(start);
  const failed = results.map(isFailure);
  const runs = failed.filter((isFailed, at) => isFailed && !failed[at - 1]).length;
  return { results, failures: results.filter(isFailure), runs };
}
