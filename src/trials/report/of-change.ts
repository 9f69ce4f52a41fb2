// Builds the report of a comparison with a commit. It is about the change, and only counts the rest.

import { english } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import type { ChangedFile } from '../compare/account';
import { isUnchecked } from '../compare/account';
import type { Difference } from '../compare/comparison';
import type { TriedConnection } from '../connections/connection';
import { reasonLines } from '../connections/words';
import type { JudgedPlan } from '../plan/plan';
import type { RemovedService } from '../plan/removed-services';
import { countSilenced, hasChanges, listedIn } from '../plan/verdict';
import { changesOf } from './changes';
import { counted, olderSentence, silencedSentence } from './counts';
import { briefOutages } from './effects';
import type { ProjectReportOptions } from './of-plan';
import { acceptAdvice, adviceSections, effectSections, maxAffectedFor } from './of-plan';
import { openQuestions, specificDoubts } from './open-questions';
import { isOpenQuestion, listWaysToAccept, problemsOf } from './problems';
import { reasonSection } from './reasons';
import type { Report, ReportedProblem, Section, Verdict } from './report';
import { entriesOf, entryOf, noBasis, withEntries } from './report';
import { describeUnlistedRoutes, findTouchedUnlistedRoutes, routeSentence } from './routes';
import { serviceLines } from './service-lines';
import { addUnsure, unsureSection } from './unsure';
import { describeFailure } from './verdict';

export interface ChangeReportOptions extends ProjectReportOptions {
  readonly difference: Difference;
}

/** The most steps that a report lists for the owner to take first. */
const maxNeeds = 5;

export function reportOfChange(whole: readonly JudgedPlan[], options: ChangeReportOptions): Report {
  const { basis = noBasis, isVerbose, difference, unsure = [], correction = [] } = options;
  const plans = isVerbose ? whole : whole.map(withoutUsual);
  const all = [...plans, ...unsure.map(({ plan }) => plan)];
  const { stackCount, removed, removedServices, repaired, assumptions } = difference;
  const unchecked = difference.unchecked.map((one) => ({ ...entryOf(one, english), ...listWaysToAccept([one]) }));

  // Most updates could move a task away from its data, so that doubt doesn't make the headline.
  const isMove = ({ problem, level, outcome }: Judgement) =>
    problem.kind === 'data' && level === 'doubt' && outcome === 'passes';
  const takes = (judgement: Judgement) => !isMove(judgement) && !isOpenQuestion(judgement);
  const problems = problemsOf(plans, { takes, words: english, maxAffected: maxAffectedFor(isVerbose) });
  const moves = plans
    .flatMap(listedIn)
    .filter(isMove)
    .map((move) => entryOf(move, english));

  const outages = plans.flatMap(briefOutages);
  const summaries = new Map(outages.map(({ service, summary }) => [service, summary]));
  const hasAdvice = (name: string) => outages.some(({ service, advice }) => service === name && advice);

  const tried = plans.filter(({ isUntried }) => !isUntried);
  const doubts = isVerbose
    ? openQuestions(tried, english)
    : plans.flatMap(({ judgements }) => specificDoubts(judgements, english));
  const removals = [...removed.map(removalSentence), ...removedServices.flatMap(describeDependents)];
  const unlisted = findTouchedUnlistedRoutes(tried);
  const isExplained = isVerbose || unchecked.length > 0;
  const routes = isExplained ? [] : entriesOf(reasonLines(unlisted).map(english));
  const fixed = new Map(repaired.map(({ message, code }) => [english(message), code]));
  const sections = [
    needsSection(assumptions, isVerbose),
    { title: 'Removed', entries: entriesOf(removals) },
    { title: 'What changes', entries: isVerbose ? [] : serviceLines(all, summaries) },
    unsureSection(unsure, isVerbose),
    ...effectSections(plans, english, (service) => isVerbose === true || hasAdvice(service)),
    ...adviceSections(plans, options),
    { title: 'Not checked', entries: [...unchecked, ...routes, ...moves, ...doubts] },
    { title: 'Fixed', entries: [...fixed].map(([message, code]) => ({ message, code })) },
    reasonSection(isVerbose ? [...all.flatMap(({ judgements }) => judgements), ...difference.unchecked] : []),
  ];

  const uncheckedCount = unchecked.length - difference.files.filter(isInQuestion).length;
  const isRealUnchanged = plans.length + removed.length + repaired.length + uncheckedCount === 0;
  const isUnchanged = isRealUnchanged && unsure.length + unchecked.length === 0;
  const real = isRealUnchanged ? undefined : changeVerdict(plans, all, problems, difference, unlisted);
  const verdict = askAboutUnsure(real, difference) ?? addUnsure(real, unsure, 'the change would work');
  const counts = [
    serviceSentence(all),
    routeSentence(tried),
    olderSentence(difference),
    silencedSentence(countSilenced(plans)),
  ];
  const rows = isVerbose ? all.flatMap((plan) => changesOf(plan, english)?.rows ?? []) : [];
  const share = plans.length > 0 && plans.length < stackCount ? `${plans.length} of ` : '';
  return {
    title: `Plan for ${isRealUnchanged && !isUnchanged ? counted(unsure.length, 'unsure file') : share + counted(stackCount, 'stack')}`,
    verdict: isUnchanged ? unchangedVerdict(difference) : verdict,
    basis: { swarm: basis.swarm, stacks: isVerbose ? basis.stacks : [] },
    problems,
    counts: isUnchanged ? [] : [counts.filter(Boolean).join(' ')].filter(Boolean),
    sections: withEntries(sections),
    changes: rows.length > 0 ? { rows, note: undefined } : undefined,
    advice: [...acceptAdvice(uncheckedCount > 0 ? [...problems, ...unchecked] : problems, true), ...correction],
  };
}

