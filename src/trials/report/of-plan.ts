// Builds the report of one stack's plan, or of a forecast.

import { groupBy } from '../../formats/collections';
import { fileLineText } from '../../formats/file-line';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { isNoteOfFiles } from '../../problems/problem';
import { programSettings } from '../../rules/unchecked/program-settings';
import { connectionLine, sharedNameConnections } from '../connections/words';
import type { JudgedPlan } from '../plan/plan';
import {
  countSilenced,
  harmlessConnectionChanges,
  listedIn,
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
import { foldProblems } from './fold';
import { openQuestions } from './open-questions';
import { problemsOf, rankOf, worstFirst } from './problems';
import { reasonSection } from './reasons';
import type { Basis, Entry, Report, ReportedProblem, Section, Words } from './report';
import { entriesOf, entryOf, noBasis, remarkOf, withEntries } from './report';
import type { UnsurePlan } from './unsure';
import type { PlanVerdict } from './verdict';
import { isStopping, verdictOf } from './verdict';

export interface ReportOptions {
  readonly basis?: Basis;
  readonly words?: Words;
  /** If true, nothing is folded. */
  readonly isVerbose?: boolean | undefined;
  /** If true, the report says why each problem passes. */
  readonly givesReasons?: boolean | undefined;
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
  const { basis = noBasis, words = english, isVerbose, deletion } = options;
  const found = problemsOf([plan], { words, maxAffected: maxAffectedFor(isVerbose) });
  const problems = worstFirst(deletion ? [...found, deletionProblem(deletion)] : found);

  const isReady = planSucceeds(plan) && plan.rollouts.length > 0;
  const counts = [
    isReady && `All services would be ready after ${seconds(plan.settledAt ?? 0)}.`,
    connectionCount(triedConnections(plan)),
    silencedSentence(countSilenced([plan])),
  ];

  // Good and bad changes alike give a program new settings.
  const questions = openQuestions([plan], words).filter(({ code }) => isVerbose || code !== programSettings.code);
  const sections = [
    ...effectSections([plan], words),
    { title: words(say('Not checked')), entries: questions },
    assumedSection(plan.assumed ?? []),
    ...adviceSections([plan], options),
    { title: words(say('Tasks that would not run')), entries: waitingEntries(unexplainedTasks(plan), words) },
  ];
  if (plan.withExamples) sections.push(exampleSection(plan.withExamples));
  if (options.givesReasons) sections.push(reasonSection(plan.judgements, words));

  return {
    title: `Plan for stack ${plan.stack}`,
    stack: plan.stack,
    verdict: verdictOf(plan, problems),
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
  const { words = english } = options;
  const advice = plans.flatMap(findAdvice);
  const toEntry = (problem: Problem) => (problem.kind === 'file' ? entryOf : remarkOf)(problem, words);
  const fold = (problems: readonly Problem[]) => foldProblems(problems, toEntry, { ...options, words });

  const warnings = fold(advice.filter((problem) => !isNoteOfFiles(problem)));
  const names = plans.flatMap((plan) => describeNames(plan)).map(words);
  const isNote = ({ severity }: Entry) => severity === 'note';
  return [
    { title: words(say('Warnings')), entries: [...warnings.filter((entry) => !isNote(entry)), ...entriesOf(names)] },
    { title: words(say('Notes')), entries: [...warnings.filter(isNote), ...fold(advice.filter(isNoteOfFiles))] },
  ];
}

export const assumedSection = (lines: readonly string[]): Section => ({
  title: 'Assumed to be set up by these commands',
  entries: lines.map((message) => ({ message, isCommand: true })),
});

/** The effects come before the problems in the files. The advice about an outage stands beside that. */
function findAdvice(plan: JudgedPlan): Problem[] {
  const besideOutages = new Set(briefOutages(plan).map(({ advice }) => advice));
  const unranked = listedIn(plan).filter((judgement) => rankOf(judgement) === undefined);

  return unranked
    .map(({ problem }) => problem)
    .filter((problem) => (problem.kind === 'effect' || problem.kind === 'file') && !besideOutages.has(problem));
}

/** Words the names that several services share, and those that get lost. Services that lose the same names share a sentence. */
function describeNames(plan: JudgedPlan): Message[] {
  const byClient = [...groupBy(unexplainedNames(plan), ({ from }) => from)].map(([from, lost]) => ({
    from,
    names: shortList(
      lost.map(({ name }) => name),
      maxNames,
    ),
  }));
  const lost = [...groupBy(byClient, ({ names }) => names)].map(([names, same]) =>
    say('{0} can no longer resolve these names: {1}.', shortList(same.map(({ from }) => from)), names),
  );

  return [...sharedNameConnections(triedConnections(plan)).map(connectionLine), ...lost];
}

/** Describes the deployment's outcome with examples in place of the missing inputs. */
function exampleSection(plan: JudgedPlan): Section {
  const { refusal, pending, settledAt = 0, isUntried } = plan;
  const section = (entries: readonly Entry[]) => ({ title: 'With examples in place of the missing inputs', entries });

  if (isUntried) return section([{ message: 'Docker refuses the examples.' }]);
  if (refusal !== undefined)
    return section([{ message: 'Docker would still refuse the stack.', evidence: refusal.trimEnd().split('\n') }]);
  if (planSucceeds(plan)) return section([{ message: `All services would be ready after ${seconds(settledAt)}.` }]);

  return section([{ message: 'These tasks would not run:', affects: waitingEntries(pending) }]);
}

/** Says how to accept a problem, unless the deployment fails anyway. A comment does so only for the present change. */
export function acceptAdvice(problems: readonly ReportedProblem[], prefersComment = false): string[] {
  const worst = problems.find(isStopping);
  if (!worst?.gate || worst.level === 'failure') return [];

  const { acceptance, comments = [] } = worst.gate;
  const [place] = worst.places ?? [];
  if (comments.length === 0 || !prefersComment)
    return [`To accept a problem that stops the deployment, pass its code, as in --accept ${acceptance}`];

  const what = comments.length === 1 ? 'this new comment' : 'these new comments';
  const where = place ? `beside ${fileLineText(place)}` : 'into the stack file';
  const advice = `If you intend this harm, pass --accept ${acceptance}, or put ${what} ${where}:`;
  return [advice, ...comments.map((comment) => `  ${comment}`)];
}
