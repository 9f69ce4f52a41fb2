// Builds the report of one stack's plan, or of a forecast.

import { groupBy } from '../../formats/collections';
import { english, say } from '../../formats/message';
import { shortList } from '../../observation/finding';
import type { Gate } from '../../problems/gate';
import { defaultGate } from '../../problems/gate';
import type { Problem } from '../../problems/problem';
import { programSettings } from '../../rules/unchecked/program-settings';
import { connectionLine, sharedNameConnections } from '../connections/words';
import type { JudgedPlan } from '../plan/plan';
import {
  fileProblemsOf,
  harmlessConnectionChanges,
  losesQuorum,
  planSucceeds,
  triedConnections,
  unexplainedNames,
  unexplainedTasks,
  unusedDataOf,
} from '../plan/verdict';
import { changesOf, rolloutLines, seconds, waitingEntries } from './changes';
import { connectionCount, silencedSentence } from './counts';
import { briefOutages, quorumTexts } from './effects';
import { openQuestions } from './open-questions';
import { problemsOf, rankOf, worstFirst } from './problems';
import type { Basis, Entry, Report, ReportedProblem, Section, Words } from './report';
import { entriesOf, entryOf, noBasis, remarkOf, withEntries } from './report';
import type { UnsurePlan } from './unsure';
import type { PlanVerdict } from './verdict';
import { verdictOf } from './verdict';
import { foldWarnings, joinPlaces } from './warnings';

export interface ReportOptions {
  readonly gate?: Gate;
  readonly basis?: Basis;
  readonly words?: Words;
  /** If true, nothing is folded. */
  readonly isVerbose?: boolean | undefined;
  /** True if nothing suggests that the swarm has several nodes. */
  readonly isOneNode?: boolean | undefined;
}

export interface ProjectReportOptions extends ReportOptions {
  readonly unsure?: readonly UnsurePlan[];
  /** The line that corrects the search's guess, if the report rests on one. */
  readonly correction?: readonly string[];
}

export interface PlanReportOptions extends ReportOptions {
  /** A warning that the change deletes content, which a copy of the swarm can't show. */
  readonly deletion?: string | undefined;
}

export interface PlanReport extends Report {
  readonly verdict: PlanVerdict;
}

const maxNames = 20;

export const maxAffectedFor = (isVerbose = false): number => (isVerbose ? Infinity : 5);

export function reportOfPlan(plan: JudgedPlan, options: PlanReportOptions = {}): PlanReport {
  const { gate = defaultGate, basis = noBasis, words = english, isVerbose, deletion } = options;
  const found = problemsOf([plan], { gate, words, maxAffected: maxAffectedFor(isVerbose) });
  const problems = worstFirst(deletion ? [...found, deletionProblem(deletion)] : found);

  const isReady = planSucceeds(plan) && plan.rollouts.length > 0;
  const counts = [
    isReady && `All services would be ready after ${seconds(plan.settledAt ?? 0)}.`,
    connectionCount(triedConnections(plan)),
    silencedSentence(plan.silenced?.length),
  ];

  // Good and bad changes alike give a program new settings.
  const questions = openQuestions([plan], gate, words).filter(({ code }) => isVerbose || code !== programSettings.code);
  const sections = [
    ...effectSections([plan], words),
    { title: words(say('Not checked')), entries: questions },
    assumedSection(plan.assumed ?? []),
    ...adviceSections([plan], options),
    { title: words(say('Tasks that would not run')), entries: waitingEntries(unexplainedTasks(plan), words) },
  ];
  if (plan.withExamples) sections.push(exampleSection(plan.withExamples));

  return {
    title: `Plan for stack ${plan.stack}`,
    stack: plan.stack,
    verdict: verdictOf(plan, problems, gate),
    basis,
    problems,
    counts: [counts.filter(Boolean).join(' ')].filter(Boolean),
    sections: withEntries(sections),
    changes: plan.withExamples ? undefined : changesOf(plan, words),
    steps: isVerbose ? plan.rollouts.flatMap((rollout) => rolloutLines(rollout, plan)) : [],
    advice: acceptAdvice(problems),
  };
}

const deletionProblem = (message: string): ReportedProblem => ({
  rank: 'deletion',
  mood: 'bad',
  services: [],
  message,
});

