// Builds the report of a comparison with a commit. It is about the change, and only counts the rest.

import { english } from '../../formats/message';
import { shortList } from '../../observation/finding';
import type { Gate } from '../../problems/gate';
import { acceptanceOf, defaultGate, isAccepted, isBlocking } from '../../problems/gate';
import { uncheckedProblem } from '../../rules/unchecked/unchecked-change';
import type { UncheckedFile } from '../compare/account';
import { isUnchecked } from '../compare/account';
import type { Difference } from '../compare/comparison';
import type { RemovedService } from '../compare/removed-services';
import { assumedLines } from '../complete/fitting/assumption';
import type { JudgedPlan } from '../plan/plan';
import { countSilenced, hasChanges, planFails } from '../plan/verdict';
import { changesOf } from './changes';
import { assumptionSentences, counted, olderSentence, silencedSentence } from './counts';
import { briefOutages } from './effects';
import type { ProjectReportOptions } from './of-plan';
import { acceptAdvice, adviceSections, assumedSection, effectSections, maxAffectedFor } from './of-plan';
import { openQuestions, specificDoubts } from './open-questions';
import { problemsOf } from './problems';
import type { Report, ReportedProblem, Verdict } from './report';
import { entriesOf, entryOf, noBasis, withEntries } from './report';
import { serviceLines } from './service-lines';
import { addUnsure, unsureSection } from './unsure';

export interface ChangeReportOptions extends ProjectReportOptions {
  readonly difference: Difference;
}

/** More new assumptions than these are only counted. */
const maxAssumptions = 5;

export function reportOfChange(plans: readonly JudgedPlan[], options: ChangeReportOptions): Report {
  const { gate = defaultGate, basis = noBasis, isVerbose, difference, unsure = [], correction = [] } = options;
  const all = [...plans, ...unsure.map(({ plan }) => plan)];
  const { stackCount, removed, removedServices, repaired, assumptions } = difference;
  const unchecked = difference.files.filter(isUnchecked).map((file) => describeUnchecked(file, gate));
  const found = problemsOf(plans, { gate, words: english, maxAffected: maxAffectedFor(isVerbose) });
  // Most updates could move a task away from its data, so that doubt doesn't make the headline.
  const moves = found.filter((problem) => problem.rank === 'data' && problem.level === 'doubt' && !problem.gate);
  const problems = found.filter((problem) => !moves.includes(problem));

  // How a service is updated, and where its data is, are news only if the change touches those settings.
  const isAsBefore = (service = '') => !isVerbose && !plans.some((plan) => touchesRollout(plan, service));
  const usualOutages = plans.flatMap(briefOutages).filter(({ service }) => isAsBefore(service));
  const newMoves = moves.filter(({ service }) => !isAsBefore(service));
  const oldAdvice = usualOutages.filter(({ advice }) => advice).length + moves.length - newMoves.length;
  const outages = new Map(usualOutages.map(({ service, text }) => [service, english(text)]));

  const tried = plans.filter(({ isUntried }) => !isUntried);
  const doubts = isVerbose
    ? openQuestions(tried, gate, english)
    : plans.flatMap((plan) => specificDoubts(plan, gate, english));
  const removals = [...removed.map(removalSentence), ...removedServices.flatMap(describeDependents)];
  const listsAssumptions = isVerbose || assumptions.length <= maxAssumptions;
  const sections = [
    { title: 'Removed', entries: entriesOf(removals) },
    { title: 'What changes', entries: isVerbose ? [] : all.flatMap((plan) => serviceLines(plan, outages)) },
    unsureSection(unsure, gate, isVerbose),
    ...effectSections(plans, english, (service) => !outages.has(service)),
    ...adviceSections(plans, options),
    { title: 'Not checked', entries: [...unchecked, ...newMoves, ...doubts] },
    assumedSection(listsAssumptions ? assumedLines(assumptions) : []),
    { title: 'Fixed', entries: repaired.map((problem) => entryOf(problem, english)) },
  ];

  const isRealUnchanged = plans.length + removed.length + repaired.length + unchecked.length === 0;
  const isUnchanged = isRealUnchanged && unsure.length === 0;
  const real = isRealUnchanged ? undefined : changeVerdict(plans, problems, difference);
  const counts = [
    serviceSentence(all),
    olderSentence(difference),
    oldAdviceSentence(oldAdvice),
    silencedSentence(countSilenced(plans)),
  ];
  const rows = isVerbose ? all.flatMap((plan) => changesOf(plan, english)?.rows ?? []) : [];
  const share = plans.length > 0 && plans.length < stackCount ? `${plans.length} of ` : '';
  return {
    title: `Plan for ${isRealUnchanged && !isUnchanged ? counted(unsure.length, 'unsure file') : share + counted(stackCount, 'stack')}`,
    verdict: isUnchanged ? unchangedVerdict(difference) : addUnsure(real, unsure, gate, 'the change would work'),
    basis: { swarm: basis.swarm, stacks: isVerbose ? basis.stacks : [] },
    problems,
    counts: isUnchanged ? [] : [counts.filter(Boolean).join(' ')].filter(Boolean),
    sections: withEntries(sections),
    changes: rows.length > 0 ? { rows, note: undefined } : undefined,
    advice: [
      ...(listsAssumptions ? [] : assumptionSentences(assumptions)),
      ...acceptAdvice([...problems, ...unchecked]),
      ...correction,
    ],
  };
}

