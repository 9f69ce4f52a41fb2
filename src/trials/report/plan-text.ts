import type { JudgedPlan, Plan } from '../plan/plan';
import { reportOfPlan } from './of-plan';
import { reportText } from './text';

/** Formats the whole report of a plan, with nothing folded. */
export const planText = (plan: JudgedPlan): string => reportText(reportOfPlan(plan, { isVerbose: true }));

/** Formats a plan's assumptions for the top of a report. */
export function assumptionLines({
  assumed = [],
  assumedImages = [],
  meantImages = {},
}: Pick<Plan, 'assumed' | 'assumedImages' | 'meantImages'>): string[] {
  const lines: string[] = [];
  if (assumed.length > 0)
    lines.push('Assumed to be set up by these commands:', ...assumed.map((line) => `  ${line}`), '');
  if (assumedImages.length > 0) {
    lines.push('Assumed to work, as these images have no description (add one with "x-swarmscope" or --images):');
    const question = (image: string) =>
      Object.hasOwn(meantImages, image) ? `  (did you mean ${meantImages[image]}?)` : '';
    lines.push(...assumedImages.map((image) => `  ${image}${question(image)}`), '');
  }
  for (const [image, meant] of Object.entries(meantImages))
    if (!assumedImages.includes(image)) lines.push(`There is no image ${image} (did you mean ${meant}?)`, '');
  return lines;
}
