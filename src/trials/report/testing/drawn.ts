import type { Gate } from '../../../problems/gate';
import type { JudgedPlan } from '../../plan/plan';
import { reportMarkdown } from '../markdown';
import { reportOfPlan } from '../of-plan';
import { planText } from '../plan-text';

export const planMarkdown = (plan: JudgedPlan, gate?: Gate): string =>
  reportMarkdown(reportOfPlan(plan, { gate }), planText(plan, gate));

export const headlineOf = (plan: JudgedPlan, gate?: Gate): string => reportOfPlan(plan, { gate }).verdict.headline;
