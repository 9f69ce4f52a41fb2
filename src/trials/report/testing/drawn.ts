import type { Palette } from '../../../formats/palette';
import type { Gate } from '../../../problems/gate';
import type { JudgedPlan } from '../../plan/plan';
import { reportMarkdown } from '../markdown';
import { reportOfPlan } from '../of-plan';
import { reportOfSwarm } from '../of-swarm';
import { planText } from '../plan-text';
import { swarmMarkdown, swarmText } from '../swarm-formats';

export const planMarkdown = (plan: JudgedPlan, gate?: Gate): string =>
  reportMarkdown(reportOfPlan(plan, { gate }), planText(plan, gate));

export const headlineOf = (plan: JudgedPlan, gate?: Gate): string => reportOfPlan(plan, { gate }).verdict.headline;

export const doctorText = (found: Parameters<typeof reportOfSwarm>[0], palette?: Palette): string =>
  swarmText(reportOfSwarm(found), palette);

export const doctorMarkdown = (found: Parameters<typeof reportOfSwarm>[0]): string =>
  swarmMarkdown(reportOfSwarm(found));
