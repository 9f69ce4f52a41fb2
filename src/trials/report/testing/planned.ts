// Runs trials as the product does, and sorts their judgements into lists of texts, which tests read more easily.

import type { ProblemKind } from '../../../problems/problem';
import type { DataProblem } from '../../../rules/data/left-data';
import { forecastRequests as forecast, judgeTrial } from '../../analysis/on-copy';
import type { StackInput, TrialSettings } from '../../plan/inputs';
import type { JudgedPlan } from '../../plan/plan';
import { allOfKind } from '../../plan/verdict';
import type { ForecastOptions } from '../../run/forecast/forecast-requests';
import { tryDeployment } from '../../run/stacks/plan-stacks';
import { judgementData, planData } from '../plan-json';

export function withLists(plan: JudgedPlan) {
  const listOf = (kind: ProblemKind) => allOfKind(plan, kind).map((one) => ({ ...one.problem, ...judgementData(one) }));
  const { services: _, leftData: __, ...data } = planData(plan);
  const stored = allOfKind(plan, 'data').map((one) => ({ ...(one.problem as DataProblem), ...judgementData(one) }));

  return {
    ...plan,
    ...data,
    leftData: stored.filter(({ level }) => level !== 'note'),
    unusedData: stored.filter(({ level }) => level === 'note'),
    warnings: listOf('effect'),
    flaws: listOf('file'),
    connectionChanges: listOf('connection'),
  };
}

export type ListedPlan = ReturnType<typeof withLists>;

export const objectionsTo = (plan: JudgedPlan) => planData(plan).objections;

/** A test states a stack and its trial's settings in one object. The first stack's settings count. */
export type PlanOptions = TrialSettings & StackInput;

export const planStacks = async (stacks: readonly PlanOptions[]) =>
  (await tryDeployment(stacks[0]!, stacks)).map(judgeTrial).map(withLists);

export const planStack = async (options: PlanOptions) => (await planStacks([{ ...options, isNeighbour: false }]))[0]!;

export const forecastRequests = async (options: ForecastOptions) => withLists(await forecast(options));
