import { shownText } from '../../../formats/credentials';
import type { PlannedRollout } from '../../../observation/rollout';
import { stops } from '../../../problems/judgement';
import { describeFields } from '../../../stack/change/field-text';
import type { ConnectionQuestion } from '../../../trials/connections/connection';
import type { JudgedPlan } from '../../../trials/plan/plan';
import { triedConnections } from '../../../trials/plan/verdict';
import type { PlanReport } from '../../../trials/report/of-plan';
import { reportOfPlan } from '../../../trials/report/of-plan';
import { planText } from '../../../trials/report/plan-text';
import type { ChangeRow } from '../../../trials/report/report';
import type { Change } from '../../../trials/run/prepared/changes';
import { assumedImageAdvice } from '../../../views/model/assumed-images';
import { editorText } from '../../../views/model/editor-text';
import { engineWords } from '../../../views/model/forms/plain-words';
import { t } from '../../../views/model/l10n';
import type { ComparedCommit } from '../../analysis/model/commit';
import type { ForecastFacts } from '../../commands/forecast-text';
import { forecastReport } from '../../commands/forecast-text';
import { htmlList, htmlText, section } from './html';
import { dnsAnswers, mapPart, otherConnectionsPart } from './plan-connections';
import { problemPart, sectionPart } from './plan-entries';
import type { PlanLayout } from './plan-layout';
import type { LineUrl } from './plan-links';
import { placeLinks } from './plan-links';
import { planStyle } from './plan-style';
import { timelineSvg } from './timeline-svg';

export interface PageOptions {
  readonly file: string;
  /** The name of the cluster that the plan was tested against. */
  readonly cluster: string;
  /** Set if `cluster` names a commit. */
  readonly compared?: ComparedCommit | undefined;
  /** The label of the variables' source, if the file uses variables. */
  readonly variables?: string;
  readonly nonce: string;
  /** True if the plan's cluster is the active one, to which Deploy would go. */
  readonly deploys?: boolean;
  /** A sentence for each input that has changed since the plan was made. With any, the plan is outdated. */
  readonly changes?: readonly string[];
  /** The time at which the plan was made, as text. */
  readonly time?: string;
  /** True if the editor can't notice changes of the plan's swarm. */
  readonly isUnwatched?: boolean;
  /** Returns a link that runs a query in the DNS panel. Absent unless that panel shows the plan's swarm. */
  readonly ask?: (question: ConnectionQuestion) => string;
  readonly lineUrl?: LineUrl;
  /** The part of the map that the change touches. */
  readonly map?: PlanLayout;
  readonly link: (
    command: 'deployStack' | 'planStack' | 'choosePlanCluster' | 'choosePlanVariables' | 'openStackFile' | 'readImages',
  ) => string;
}

/** Renders a plan as an HTML page without scripts. All text from files and clusters is escaped. */
export function planPage(plan: JudgedPlan, options: PageOptions): string {
  const { nonce, changes = [], compared } = options;
  const isOutdated = changes.length > 0;
  const report = reportOfPlan(plan, { words: editorText, isVerbose: true });
  const unchecked = compared?.unchecked.map(({ problem }) => problem) ?? [];
  const verdict =
    unchecked.length > 0 && report.verdict.isClear
      ? { color: 'warn', text: t('Not all of this change was checked.') }
      : { color: colorOf(report), text: editorText(report.verdict.sentence) };
  const gaps = unchecked.flatMap(({ message, fix }) => [message, fix ?? []].flat()).map(editorText);
  const origin = describeOrigin(options);
  const repaired = compared?.repaired.map(({ message }) => htmlText(editorText(message))) ?? [];

  const rows = report.changes?.rows.filter(({ change }) => change !== 'none') ?? [];
  const parts = [
    `<p class="quiet">${htmlText(origin.filter(Boolean).join(' '))}</p>`,
    isOutdated
      ? `<p class="verdict warn" role="status">${htmlText([t('This plan is outdated.'), ...changes].join(' '))}</p><p class="quiet">${htmlText(t('The earlier result was: {0}', verdict.text))}</p>`
      : `<p class="verdict ${verdict.color}">${htmlText(verdict.text)}</p>`,
    gaps.length > 0 ? `<p>${htmlText(gaps.join(' '))}</p>` : '',
    navigation(plan, report, options),
    ...resultParts(plan, report, rows.map(changeRow), options),
    section(t('Fixed'), repaired.length, htmlList(repaired)),
  ];
  return htmlPage(t('Plan of {0}', plan.stack), parts, nonce, isOutdated);
}

