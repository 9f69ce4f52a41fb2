import type { JudgedPlan } from '../plan/plan';
import { reportOfPlan } from './of-plan';
import { reportText } from './text';

/** Formats the whole report of a plan, with nothing folded. */
export const planText = (plan: JudgedPlan): string => reportText(reportOfPlan(plan, { isVerbose: true }));
