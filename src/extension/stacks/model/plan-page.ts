import { shortList } from '../../../diagnosis/finding';
import { shownText } from '../../../formats/credentials';
import type { FieldChange } from '../../../stack/compare/compare-stack';
import { formatValue } from '../../../stack/compare/format-value';
import type { ConnectionQuestion } from '../../../trials/connections/connection';
import type { ObjectChange } from '../../../trials/plan/changes';
import { objectionsTo } from '../../../trials/plan/objections';
import type { Plan, PlannedRollout } from '../../../trials/plan/plan';
import { groupWaitingTasks, planText } from '../../../trials/plan/text';
import type { Outage } from '../../../trials/plan/verdict';
import {
  brokenConnectionsOf,
  flawsOf,
  hasChanges,
  isLostValue,
  isPartial,
  isRefusedByChance,
  outagesOf,
  planSucceeds,
  unexplainedNames,
  unexplainedTasks,
  warningTexts,
} from '../../../trials/plan/verdict';
import type { Change } from '../../../trials/prepared/changes';
import { assumedImageAdvice } from '../../../views/model/assumed-images';
import { engineWords } from '../../../views/model/forms/plain-words';
import { t } from '../../../views/model/l10n';
import type { Findings } from '../../commands/forecast-text';
import { isDangerous, losesQuorum, quorumLines } from '../../commands/forecast-text';
import { htmlList, htmlText, section } from './html';
import { connectionParts, mapPart } from './plan-connections';
import type { PlanLayout } from './plan-layout';
import type { LineUrl } from './plan-links';
import { placeLinks } from './plan-links';
import { objectionMarks } from './plan-marks';
import { planStyle } from './plan-style';
import { durationText, timelineSvg } from './timeline-svg';

export interface PageOptions {
  readonly file: string;
  /** The name of the cluster that the plan was tested against. */
  readonly cluster: string;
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
    command: 'deployStack' | 'planStack' | 'choosePlanCluster' | 'choosePlanVariables' | 'openStackFile',
  ) => string;
}

/** Renders a plan as an HTML page without scripts. All text from files and clusters is escaped. */
export function planPage(plan: Plan, options: PageOptions): string {
  const { file, cluster, nonce, changes = [], time, isUnwatched } = options;
  const isOutdated = changes.length > 0;
  const verdict = verdictOf(plan);
  const origin = [
    t('Swarmscope tested {0} on a copy of {1}. The swarm itself stays as it is.', file, cluster),
    time && t('The swarm was copied for this test at {0}.', time),
    isUnwatched &&
      t(
        'This plan was made for a swarm that the editor isn’t connected to. You won’t be warned if that swarm changes and the plan becomes outdated.',
      ),
  ];

  const parts = [
    `<p class="quiet">${htmlText(origin.filter(Boolean).join(' '))}</p>`,
    isOutdated
      ? `<p class="verdict warn" role="status">${htmlText([t('This plan is outdated.'), ...changes].join(' '))}</p><p class="quiet">${htmlText(t('The earlier result was: {0}', verdict.text))}</p>`
      : `<p class="verdict ${verdict.mood}">${htmlText(verdict.text)}</p>`,
    navigation(plan, options),
    ...resultParts(plan, plannedRows(plan), options),
  ];
  return htmlPage(t('Plan of {0}', plan.stack), parts, nonce, isOutdated);
}

export interface ForecastPageOptions extends Pick<PageOptions, 'lineUrl' | 'map'> {
  readonly question: string;
  readonly applyLink: string;
  readonly time: string;
  readonly nonce: string;
}