function needsSection(needs: Difference['assumptions'], isVerbose = false): Section {
  const listed = isVerbose || needs.length <= maxNeeds + 1 ? needs : needs.slice(0, maxNeeds);
  const entries = listed.map(({ text, line }) => (text ? { message: text } : { message: line, isCommand: true }));
  const rest = needs.length - listed.length;

  return {
    title: 'Before you deploy',
    entries: rest > 0 ? [...entries, { message: `--verbose lists ${rest} more.` }] : entries,
  };
}

const withoutUsual = (plan: JudgedPlan): JudgedPlan => ({
  ...plan,
  judgements: plan.judgements.filter(({ isUsual }) => !isUsual),
});

const removalSentence = (stack: string): string =>
  `The stack ${stack} is no longer in the project. It runs until you remove it, and its data stays in its volumes.`;

function describeDependents({ service, isPruned, clients }: RemovedService): string[] {
  const names = [...new Set(clients.map((client) => client.service))];
  if (isPruned || names.length === 0) return [];

  const verb = names.length > 1 ? 'depend' : 'depends';
  return [`${service} is no longer in the files, but ${shortList(names)} still ${verb} on it. Don’t remove it yet.`];
}

function unchangedVerdict({ olderCount, untracked = [] }: Difference): Verdict {
  const older = olderCount > 0 ? `, and ${counted(olderCount, 'older problem remains', 'older problems remain')}` : '';
  if (untracked.length === 0) return { isClear: true, headline: `nothing changes${older}` };

  return {
    headline: `no tracked file changes a stack, but Git can’t show edits of ${shortList(untracked, 2)}${older}`,
  };
}

const isInQuestion = (file: ChangedFile): boolean => isUnchecked(file) && file.isInQuestion === true;

/** No headline promises anything while an unsure file may stop the change. */
function askAboutUnsure(real: Verdict | undefined, { files }: Difference): Verdict | undefined {
  const paths = files.filter(isInQuestion).map(({ path }) => path);
  if (paths.length === 0) return undefined;

  const clause = `the change would be stopped if you deploy ${shortList(paths, 2)}`;
  return { headline: real && !real.isClear ? `${real.headline}; ${clause}` : clause };
}

/** No headline promises anything while a stack or a proxy isn't checked. Any other file only gets a clause. */
function changeVerdict(
  plans: readonly JudgedPlan[],
  withUnsure: readonly JudgedPlan[],
  problems: readonly ReportedProblem[],
  difference: Difference,
  unlisted: readonly TriedConnection[],
): Verdict {
  const files = difference.files.filter(isUnchecked).filter((file) => !isInQuestion(file));
  const unchecked = `${counted(files.length, 'changed file wasn’t', 'changed files weren’t')} checked`;

  const hasNoVerdict = plans.length === 0 || plans.some(({ isUntried }) => isUntried);
  const trouble = describeFailure(plans, problems) ?? describeTrouble(problems, difference, hasNoVerdict);
  const isOpen = !trouble && files.some(({ isDeployed }) => isDeployed || hasNoVerdict);
  const routes = describeUnlistedRoutes(unlisted);
  const removal = describeRemoval(difference);

  const sound = routes ? `the tasks would start, but ${routes}` : describeSuccess(plans, withUnsure, removal);
  const clauses = isOpen ? [unchecked, removal] : [trouble ?? sound, removal, files.length > 0 && unchecked];
  const isClear = !trouble && !routes && !removal && files.length === 0;
  return { isClear, headline: clauses.filter(Boolean).join(', and ') };
}

function describeSuccess(plans: readonly JudgedPlan[], withUnsure: readonly JudgedPlan[], removal: string | undefined) {
  if (plans.some(hasChanges)) return 'the change would work, as far as it was checked';
  if (removal) return undefined;

  return listChanging(withUnsure).length > 0 ? 'only the services of unsure files change' : 'no service changes';
}

function describeRemoval({ removedServices }: Difference): string | undefined {
  const left = removedServices.filter(({ isPruned }) => !isPruned).length;
  if (left > 0) return `${counted(left, 'removed service goes', 'removed services go')} on running`;

  const { length } = removedServices;
  return length > 0 ? `${counted(length, 'service is', 'services are')} removed` : undefined;
}

function describeTrouble([worst]: readonly ReportedProblem[], { removed }: Difference, isUntried: boolean) {
  if (!worst) return removed.length > 0 ? `${counted(removed.length, 'stack is', 'stacks are')} removed` : undefined;

  const accepted = worst.outcome === 'accepted' ? ', which you accept' : '';
  return `${isUntried ? '' : 'the tasks would start, but '}${worst.clause ?? 'the change needs attention'}${accepted}`;
}

/** A service that only the files have lost goes on running as it is. */
const listChanging = (plans: readonly JudgedPlan[]): string[] =>
  plans
    .flatMap(({ services = [] }) => services)
    .flatMap(({ service, change }) => (change === 'none' || change === 'leave' ? [] : service));

function serviceSentence(plans: readonly JudgedPlan[]): string | undefined {
  const names = listChanging(plans);
  if (names.length === 0) return undefined;

  return `${counted(names.length, 'service changes', 'services change')}: ${shortList(names)}.`;
}
