// Hands releases to the plan, and adds the problems that only the real engine shows. The plan never changes a release.
import type { Gate } from '../problems/gate';
import type { Problem } from '../problems/problem';
import type { ClusterView } from '../stack/checks';
import type { ReleaseRecord } from '../stack/releases/record';
import { encodeRecord } from '../stack/releases/record';
import type { PreparedStack } from '../trials/analysis/analysis';
import { judge } from '../trials/judge/judge';
import type { JudgedPlan } from '../trials/plan/plan';
import type { FileRelease } from './release';

/** The rules also have to know the releases that a run records before its own. */
export const withUnwritten = (cluster: ClusterView, unwritten: readonly ReleaseRecord[]): ClusterView => ({
  ...cluster,
  records: [...(cluster.records ?? []), ...unwritten.map((record) => ({ Spec: encodeRecord(record) }))],
});

export const prepareForPlan = (releases: readonly FileRelease[]): Map<string, PreparedStack> =>
  new Map(
    releases.map(({ stack, specs, versions, prune, cutVariables }) => [
      stack,
      { specs, versions, prune, cutVariables },
    ]),
  );

export function addProblems(plan: JudgedPlan, problems: readonly Problem[], gate?: Gate): JudgedPlan {
  const own = problems.map((problem) => ({ ...problem, stack: plan.stack }));
  return { ...plan, judgements: [...plan.judgements, ...judge(own, { plan, gate })] };
}
