// Builds the report of a folder's plans: problems get the room, and the rest gets a count.
import { groupBy } from '../../formats/collections';
import { english } from '../../formats/message';
import { distinctAssumptions } from '../fitting/assumption';
import type { Gate } from '../plan/objections';
import { defaultGate } from '../plan/objections';
import type { Plan } from '../plan/plan';
import { outagesOf, planFails } from '../plan/verdict';
import { rolloutLines } from './changes';
import { assumptionSentences, connectionCount, counted, listed, withFirstStacks } from './counts';
import type { ReportOptions } from './of-plan';
import { acceptAdvice, assumedSection, effectSections, maxAffectedFor, warningEntries } from './of-plan';
import { openQuestionSummary, openQuestions } from './open-questions';
import { problemsOf } from './problems';
import type { Problem, Report, Section, Verdict } from './report';
import { entriesOf, noBasis, withEntries } from './report';

/** What a search has found beside the stacks. */
export interface SkippedFiles {
  /** A sentence for each reason why files were left out. */
  readonly lines: readonly string[];
  /** The number of those files that look like stacks. */
  readonly stacks: number;
}

export interface FolderReportOptions extends ReportOptions {
  readonly skipped: SkippedFiles;
  readonly runningWithoutFile: readonly string[];
}

export const assumedIn = (plans: readonly Plan[]): string[] => [
  ...new Set(plans.flatMap(({ assumed = [] }) => assumed)),
];

export function reportOfFolder(plans: readonly Plan[], options: FolderReportOptions): Report {
  const { gate = defaultGate, basis = noBasis, isVerbose, skipped, runningWithoutFile } = options;
  const problems = problemsOf(plans, { gate, words: english, maxAffected: maxAffectedFor(isVerbose) });
  const troubled = plans.filter((plan) => needsAttention(plan, gate));

  const rows = new Map(basis.stacks.map((row) => [row.stack, row]));
  const stacks = [...new Set([...plans.filter(planFails), ...troubled, ...plans])].flatMap((plan) => {
    const row = rows.get(plan.stack);
    return row ? { ...row, note: noteOn(plan, troubled.includes(plan)) } : [];
  });

  const warnings = plans.flatMap((plan) => warningEntries(plan, english));
  const counts = [
    [serviceCount(plans), connectionCount(plans.flatMap(({ connections = [] }) => connections))]
      .filter(Boolean)
      .join(' '),
  ];
  if (runningWithoutFile.length > 0) counts.push(`Running, but without a file here: ${runningWithoutFile.join(', ')}.`);

  const report = {
    title: `Plan for ${counted(plans.length, 'stack')}`,
    verdict: folderVerdict(plans, troubled.length, problems),
    problems,
    counts: counts.filter(Boolean),
  };
  const effects = effectSections(plans, english);

  if (isVerbose) {
    const sections = [
      ...effects,
      { title: 'Not checked', entries: openQuestions(plans, gate, english) },
      assumedSection(assumedIn(plans)),
      { title: 'Warnings', entries: warnings },
      skippedSection(skipped),
    ];
    const steps = plans.flatMap((plan) => plan.rollouts.flatMap((rollout) => rolloutLines(rollout, plan)));
    return {
      ...report,
      basis: { ...basis, stacks },
      sections: withEntries(sections),
      steps,
      advice: acceptAdvice(problems),
    };
  }

  const assumptions = distinctAssumptions(plans.flatMap((plan) => plan.assumptions ?? []));
  const more = [...foldedSentence(warnings.length, skipped), 'For the whole plan of one stack, add --stack NAME.'];
  return {
    ...report,
    basis: withFirstStacks({ ...basis, stacks }),
    sections: withEntries([...effects, { title: 'Not checked', entries: openQuestionSummary(plans, gate, english) }]),
    advice: [...assumptionSentences(assumptions), more.join(' '), ...acceptAdvice(problems)],
  };
}

export const skippedSection = ({ lines }: SkippedFiles): Section => ({ title: 'Skipped', entries: entriesOf(lines) });

/** Counts the warnings and the skipped stack files that only `--verbose` lists. */
export function foldedSentence(warnings: number, { stacks }: SkippedFiles): string[] {
  const counts = [];
  if (warnings > 0) counts.push(counted(warnings, 'warning'));
  if (stacks > 0) counts.push(counted(stacks, 'skipped stack file'));

  return counts.length > 0 ? [`--verbose lists ${listed(counts)}.`] : [];
}

function needsAttention(plan: Plan, gate: Gate): boolean {
  const problems = problemsOf([plan], { gate, words: english, maxAffected: 0 });
  const isMinor = ({ kind, level, gate }: Problem) => kind === 'revert' || (level === 'doubt' && !gate);

  return !problems.every(isMinor) || outagesOf(plan).length > 0;
}

function folderVerdict(plans: readonly Plan[], troubled: number, problems: readonly Problem[]): Verdict {
  const failing = plans.filter(planFails).length;
  const others = troubled - failing;
  const attention = `${others === 1 ? 'needs' : 'need'} attention`;
  if (failing > 0) {
    const more = others > 0 ? `, and ${others} more ${attention}` : '';
    return { mood: 'bad', headline: `${failing} would fail${more}` };
  }

  const untried = plans.filter(({ isUntried }) => isUntried).length;
  if (untried > 0) return { mood: 'warn', headline: `${counted(untried, 'stack')} couldn’t be checked` };
  if (others === 0) return { mood: 'good', headline: 'the deployment would work, as far as it was checked' };

  return {
    mood: problems[0]?.mood ?? 'warn',
    headline: `the tasks would start, but ${counted(others, 'stack')} ${attention}`,
  };
}

const changeWords = { create: 'new', replace: 'replaced', update: 'updated', remove: 'removed', leave: 'obsolete' };

function noteOn(plan: Plan, isTroubled: boolean): string {
  if (plan.isUntried) return 'not checked';
  if (planFails(plan)) return 'would fail';

  const services = groupBy(plan.services ?? [], ({ change }): string => change);
  const counts = Object.entries(changeWords).flatMap(([change, word]) => {
    const count = services.get(change)?.length;
    return count ? counted(count, `${word} service`) : [];
  });
  return [...(isTroubled ? ['needs attention'] : []), ...counts].join(', ') || 'unchanged';
}

/** Counts the services that get new tasks. Those of a refused stack are unknown. */
function serviceCount(plans: readonly Plan[]): string | undefined {
  const tried = plans.filter(({ refusal, isUntried }) => refusal === undefined && !isUntried);
  const failing = new Set(tried.flatMap(({ failures = [] }) => failures).map(({ service }) => service));
  const services = tried
    .flatMap((plan) => plan.services ?? [])
    .filter(({ service, change }) => change === 'create' || change === 'replace' || failing.has(service));
  if (services.length === 0) return undefined;

  const starting = services.filter(({ service }) => !failing.has(service)).length;
  if (starting === 0) return 'No service would start.';
  if (starting < services.length) return `${starting} of ${counted(services.length, 'service')} would start.`;

  const isAll = starting > 1 && tried.length === plans.length;
  if (isAll && starting === 2) return 'Both services would start.';
  return `${isAll ? 'All ' : ''}${counted(starting, 'service')} would start.`;
}