const rolloutSettings = new Set<unknown>([
  'endpoint_mode',
  'healthcheck',
  'labels',
  'mode',
  'placement',
  'ports',
  'replicas',
  'stop_grace_period',
  'update_config',
  'volume',
  'volumes',
]);

const touchesRollout = ({ services = [] }: JudgedPlan, name: string): boolean =>
  services.some(
    ({ service, change, fields }) =>
      service === name &&
      (change === 'create' ||
        fields.some(({ path: [key, next] }) => rolloutSettings.has(key === 'deploy' ? next : key))),
  );

const oldAdviceSentence = (count: number): string | undefined =>
  count > 0
    ? `--verbose has ${counted(count, 'piece', 'pieces')} of advice that also applied before the change.`
    : undefined;

const removalSentence = (stack: string): string =>
  `The stack ${stack} is no longer in the project. It runs until you remove it, and its data stays in its volumes.`;

function describeDependents({ service, isPruned, clients }: RemovedService): string[] {
  const names = [...new Set(clients.map((client) => client.service))];
  if (isPruned || names.length === 0) return [];

  const verb = names.length > 1 ? 'depend' : 'depends';
  return [`${service} is no longer in the files, but ${shortList(names)} still ${verb} on it. Don’t remove it yet.`];
}

function describeUnchecked(file: UncheckedFile, gate: Gate): ReportedProblem {
  const problem = uncheckedProblem(file);
  const isPassed = isAccepted(problem, gate);
  const isDecided = isPassed || isBlocking(problem, gate);
  const decision = isDecided ? { isAccepted: isPassed, acceptance: acceptanceOf([problem]) } : undefined;

  return {
    ...entryOf(problem, english),
    rank: 'doubt',
    level: problem.level,
    mood: 'warn',
    services: [],
    gate: decision,
  };
}

function unchangedVerdict({ olderCount }: Difference): Verdict {
  const older = olderCount > 0 ? `, and ${counted(olderCount, 'older problem remains', 'older problems remain')}` : '';
  return { mood: 'good', headline: `nothing changes${older}` };
}

/** No headline promises anything while a stack isn't checked. Any other file only gets a clause. */
function changeVerdict(
  plans: readonly JudgedPlan[],
  problems: readonly ReportedProblem[],
  difference: Difference,
): Verdict {
  const files = difference.files.filter(isUnchecked);
  const unchecked = `${counted(files.length, 'changed file wasn’t', 'changed files weren’t')} checked`;

  const trouble = findTrouble(plans, problems, difference);
  const hasNoVerdict = plans.length === 0 || plans.some(({ isUntried }) => isUntried);
  if (!trouble && files.some(({ isDeployed }) => isDeployed || hasNoVerdict))
    return { mood: 'warn', headline: unchecked };

  const { mood, headline } = trouble ?? soundVerdict(plans, difference);
  if (files.length === 0) return { mood, headline };
  return { mood: mood === 'good' ? 'warn' : mood, headline: `${headline}, and ${unchecked}` };
}

function soundVerdict(plans: readonly JudgedPlan[], difference: Difference): Verdict {
  if (plans.some(hasChanges)) return { mood: 'good', headline: 'the change would work, as far as it was checked' };

  const left = difference.removedServices.length;
  if (left === 0) return { mood: 'good', headline: 'no service changes' };
  return { mood: 'warn', headline: `${counted(left, 'removed service goes', 'removed services go')} on running` };
}

function findTrouble(
  plans: readonly JudgedPlan[],
  problems: readonly ReportedProblem[],
  { removed }: Difference,
): Verdict | undefined {
  const [worst] = problems;
  if (worst?.rank === 'refusal') return { mood: 'bad', headline: 'the deployment would be refused' };
  if (plans.some(planFails)) return { mood: 'bad', headline: 'the deployment would fail' };
  if (worst)
    return { mood: worst.mood, headline: `the tasks would start, but ${worst.clause ?? 'the change needs attention'}` };

  if (removed.length === 0) return undefined;
  return { mood: 'warn', headline: `${counted(removed.length, 'stack is', 'stacks are')} removed` };
}

function serviceSentence(plans: readonly JudgedPlan[]): string | undefined {
  const names = plans
    .flatMap(({ services = [] }) => services)
    .flatMap(({ service, change }) => (change === 'none' ? [] : service));
  if (names.length === 0) return undefined;

  return `${counted(names.length, 'service changes', 'services change')}: ${shortList(names)}.`;
}
