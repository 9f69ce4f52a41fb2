// Reports the files that may not be deployed. Their problems stand apart, with their causes, and never in the verdict.

import { english } from '../../formats/message';
import type { Gate } from '../../problems/gate';
import type { JudgedPlan } from '../plan/plan';
import { planFails } from '../plan/verdict';
import { counted } from './counts';
import { problemsOf } from './problems';
import type { Entry, ReportedProblem, Section, Verdict } from './report';

export interface UnsurePlan {
  readonly plan: JudgedPlan;
  readonly files: readonly string[];
}

const maxEntries = 3;

/** Returns what would go wrong with the files. A problem has the gate's decision only if the gate stops doubts. */
function findProblems(unsure: readonly JudgedPlan[], gate: Gate): ReportedProblem[] {
  const stopsDoubts = gate.failOn === 'doubt' || gate.failOn === 'warning';
  const plans = unsure.map((plan) => ({
    ...plan,
    problems: plan.problems.filter(({ kind }) => kind !== 'doubt' || stopsDoubts),
  }));

  const options = { gate: stopsDoubts ? gate : { ...gate, failOn: 'doubt' as const }, words: english, maxAffected: 2 };
  return problemsOf(plans, options).map((problem) => (stopsDoubts ? problem : { ...problem, gate: undefined }));
}

export const isTroubled = (plan: JudgedPlan, gate: Gate): boolean => findProblems([plan], gate).length > 0;

const ifDeployed = (count: number): string => `if you deploy ${count === 1 ? 'this file' : 'these files'}`;

export function foldUnsure(entries: readonly Entry[], fileCount: number, isVerbose = false): Section {
  const rest = isVerbose || entries.length <= maxEntries + 1 ? 0 : entries.length - maxEntries;
  const more = rest > 0 ? [{ message: `--verbose lists ${counted(rest, 'more problem')}.` }] : [];

  return {
    title: `I${ifDeployed(fileCount).slice(1)}`,
    entries: [...entries.slice(0, entries.length - rest), ...more],
  };
}

export function unsureSection(unsure: readonly UnsurePlan[], gate: Gate, isVerbose = false): Section {
  const troubled = unsure.map(({ plan }) => plan).filter((plan) => isTroubled(plan, gate));
  return foldUnsure(findProblems(troubled, gate), troubled.length, isVerbose);
}

/**
 * Adds the unsure files to the verdict on the real stacks, which is undefined if there is nothing to say about those.
 * `works` is the clause for unsure files without a problem.
 */
export function addUnsure(
  real: Verdict | undefined,
  unsure: readonly UnsurePlan[],
  gate: Gate,
  works: string,
): Verdict {
  const troubled = unsure.filter(({ plan }) => isTroubled(plan, gate));
  const [first, another] = troubled;
  if (!first)
    return real ?? { mood: 'good', headline: `${works} ${ifDeployed(unsure.length)}, as far as it was checked` };

  const trouble = another
    ? `${troubled.length} unsure files have problems`
    : `${first.files.at(-1)} ${planFails(first.plan) ? 'fails' : 'has a problem'}`;
  const clause = `${trouble} ${ifDeployed(troubled.length)}`;
  return { mood: real?.mood === 'bad' ? 'bad' : 'warn', headline: real ? `${real.headline}; ${clause}` : clause };
}
