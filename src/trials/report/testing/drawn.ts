import type { Gate } from '../../../problems/gate';
import type { Plan } from '../../plan/plan';
import { reportMarkdown } from '../markdown';
import { reportOfPlan } from '../of-plan';
import { planText } from '../plan-text';

export const planMarkdown = (plan: Plan, gate?: Gate): string =>
  reportMarkdown(reportOfPlan(plan, { gate }), planText(plan, gate));

export const headlineOf = (plan: Plan, gate?: Gate): string => reportOfPlan(plan, { gate }).verdict.headline;
