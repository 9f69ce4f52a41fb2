// Builds the report of the plans that `deploy` asks about: what changes, what goes down, and what is new.
import { english } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import { oldBuild } from '../../rules/images/old-build';
import type { JudgedPlan } from '../plan/plan';
import { hasChanges, planSucceeds } from '../plan/verdict';
import { changesOf, foldSharedChanges } from './changes';
import { reportOfFolder } from './of-folder';
import type { ReportOptions } from './of-plan';
import { acceptAdvice, adviceSections, effectSections, reportOfPlan } from './of-plan';
import { specificDoubts } from './open-questions';
import type { Report } from './report';
import { noBasis, withEntries } from './report';
import { listDrawbacks } from './verdict';

/** False for a caveat or a piece of advice that was as true before this release. */
function isNews({ outcome, age, level, isUsual, problem }: Judgement, changesAnything: boolean): boolean {
  if (outcome !== 'passes') return true;
  // Whoever deploys the same files again may expect a rebuilt image.
  if (problem.code === oldBuild.code && level === 'note') return !changesAnything;
  return problem.kind !== 'limit' && age !== 'old' && age !== 'unknown' && !isUsual;
}

const explainsRefusal = ({ problem }: Judgement, all: readonly Judgement[]): boolean =>
  all.some((one) => one.problem.kind === 'refusal' && one.fileProblems?.includes(problem));

export function reportOfRelease(all: readonly JudgedPlan[], options: ReportOptions): Report {
  const { basis = noBasis, isVerbose } = options;
  const changesAnything = all.some(hasChanges);
  const keepNews = ({ judgements }: JudgedPlan) =>
    judgements.filter((one) => isVerbose || isNews(one, changesAnything) || explainsRefusal(one, judgements));
  // The notes say what Docker leaves behind after a refusal, but `deploy` sends nothing then.
  const plans = all.map(({ refusalNotes: _, ...plan }) => ({ ...plan, judgements: keepNews(plan) }));

  const [only, another] = plans;
  const whole =
    only && !another
      ? reportOfPlan(only, { ...options, givesReasons: isVerbose })
      : reportOfFolder(plans, { ...options, skipped: { lines: [], stacks: 0 }, runningWithoutFile: [] });
  const report = {
    ...whole,
    verdict: another ? judgeSeveral(plans, whole) : whole.verdict,
    changes: listChanges(plans, isVerbose),
  };
  if (isVerbose) return report;

  const doubts = plans.flatMap(({ judgements }) => specificDoubts(judgements, english));
  const sections = [...effectSections(plans, english), { title: 'Not checked', entries: doubts }];
  return {
    ...report,
    basis: { swarm: basis.swarm, stacks: [] },
    counts: [],
    sections: withEntries([...sections, ...adviceSections(plans, options)]),
    advice: acceptAdvice(report.problems),
  };
}

/** A short outage is listed, and needs no attention. */
function judgeSeveral(plans: readonly JudgedPlan[], { verdict }: Report): Report['verdict'] {
  if (!plans.every(planSucceeds)) return verdict;

  const drawbacks = [...new Set(plans.flatMap(listDrawbacks))];
  if (drawbacks.length > 0) return { headline: `the tasks would start, but ${drawbacks.join(' and ')}` };

  const effect = plans.some(hasChanges) ? 'would work' : 'would change nothing';
  return { isClear: true, headline: `the deployment ${effect}, as far as it was checked` };
}

const maxNames = 20;

function listChanges(plans: readonly JudgedPlan[], isVerbose = false): Report['changes'] {
  const changes = plans.filter(({ missing }) => !missing).map((plan) => ({ plan, ...changesOf(plan, english) }));
  const all = changes.flatMap((one) => one.rows ?? []);
  const rows = isVerbose ? all : foldSharedChanges(all);
  if (plans.length === 1) return changes[0] && { rows, note: changes[0].note };

  const same = changes.filter(({ plan }) => planSucceeds(plan) && !hasChanges(plan)).map(({ plan }) => plan.stack);
  return { rows, note: same.length > 0 ? `Unchanged stacks: ${shortList(same, maxNames)}` : undefined };
}