/** Renders everything that a confirmation dialog had to shorten, with a button that applies the change. */
export function forecastPage(findings: Findings, options: ForecastPageOptions): string {
  const { question, applyLink, time, nonce } = options;
  const { swarm, changes, forecast, notes = [], warning, deletesData } = findings;
  const plan = typeof forecast === 'string' ? undefined : forecast;
  let verdict =
    typeof forecast === 'string'
      ? { mood: 'warn', text: t('Not checked: {0}', shownText(forecast)) }
      : verdictOf(forecast);
  if (deletesData && warning && verdict.mood === 'good') verdict = { mood: 'warn', text: warning };

  const origin = [t('{0} is a real swarm.', swarm), t('The change hasn’t been sent to the swarm yet.')];
  if (plan) origin.push(t('The swarm was copied for this test at {0}.', time));
  const rows = changes.flatMap((change) => preparedRow(change, plan));
  const parts = [
    ...[origin.join(' '), ...notes].map((text) => `<p class="quiet">${htmlText(text)}</p>`),
    `<p class="verdict ${verdict.mood}">${htmlText(verdict.text)}</p>`,
    warning && warning !== verdict.text ? `<p>${htmlText(warning)}</p>` : '',
    `<nav>${button(applyLink, t('Apply to {0}', swarm), isDangerous(findings) ? '' : 'primary')}</nav>`,
    ...(plan ? resultParts(plan, rows, options) : [changesSection(rows)]),
  ];
  return htmlPage(question, parts, nonce);
}

