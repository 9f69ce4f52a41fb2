// Runs trials as the product does, and adds the lists of the released JSON, which tests read more easily than problems.
import * as judge from '../../analysis/on-copy';
import type { JudgedPlan, PlanOptions } from '../../plan/plan';
import type { ForecastOptions } from '../../run/forecast/forecast-requests';
import { tryDeployment } from '../../run/stacks/plan-stacks';
import { planData } from '../plan-json';

export function withLists(plan: JudgedPlan) {
  const { withExamples: _, ...lists } = planData(plan);
  return { ...plan, ...lists };
}

export type ListedPlan = ReturnType<typeof withLists>;

export const planStack = async (options: PlanOptions) => withLists(await judge.planStack(options));

export const planStacks = async (stacks: readonly PlanOptions[]) =>
  (await tryDeployment(stacks)).map(judge.judgeTrial).map(withLists);

export const forecastRequests = async (options: ForecastOptions) => withLists(await judge.forecastRequests(options));
