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
