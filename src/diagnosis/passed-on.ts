import type { ClusterView } from '../stack/checks';
import { withoutPrivateValues } from '../stack/snapshot/private-values';
import { withoutLogLines } from './log-lines';

/** Returns a result about a swarm as other people may read it: without whole log lines, and without the values that a snapshot hides. */
export const withoutPrivateData = <Result>(result: Result, swarm: ClusterView): Result =>
  withoutPrivateValues(withoutLogLines(result), { swarm });
