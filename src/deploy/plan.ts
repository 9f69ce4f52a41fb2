// Hands releases to the plan, and adds the problems that only the real engine shows. The plan never changes a release.
import type { Gate } from '../problems/gate';
import type { Problem } from '../problems/problem';
import type { PreparedStack } from '../trials/analysis/analysis';
import { judge } from '../trials/judge/judge';
import type { JudgedPlan } from '../trials/plan/plan';
import type { FileRelease } from './release';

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