/** Renders a plan's facts, the worst first. Those that raise an objection are marked with its level and code. */
function resultParts(
  plan: Plan,
  changeRows: readonly string[],
  { ask, lineUrl, map }: Pick<PageOptions, 'ask' | 'lineUrl' | 'map'>,
): string[] {
  const { refusal, rollouts, assumedImages = [], failures = [], refusalNotes = [], warnings = [] } = plan;
  const { leftData = [], unusedData = [], notChecked = [] } = plan;
  const mark = objectionMarks(plan);
  const links = placeLinks(plan, lineUrl);
  const line = (entry: { readonly message: string; readonly service?: string }) =>
    links.text(entry.message, entry.service ?? '') + mark(entry);
  const flaws = (severity: 'error' | 'warning') =>
    flawsOf(plan, severity).map((flaw) => `${links.place(`${flaw.file}:${flaw.line}`)} ${line(flaw)}`);
  const lostNames = unexplainedNames(plan);
  const pending = unexplainedTasks(plan);
  // Extend the axis past the last event, so that bars starting then are visible.
  const end = Math.max(plan.settledAt ?? 0, ...rollouts.map(lastEvent), 1_000) * 1.25;

  return [
    ...warnings.filter(isLostValue).map((warning) => `<p class="bad">${line(warning)}</p>`),
    refusal === undefined ? '' : `<pre class="bad">${htmlText(refusal.trim())}${mark(plan)}</pre>`,
    ...refusalNotes.map((note) => `<p>${htmlText(note)}</p>`),
    ...failures.map(
      (failure) =>
        `<p class="bad">${line(failure)}</p><pre>${links.text(failure.evidence.join('\n'), failure.service)}</pre>${failure.fix && `<p>${htmlText(failure.fix)}</p>`}`,
    ),
    listSection(t('Data stays behind'), leftData.map(line)),
    listSection(t('Goes down'), outagesOf(plan).map(outageText).map(htmlText)),
    listSection(t('Managers'), quorumLines(plan).map(htmlText)),
    mapPart(map),
    ...connectionParts(plan, mark, links, ask),
    listSection(t('Data that is no longer used'), unusedData.map(line)),
    listSection(t('Not checked'), notChecked.map(line)),
    section(
      t('Images that the simulation assumes to work'),
      assumedImages.length,
      `<p class="quiet">${htmlText(assumedImageAdvice())}</p>${htmlList(assumedImages.map((image) => `<code>${htmlText(image)}</code>`))}`,
    ),
    listSection(t('Errors in the stack files'), flaws('error')),
    listSection(t('Warnings'), [...warningTexts(plan).others.map(htmlText), ...flaws('warning')]),
    section(t('Tasks that would not run'), pending.length, pendingRows(pending)),
    section(
      t('Names that would no longer resolve'),
      lostNames.length,
      htmlList(lostNames.map(({ name, from }) => `<code>${htmlText(name)}</code> ${htmlText(t('from {0}', from))}`)),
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

const listSection = (title: string, items: readonly string[]) => section(title, items.length, htmlList(items));

const changesSection = (rows: readonly string[]) =>
  section(t('Changes'), rows.length, `<table class="changes">${rows.join('')}</table>`);

function outageText({ service, milliseconds, keepsConnections }: Outage): string {
  if (milliseconds === undefined) return t('{0} stays down.', service);
  const time = durationText(milliseconds);
  return keepsConnections
    ? t(
        '{0} is down for about {1}. Connections that are already open keep working until the old task exits.',
        service,
        time,
      )
    : t('{0} is down for about {1}.', service, time);
}

function htmlPage(title: string, parts: readonly string[], nonce: string, isOutdated = false): string {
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
function navigation(plan: Plan, { file, link, variables, deploys = true, changes = [] }: PageOptions): string {
  const isSafe = planSucceeds(plan) && objectionsTo(plan).every(({ level }) => level === 'doubt');
  const next = changes.length > 0 ? 'planStack' : isSafe ? 'deployStack' : 'openStackFile';
  const action = (command: Parameters<typeof link>[0], text: string | false | undefined) =>
    text ? button(link(command), text, command === next ? 'primary' : '') : '';
  return `<nav>${[
    action('deployStack', deploys && t('Deploy')),
    action('planStack', t('Plan Again')),
    action('choosePlanVariables', variables),
    action('choosePlanCluster', t('Another Swarm…')),
    action('openStackFile', t('Open {0}', file)),
  ].join('')}</nav>`;
}

function verdictOf(plan: Plan): { mood: string; text: string } {
  const { refusal, settledAt, rollouts, pending, failures = [] } = plan;
  if (plan.isUntried)
    return {
      mood: 'warn',
      text: t(
        'The deployment is not checked: a value is missing, and Docker refuses the example value that Swarmscope used in its place.',
      ),
    };
  if (isRefusedByChance(plan))
    return {
      mood: 'bad',
      text: t('The engine may refuse the deployment, depending on the order in which Docker updates the services.'),
    };
  if (refusal !== undefined)
    return {
      mood: 'bad',
      text: plan.stack ? t('The engine would refuse the deployment.') : t('The engine would refuse the change.'),
    };
  if (losesQuorum(plan)) return { mood: 'bad', text: t('The swarm loses its quorum.') };
  if (settledAt === undefined) {
    const { length } = pending;
    if (failures.length > 0 || length === 0)
      return { mood: 'bad', text: plan.stack ? t('The deployment would fail.') : t('The change would fail.') };
    return { mood: 'bad', text: length === 1 ? t('1 task would not run.') : t('{0} tasks would not run.', length) };
  }
  if (warningTexts(plan).emptied.length > 0)
    return { mood: 'bad', text: t('Unset variables would replace values of the running services with empty strings.') };
  if (warningTexts(plan).defaulted.length > 0)
    return {
      mood: 'bad',
      text: t('Some variables aren’t set, so their defaults would overwrite values that the running services use now.'),
    };

  const down = outagesOf(plan)
    .filter(({ milliseconds }) => milliseconds === undefined)
    .map(({ service }) => service);
  if (down.length > 0) return { mood: 'warn', text: t('{0} would stay down.', shortList(down)) };
  const { length: broken } = brokenConnectionsOf(plan, true);
  if (broken === 1) return { mood: 'bad', text: t('The tasks would start, but a connection would fail.') };
  if (broken > 1) return { mood: 'bad', text: t('The tasks would start, but {0} connections would fail.', broken) };
  if (plan.leftData?.some(({ isCertain }) => isCertain))
    return { mood: 'warn', text: t('The tasks would start, but their existing data stays behind in the old storage.') };
  if (plan.leftData?.length)
    return {
      mood: 'warn',
      text: t('The tasks would start, but their existing data may stay behind in the old storage.'),
    };
  if (flawsOf(plan, 'error').length > 0)
    return { mood: 'warn', text: t('The tasks would run, but the files have errors.') };
  const harm = objectionsTo(plan).find(({ level }) => level !== 'doubt');
  if (harm) return { mood: 'bad', text: harm.message };
  if (brokenConnectionsOf(plan, false).length > 0)
    return { mood: 'warn', text: t('The tasks would run, but not all connections work.') };
  if (isPartial(plan))
    return { mood: 'warn', text: t('The simulated copy of the swarm can’t show all effects of this change.') };

  if (plan.stack && !hasChanges(plan)) return { mood: 'good', text: t('Nothing would change.') };
  if (rollouts.length === 0) return { mood: 'good', text: t('No task would be replaced.') };
  return { mood: 'good', text: t('All services would be ready after {0}.', durationText(settledAt)) };
}

const marks: Readonly<Record<ObjectChange['change'], string>> = { create: '+', update: '~', remove: '−' };

function plannedRows(plan: Plan): string[] {
  // Also list services whose tasks are replaced with an unchanged spec: rerun jobs and resumed updates.
  const changed = new Set(plan.objects.map(({ name }) => name));
  const again = (plan.services ?? []).filter(({ service, change }) => change === 'replace' && !changed.has(service));
  const objects = [
    ...plan.objects,
    ...again.map(({ service }): ObjectChange => ({ kind: 'service', name: service, change: 'update' })),
  ];
  return objects.map((change) => plannedRow(change, plan));
}

function preparedRow({ kind, name, change, fields }: Change, plan: Plan | undefined): string[] {
  const reason = kind === 'services' && plan?.services?.find(({ service }) => service === name)?.reason;
  const parts = [...fields.map(valueText), ...(reason ? [reason] : [])];
  return change === 'update' && parts.length === 0 ? [] : [changeRow(change, kind.slice(0, -1), name, parts)];
}

function plannedRow({ kind, name, change, fields = [] }: ObjectChange, { services = [] }: Plan): string {
  const own = kind === 'service' ? services.find(({ service }) => service === name) : undefined;
  const values = [...(own?.fields.map(valueText) ?? []), ...(own?.reason ? [own.reason] : [])];
  const parts =
    values.length > 0
      ? values
      : [fields.map((field) => field.replace(/^TaskTemplate\.(ContainerSpec\.)?/, '')).join(', ')];
  return changeRow(change, kind, name, parts);
}

function changeRow(change: Change['change'], kind: string, name: string, parts: readonly string[]): string {
  const word = { create: t('new'), update: t('changed'), remove: t('removed') }[change];
  return `<tr class="${change}"><td aria-hidden="true">${marks[change]}</td><td>${htmlText(word)}</td><td>${kind}</td><td><code>${htmlText(name)}</code></td><td class="quiet">${parts.map(htmlText).join('<br>')}</td></tr>`;
}

/** Formats a changed stack file value as `before → after`. A dash means no value. */
function valueText({ path, old, new: now }: FieldChange): string {
  const [before, after] = [old, now].map((value) =>
    value === undefined ? '–' : formatValue(path, value) || path.at(-1),
  );
  return old === undefined && now === undefined ? path.join('.') : `${path.join('.')}: ${before} → ${after}`;
}

function pendingRows(pending: Plan['pending']): string {
  return htmlList(
    groupWaitingTasks(pending).flatMap(({ tasks, more }) => [
      ...tasks.map(({ service, slot, state, message, remedies }) => {
        const advice =
          remedies.length > 0 ? `<br><span class="quiet">${remedies.map(htmlText).join('<br>')}</span>` : '';
        return `<code>${htmlText(`${service}.${slot}`)}</code> <span class="bad">${htmlText(state)}</span> ${htmlText(message)}${advice}`;
      }),
      ...(more > 0
        ? [htmlText(t('{0} more tasks of {1} would not run for the same reason', more, tasks[0]!.service))]
        : []),
    ]),
  );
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

const button = (href: string, text: string, kind = ''): string =>
  `<a class="button ${kind}" role="button" href="${htmlText(href)}">${htmlText(text)}</a>`;