function colorOf({ problems, verdict }: PlanReport): string {
  if (problems.some(stops)) return 'bad';
  return verdict.isClear ? 'good' : 'warn';
}

function describeOrigin({ file, cluster, time, isUnwatched, compared }: PageOptions) {
  if (compared)
    return [
      t('Swarmscope compared {0} with {1} ({2}) on a simulated swarm.', file, cluster, compared.commit),
      compared.olderCount > 0 && t('Older problems that aren’t shown: {0}.', compared.olderCount),
    ];

  return [
    t('Swarmscope tested {0} on a copy of {1}. The swarm itself stays as it is.', file, cluster),
    time && t('The swarm was copied for this test at {0}.', time),
    isUnwatched &&
      t(
        'This plan was made for a swarm that the editor isn’t connected to. You won’t be warned if that swarm changes and the plan becomes outdated.',
      ),
  ];
}

export interface ForecastPageOptions extends Pick<PageOptions, 'lineUrl' | 'map'> {
  readonly question: string;
  /** The label of the button, if the change has a name such as *Deploy*. */
  readonly action?: string | undefined;
  readonly applyLink: string;
  readonly time: string;
  readonly nonce: string;
}

/** Renders everything that a confirmation dialog had to shorten, with a button that applies the change. */
export function forecastPage(facts: ForecastFacts, options: ForecastPageOptions): string {
  const { question, action, applyLink, time, nonce } = options;
  const { swarm, changes, forecast, notes = [], warning, deletesData } = facts;
  const plan = typeof forecast === 'string' ? undefined : forecast;
  const report = plan && forecastReport(plan, facts, true);
  const verdict = report
    ? { ...report.verdict, color: colorOf(report), text: editorText(report.verdict.sentence) }
    : { color: 'warn', text: t('Not checked: {0}', shownText(String(forecast))), isSafe: false };

  const origin = [t('{0} is a real swarm.', swarm), t('The change hasn’t been sent to the swarm yet.')];
  if (plan) origin.push(t('The swarm was copied for this test at {0}.', time));
  const rows = changes.flatMap((change) => preparedRow(change, plan));
  const parts = [
    ...[origin.join(' '), ...notes].map((text) => `<p class="quiet">${htmlText(text)}</p>`),
    `<p class="verdict ${verdict.color}">${htmlText(verdict.text)}</p>`,
    warning && !(deletesData && report) ? `<p>${htmlText(warning)}</p>` : '',
    `<nav>${button(applyLink, action ?? t('Apply to {0}', swarm), verdict.isSafe ? 'primary' : '')}</nav>`,
    ...(plan && report ? resultParts(plan, report, rows, options) : [changesSection(rows)]),
  ];
  return htmlPage(question, parts, nonce);
}

function resultParts(
  plan: JudgedPlan,
  { problems, sections }: PlanReport,
  changeRows: readonly string[],
  { ask, lineUrl, map }: Pick<PageOptions, 'ask' | 'lineUrl' | 'map'>,
): string[] {
  const { rollouts, assumedImages = [] } = plan;
  const links = placeLinks(plan, lineUrl);
  const askDns = dnsAnswers(plan, ask);
  // Extend the axis past the last event, so that bars starting then are visible.
  const end = Math.max(plan.settledAt ?? 0, ...rollouts.map(lastEvent), 1_000) * 1.25;

  return [
    ...problems.map((problem) => problemPart(problem, { links, askDns })),
    mapPart(map),
    otherConnectionsPart(plan, links, askDns),
    ...sections.map((part) => sectionPart(part, { links, askDns })),
    section(
      t('Images that the simulation assumes to work'),
      assumedImages.length,
      `<p class="quiet">${htmlText(assumedImageAdvice())}</p>${htmlList(assumedImages.map((image) => `<code>${htmlText(image)}</code>`))}`,
    ),
    changesSection(changeRows),
    section(
      t('Progress of the services'),
      rollouts.length,
      rollouts.map((rollout) => rolloutPart(rollout, end)).join(''),
    ),
    plan.stack &&
      `<details><summary>${htmlText(t('As text'))}</summary><pre>${htmlText(planText(plan))}</pre></details>`,
  ];
}