/** Returns the effects that are no problems, but that the user may not expect. */
export function effectSections(
  plans: readonly JudgedPlan[],
  words: Words,
  listsOutageOf = (_service: string) => true,
): Section[] {
  const outages = plans
    .flatMap(briefOutages)
    .filter(({ service }) => listsOutageOf(service))
    .map(({ text, advice }) => ({ message: words(text), code: advice?.code, fix: advice && words(advice.message) }));
  const managers = plans.filter((plan) => !losesQuorum(plan)).flatMap(quorumTexts);
  const changed = plans.flatMap(harmlessConnectionChanges).map((change) => remarkOf(change, words));
  const unused = plans.flatMap(unusedDataOf).map((data) => ({ ...remarkOf(data, words), code: undefined }));

  return [
    { title: words(say('Goes down')), entries: outages },
    { title: words(say('Managers')), entries: entriesOf(managers.map(words)) },
    { title: words(say('Connections that would change')), entries: changed },
    { title: words(say('Data that is no longer used')), entries: unused },
  ];
}

/** Returns the warnings that are no problems, and the notes. Only a comparison with a commit gives a plan notes. */
export function adviceSections(plans: readonly JudgedPlan[], options: ReportOptions): Section[] {
  const { gate = defaultGate, words = english, isVerbose, isOneNode } = options;
  const fold = (entries: Entry[]) => (isVerbose ? entries : foldWarnings(entries, words, isOneNode));

  const warnings = fold(plans.flatMap((plan) => warningEntries(plan, gate, words)));
  const notes = fold(plans.flatMap((plan) => fileProblemsOf(plan, 'note')).map((note) => entryOf(note, words)));
  const isNote = ({ severity }: Entry) => severity === 'note';
  return [
    { title: words(say('Warnings')), entries: warnings.filter((entry) => !isNote(entry)) },
    { title: words(say('Notes')), entries: [...warnings.filter(isNote), ...notes] },
  ];
}

export const assumedSection = (lines: readonly string[]): Section => ({
  title: 'Assumed to be set up by these commands',
  entries: lines.map((message) => ({ message, isCommand: true })),
});

function warningEntries(plan: JudgedPlan, gate: Gate, words: Words): Entry[] {
  const isListed = (problem: Problem) => rankOf(problem, gate) === undefined;
  const besideOutages = new Set(briefOutages(plan).map(({ advice }) => advice));
  const remarks = plan.problems.filter((one) => one.kind === 'effect' && isListed(one) && !besideOutages.has(one));
  const mistakes = fileProblemsOf(plan, 'warning').filter(isListed);
  const sharedNames = sharedNameConnections(plan.compared?.connections ?? []).map(connectionLine);
  const lostNames = [...groupBy(unexplainedNames(plan), ({ from }) => from)].map(([from, lost]) =>
    say(
      '{0} can no longer resolve these names: {1}.',
      from,
      shortList(
        lost.map(({ name }) => name),
        maxNames,
      ),
    ),
  );

  return [
    ...remarks.map((remark) => remarkOf(remark, words)),
    ...mistakes.map((mistake) => entryOf(mistake, words)),
    ...entriesOf(sharedNames.map(words)),
    ...joinPlaces(entriesOf(lostNames.map(words)), words),
  ];
}

/** Describes the deployment's outcome with examples in place of the missing inputs. */
function exampleSection({ refusal, pending, settledAt, isUntried }: JudgedPlan): Section {
  const section = (entries: readonly Entry[]) => ({ title: 'With examples in place of the missing inputs', entries });

  if (isUntried) return section([{ message: 'Docker refuses the examples.' }]);
  if (refusal !== undefined)
    return section([{ message: 'Docker would still refuse the stack.', evidence: refusal.trimEnd().split('\n') }]);
  if (settledAt !== undefined)
    return section([{ message: `All services would be ready after ${seconds(settledAt)}.` }]);

  return section([{ message: 'These tasks would not run:', affects: waitingEntries(pending) }]);
}

/** Says how to accept a problem, unless the deployment fails anyway. */
export function acceptAdvice(problems: readonly ReportedProblem[]): string[] {
  const [worst] = problems.filter(({ rank, gate }) => rank === 'refusal' || (gate && !gate.isAccepted));
  if (!worst?.gate || worst.level === 'failure') return [];

  return [`To accept a problem that stops the deployment, pass its code, as in --accept ${worst.gate.acceptance}`];
}
