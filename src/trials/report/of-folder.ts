// Builds the report of a folder's plans: problems get the room, and the rest gets a count.

import { english } from '../../formats/message';
import { revertedChange } from '../../rules/updates/reverted-change';
import type { JudgedPlan } from '../plan/plan';
import {
  assumptionsOf,
  countSilenced,
  failingServices,
  hasFailure,
  planFails,
  triedConnections,
} from '../plan/verdict';
import { rolloutLines } from './changes';
import { assumptionSentences, connectionCount, counted, silencedSentence, withFirstStacks } from './counts';
import { briefOutages } from './effects';
import type { ProjectReportOptions } from './of-plan';
import { acceptAdvice, adviceSections, assumedSection, effectSections, maxAffectedFor } from './of-plan';
import { openQuestionSummary, openQuestions } from './open-questions';
import { problemsOf } from './problems';
import { reasonSection } from './reasons';
import type { Report, ReportedProblem, Section, Verdict } from './report';
import { entriesOf, noBasis, withEntries } from './report';
import { describeUnlistedRoutes, listUnlistedRoutes } from './routes';
import { addUnsure, unsureSection } from './unsure';
import { addStopping, describeFailure } from './verdict';

/** What a search has found beside the stacks. */
export interface SkippedFiles {
  /** A sentence for each reason why files were left out. */
  readonly lines: readonly string[];
  /** The sentences about files that may be stacks, but that the search can't judge. Every report has them. */
  readonly undecided?: readonly string[];
  /** The number of the other files that look like stacks. */
  readonly stacks: number;
}

export interface FolderReportOptions extends ProjectReportOptions {
  readonly skipped: SkippedFiles;
  readonly runningWithoutFile: readonly string[];
}

/** The basis lists the stacks in the order of the plans. */
export function reportOfFolder(plans: readonly JudgedPlan[], options: FolderReportOptions): Report {
  const { basis = noBasis, isVerbose, skipped, runningWithoutFile, unsure = [], correction = [] } = options;
  const problems = problemsOf(plans, { words: english, maxAffected: maxAffectedFor(isVerbose) });
  const troubled = plans.filter((plan) => needsAttention(plan));

  const rows = new Map(plans.map((plan, index) => [plan, basis.stacks[index]]));
  const stacks = [...new Set([...plans.filter(hasFailure), ...troubled, ...plans])].flatMap((plan) => {
    const row = rows.get(plan);
    return row ? { ...row, note: [noteOn(plan, troubled.includes(plan)), row.note].filter(Boolean).join(', ') } : [];
  });
  stacks.push(...unsure.map(({ plan, files }) => ({ stack: plan.stack, files, note: 'unsure' })));

  const counts = [
    [serviceCount(plans), connectionCount(plans.flatMap(triedConnections)), silencedSentence(countSilenced(plans))]
      .filter(Boolean)
      .join(' '),
  ];
  if (runningWithoutFile.length > 0) counts.push(`Running, but without a file here: ${runningWithoutFile.join(', ')}.`);

  const isOnlyUnsure = plans.length === 0 && unsure.length > 0;
  const verdict = isOnlyUnsure ? undefined : folderVerdict(plans, troubled.length, problems);
  const effects = [...effectSections(plans, english), unsureSection(unsure, isVerbose)];
  const all = [...plans, ...unsure.map(({ plan }) => plan)];
  const details = [
    { title: 'Not checked', entries: openQuestions(plans, english) },
    assumedSection(assumptionsOf(plans)),
  ];
  const appendix = [skippedSection(skipped), reasonSection(all.flatMap(({ judgements }) => judgements))];
  const advice = adviceSections(plans, options);

  return {
    title: `Plan for ${isOnlyUnsure ? counted(unsure.length, 'unsure file') : counted(plans.length, 'stack')}`,
    verdict: addUnsure(verdict, unsure, 'the deployment would work'),
    basis: isVerbose ? { ...basis, stacks } : withFirstStacks({ ...basis, stacks }),
    problems,
    counts: counts.filter(Boolean),
    sections: withEntries(isVerbose ? [...effects, ...details, ...advice, ...appendix] : [...effects, ...advice]),
    steps: isVerbose ? plans.flatMap(rolloutLines) : [],
    advice: [...(isVerbose ? [] : summarizeDetails(plans, skipped)), ...acceptAdvice(problems), ...correction],
  };
}