const changesSection = (rows: readonly string[]) =>
  section(t('Changes'), rows.length, `<table class="changes">${rows.join('')}</table>`);

export function htmlPage(title: string, parts: readonly string[], nonce: string, isOutdated = false): string {
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'nonce-${nonce}'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${htmlText(title)}</title>
<style nonce="${nonce}">${planStyle}</style>
</head>
<body><main${isOutdated ? ' class="outdated"' : ''}><h1>${htmlText(title)}</h1>
${engineWords(parts.join('\n'))}</main></body>
</html>`;
}

/** Renders the buttons. The primary one is the likely next step. */
function navigation(plan: JudgedPlan, { verdict }: PlanReport, options: PageOptions): string {
  const { file, link, variables, deploys = true, changes = [] } = options;
  const next = changes.length > 0 ? 'planStack' : verdict.isSafe ? 'deployStack' : 'openStackFile';
  const action = (command: Parameters<typeof link>[0], text: string | false | undefined) =>
    text ? button(link(command), text, command === next ? 'primary' : '') : '';
  const needsImages = triedConnections(plan).some(({ nextStep }) => nextStep === 'read-images');
  return `<nav>${[
    action('deployStack', deploys && t('Deploy')),
    action('planStack', t('Plan Again')),
    action('choosePlanVariables', variables),
    action('choosePlanCluster', t('Another Swarm…')),
    action('openStackFile', t('Open {0}', file)),
    action('readImages', needsImages && t('Read Images from Their Registries')),
  ].join('')}</nav>`;
}

const signs: Readonly<Record<ChangeRow['change'], string>> = { create: '+', update: '~', remove: '−', none: '=' };

function preparedRow({ kind, name, change, fields }: Change, plan: JudgedPlan | undefined): string[] {
  const effect = kind === 'services' ? plan?.services?.find(({ service }) => service === name)?.reason : undefined;
  if (change === 'update' && fields.length === 0 && !effect) return [];

  const texts = describeFields(fields).map((text) => editorText(text));
  return [changeRow({ change, kind: kind.slice(0, -1), name, effect, fields: texts })];
}

export function changeRow({ change, kind, name, effect, fields }: ChangeRow): string {
  const word = { create: t('new'), update: t('changed'), remove: t('removed'), none: '' }[change];
  const parts = change === 'update' && effect ? [...fields, effect] : fields;
  return `<tr class="${change}"><td aria-hidden="true">${signs[change]}</td><td>${htmlText(word)}</td><td>${kind}</td><td><code>${htmlText(name)}</code></td><td class="quiet">${parts.map(htmlText).join('<br>')}</td></tr>`;
}

function rolloutPart(rollout: PlannedRollout, end: number): string {
  const { service, before, lowest, updates } = rollout;
  const capacity =
    before > 0 ? t('running tasks: {0} before the change, at least {1} during it', before, lowest) : t('new');
  const isLess = before > 0 && lowest < before;
  const last = updates.at(-1);
  const trouble = last && last.state !== 'completed' ? `<p class="bad">${htmlText(last.state)}</p>` : '';
  return `<h3>${htmlText(service)} <span class="${isLess ? 'warn' : 'quiet'}">${htmlText(capacity)}</span></h3>${timelineSvg(rollout, end)}${trouble}`;
}

function lastEvent({ tasks }: PlannedRollout): number {
  return Math.max(0, ...tasks.flatMap(({ states, stopAt = 0 }) => [stopAt, states.at(-1)?.at ?? 0]));
}

export const button = (href: string, text: string, kind = ''): string =>
  `<a class="button ${kind}" role="button" href="${htmlText(href)}">${htmlText(text)}</a>`;
