/**
 * One line of a benchmark's report. `anchor` names the baseline that `value` is compared with; `ratio` defaults to
 * `value / anchorValue`.
 */
export interface Result {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  readonly anchor?: string;
  readonly anchorValue?: number;
  readonly ratio?: number;
}

/** Pairs the seconds for 100 stacks with those for 10. Both maps have the names of the measurements as keys. */
export const compareSizes = (small: ReadonlyMap<string, number>, large: ReadonlyMap<string, number>): Result[] =>
  [...large].map(([name, value]) => ({
    name: `${name}, 100 stacks`,
    value,
    unit: 's',
    anchor: '10 stacks',
    anchorValue: small.get(name),
  }));
