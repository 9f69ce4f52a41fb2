// Builds the report of a comparison with a commit. It is about the change, and only counts the rest.

import { english } from '../../formats/message';
import { shortList } from '../../observation/finding';
import { defaultGate } from '../../problems/gate';
import type { Difference } from '../compare/comparison';
import { assumedLines } from '../complete/fitting/assumption';
import type { JudgedPlan } from '../plan/plan';
import { countSilenced, hasChanges, planFails } from '../plan/verdict';
import { changesOf } from './changes';
import { assumptionSentences, counted, olderSentence, silencedSentence } from './counts';
import type { ReportOptions } from './of-plan';
import { acceptAdvice, assumedSection, effectSections, maxAffectedFor, noteSection, warningEntries } from './of-plan';
import { openQuestions, specificDoubts } from './open-questions';
import { problemsOf } from './problems';
import type { Report, ReportedProblem, Verdict } from './report';
import { entriesOf, entryOf, noBasis, remarkOf, withEntries } from './report';

export interface ChangeReportOptions extends ReportOptions {
  readonly difference: Difference;
  /** A sentence for each edited file that looks like a stack, but that the search has left out. */
  readonly skipped: readonly string[];
}

/** More new assumptions than these are only counted. */
const maxAssumptions = 5;

export function reportOfChange(plans: readonly JudgedPlan[], options: ChangeReportOptions): Report {
  const { gate = defaultGate, basis = noBasis, isVerbose, difference, skipped } = options;
  const { stackCount, removed, repaired, assumptions } = difference;
  const found = problemsOf(plans, { gate, words: english, maxAffected: maxAffectedFor(isVerbose) });
  // Most updates could move a task away from its data, so that doubt doesn't make the headline.
  const moves = found.filter((problem) => problem.rank === 'data' && problem.level === 'doubt' && !problem.gate);
  const problems = found.filter((problem) => !moves.includes(problem));

  const doubts = plans.flatMap((plan) => [
    ...specificDoubts(plan, gate, english),
    ...(plan.isUntried ? plan.limits.map((limit) => remarkOf(limit, english)) : []),
  ]);
  const listsAssumptions = isVerbose || assumptions.length <= maxAssumptions;
  const sections = [
    { title: 'Removed', entries: entriesOf(removed.map(removalSentence)) },
    ...effectSections(plans, english),
    { title: 'Warnings', entries: plans.flatMap((plan) => warningEntries(plan, gate, english)) },
    noteSection(plans, english, isVerbose),
    { title: 'Not checked', entries: [...moves, ...(isVerbose ? openQuestions(plans, gate, english) : doubts)] },
    assumedSection(listsAssumptions ? assumedLines(assumptions) : []),
    { title: 'Repaired', entries: repaired.map((problem) => entryOf(problem, english)) },
    { title: 'Skipped', entries: entriesOf(skipped) },
  ];

  const isUnchanged = plans.length + removed.length + repaired.length === 0;
  const counts = [serviceSentence(plans), olderSentence(difference), silencedSentence(countSilenced(plans))];
  const rows = isVerbose ? plans.flatMap((plan) => changesOf(plan, english)?.rows ?? []) : [];
  const share = plans.length > 0 && plans.length < stackCount ? `${plans.length} of ` : '';
  return {
    title: `Plan for ${share}${counted(stackCount, 'stack')}`,
    verdict: isUnchanged ? unchangedVerdict(difference) : changeVerdict(plans, problems, difference),
    basis: { swarm: basis.swarm, stacks: isVerbose ? basis.stacks : [] },
    problems,
    counts: isUnchanged ? [] : [counts.filter(Boolean).join(' ')].filter(Boolean),
    sections: withEntries(sections),
    changes: rows.length > 0 ? { rows, note: undefined } : undefined,
    advice: [...(listsAssumptions ? [] : assumptionSentences(assumptions)), ...acceptAdvice(problems)],
  };
}

const removalSentence = (stack: string): string =>
  `The stack ${stack} is no longer in the project. It runs until you remove it, and its data stays in its volumes.`;

function unchangedVerdict({ olderCount }: Difference): Verdict {
  const older = olderCount > 0 ? `, and ${counted(olderCount, 'older problem remains', 'older problems remain')}` : '';
  return { mood: 'good', headline: `nothing changes${older}` };
}

function changeVerdict(
  plans: readonly JudgedPlan[],
  problems: readonly ReportedProblem[],
  { removed }: Difference,
): Verdict {
  const [worst] = problems;
  if (worst?.rank === 'refusal') return { mood: 'bad', headline: 'the deployment would be refused' };
  if (plans.some(planFails)) return { mood: 'bad', headline: 'the deployment would fail' };
  if (worst)
    return { mood: worst.mood, headline: `the tasks would start, but ${worst.clause ?? 'the change needs attention'}` };

  const untried = plans.filter(({ isUntried }) => isUntried).length;
  if (untried > 0) return { mood: 'warn', headline: `${counted(untried, 'stack')} couldn’t be checked` };
  if (removed.length > 0)
    return { mood: 'warn', headline: `${counted(removed.length, 'stack is', 'stacks are')} removed` };

  const headline = plans.some(hasChanges) ? 'the change would work, as far as it was checked' : 'no service changes';
  return { mood: 'good', headline };
}

function serviceSentence(plans: readonly JudgedPlan[]): string | undefined {
  const names = plans
    .flatMap(({ services = [] }) => services)
    .flatMap(({ service, change }) => (change === 'none' ? [] : service));
  if (names.length === 0) return undefined;

  return `${counted(names.length, 'service changes', 'services change')}: ${shortList(names)}.`;
}