function summarizeDetails(plans: readonly JudgedPlan[], skipped: SkippedFiles): string[] {
  const more = [
    ...foldedSentence(skipped),
    ...(plans.length > 0 ? ['For the whole plan of one stack, add --stack NAME.'] : []),
  ];
  return [
    ...(skipped.undecided ?? []),
    ...openQuestionSummary(plans),
    ...assumptionSentences(assumptionsOf(plans)),
    more.join(' '),
  ];
}

export const skippedSection = ({ lines }: SkippedFiles): Section => ({ title: 'Skipped', entries: entriesOf(lines) });

/** Counts the skipped stack files that only `--verbose` lists. */
export const foldedSentence = ({ stacks }: SkippedFiles): string[] =>
  stacks > 0 ? [`--verbose lists ${counted(stacks, 'skipped stack file')}.`] : [];

function needsAttention(plan: JudgedPlan): boolean {
  const problems = problemsOf([plan], { words: english, maxAffected: 0 });
  const isMinor = ({ code, level, outcome }: ReportedProblem) =>
    code === revertedChange.code || (level === 'doubt' && outcome === 'passes');

  return !problems.every(isMinor) || briefOutages(plan).length > 0;
}

function folderVerdict(plans: readonly JudgedPlan[], troubled: number, problems: readonly ReportedProblem[]): Verdict {
  if (plans.length === 0) return { headline: 'nothing was checked' };

  const failing = plans.filter(planFails).length;
  const others = troubled - failing;
  const attention = `${others === 1 ? 'needs' : 'need'} attention`;
  if (failing > 0) return { headline: `${failing} would fail${others > 0 ? `, and ${others} more ${attention}` : ''}` };

  const failure = describeFailure(plans, problems);
  if (failure) return { headline: failure };

  const untried = plans.filter(({ isUntried }) => isUntried).length;
  if (untried > 0) return { headline: addStopping(`${counted(untried, 'stack')} couldn’t be checked`, problems) };

  const routes = describeUnlistedRoutes(listUnlistedRoutes(plans));
  const drawbacks = [others > 0 && `${counted(others, 'stack')} ${attention}`, routes].filter(Boolean).join(', and ');
  if (drawbacks) return { headline: `the tasks would start, but ${drawbacks}` };

  return { isClear: true, headline: 'the deployment would work, as far as it was checked' };
}

const changeWords = { create: 'new', replace: 'replaced', update: 'updated', remove: 'removed', leave: 'obsolete' };

function noteOn(plan: JudgedPlan, isTroubled: boolean): string {
  if (plan.isUntried) return 'not checked';
  if (hasFailure(plan)) return 'would fail';

  const services = Map.groupBy(plan.services ?? [], ({ change, isUnknown }): string =>
    isUnknown ? 'unknown' : change,
  );
  const counts = Object.entries(changeWords).flatMap(([change, word]) => {
    const count = services.get(change)?.length;
    return count ? counted(count, `${word} service`) : [];
  });
  if (services.has('unknown')) counts.push('hidden values may change');

  return [...(isTroubled ? ['needs attention'] : []), ...counts].join(', ') || 'unchanged';
}

/** Counts the services that get new tasks. Those of a refused stack are unknown. */
function serviceCount(plans: readonly JudgedPlan[]): string | undefined {
  const tried = plans.filter(({ refusal, isUntried }) => refusal === undefined && !isUntried);
  const failing = new Set(tried.flatMap((plan) => [...failingServices(plan)]));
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
