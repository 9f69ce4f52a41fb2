import type { Palette } from '../../../formats/palette';
import type { JudgedPlan } from '../../plan/plan';
import { reportMarkdown } from '../markdown';
import { reportOfPlan } from '../of-plan';
import { reportOfSwarm } from '../of-swarm';
import { planText } from '../plan-text';
import { swarmMarkdown, swarmText } from '../swarm-formats';

export const planMarkdown = (plan: JudgedPlan): string => reportMarkdown(reportOfPlan(plan), planText(plan));

export const headlineOf = (plan: JudgedPlan): string => reportOfPlan(plan).verdict.headline;

export const doctorText = (found: Parameters<typeof reportOfSwarm>[0], palette?: Palette): string =>
  swarmText(reportOfSwarm(found), palette);

export const doctorMarkdown = (found: Parameters<typeof reportOfSwarm>[0]): string =>
  swarmMarkdown(reportOfSwarm(found));
