import type { PlanOptions } from '../plan/plan';
import { planStack } from '../plan/plan';
import { forecastOf } from './forecast';

export const forecastDeployment = async (options: PlanOptions) => forecastOf(await planStack(options));
