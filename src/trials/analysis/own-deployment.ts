import { attempt } from '../../api/errors';
import { readRecords } from '../../stack/releases/record';
import type { AnalysisRequest } from './analysis';
import type { ReadStack } from './read-stacks';

/** True if `swarmscope deploy` sends a stack: it is about to, or the project says so, or it sent the last release. */
export function isOwnDeployment(
  { opened, stack }: Pick<ReadStack, 'opened' | 'stack'>,
  { cluster, trial }: Pick<AnalysisRequest, 'cluster' | 'trial'>,
): boolean {
  if (trial?.isForDocker) return false;
  if (trial?.prepared?.has(stack) || opened.evidence?.isOwnDeployment) return true;

  const newest = attempt(() => readRecords(cluster?.records ?? [], stack))?.at(-1);
  return newest !== undefined && !newest.isFound;
}
