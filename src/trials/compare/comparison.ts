// What a comparison with an earlier state of the files needs, and what it gives.

import type { History } from '../../client/revision';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import type { Files } from '../../simulation/unix/files';
import type { Analysis, AnalysisFiles } from '../analysis/analysis';
import type { Assumption } from '../complete/fitting/assumption';
import type { RemovedService } from '../plan/removed-services';
import type { ChangedFile } from './account';

/** The project before the change. Its files have the same paths as now. */
export interface Base {
  readonly files: AnalysisFiles;
  /** The same files, for bind mounts. */
  readonly mounts?: Files;
  readonly history: History;
}

export interface Difference {
  /** The number of stacks that were compared. */
  readonly stackCount: number;
  /** The number of problems that both sides have. */
  readonly olderCount: number;
  readonly repaired: readonly Problem[];
  /** The stacks that only the base has. */
  readonly removed: readonly string[];
  readonly removedServices: readonly RemovedService[];
  /** The changed files that are a stack, may be one, or are read by one, under the names that results use. */
  readonly files: readonly ChangedFile[];
  /** The problems of those files that weren't checked. */
  readonly unchecked: readonly Judgement[];
  /** The stacks' inputs that Git doesn't track. Both sides have their present contents. */
  readonly untracked?: readonly string[];
  /** What the change needs, and the base didn't. */
  readonly assumptions: readonly Assumption[];
}

/** After a trial, a comparison has only the stacks that the change affects. */
export interface Comparison extends Analysis {
  readonly difference: Difference;
}
