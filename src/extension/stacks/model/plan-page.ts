import type { FieldChange } from '../../../stack/compare/compare-stack';
import { formatValue } from '../../../stack/compare/format-value';
import type { ConnectionQuestion } from '../../../trials/connections/connection';
import type { ObjectChange } from '../../../trials/plan/changes';
import type { Plan, PlannedRollout } from '../../../trials/plan/plan';
import { groupWaitingTasks, planText } from '../../../trials/plan/text';
import {
  brokenConnectionsOf,
  flawsOf,
  hasChanges,
  isRefusedByChance,
  outagesOf,
  planSucceeds,
  unexplainedNames,
  unexplainedTasks,
  warningTexts,
} from '../../../trials/plan/verdict';
import { assumedImageAdvice } from '../../../views/model/assumed-images';
import { t } from '../../../views/model/l10n';
import { htmlList, htmlText, section } from './html';
import { connectionParts } from './plan-connections';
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
  readonly link: (
    command: 'deployStack' | 'planStack' | 'choosePlanCluster' | 'choosePlanVariables' | 'openStackFile',
  ) => string;
}

/** Renders a plan as an HTML page without scripts. All text from files and clusters is escaped. */
export function planPage(plan: Plan, options: PageOptions): string {
  const { file, cluster, nonce, changes = [], time, isUnwatched } = options;
  const { stack, refusal, rollouts, doubts } = plan;
  const lostNames = unexplainedNames(plan);
  const { assumedImages = [], failures = [], refusalNotes = [], leftData = [] } = plan;
  const pending = unexplainedTasks(plan);
  const [errors, flaws] = (['error', 'warning'] as const).map((severity) =>
    flawsOf(plan, severity).map(
      ({ line, message }) => `<code>${htmlText(`${file}:${line}`)}</code> ${htmlText(message)}`,
    ),
  ) as [string[], string[]];
  const warnings = warningTexts(plan);
  const outages = outagesOf(plan).map(({ service, milliseconds, keepsConnections }) =>
    milliseconds === undefined
      ? t('{0} stays down.', service)
      : keepsConnections
        ? t(
            '{0} is down for about {1}. Open connections last until the old task ends.',
            service,
            durationText(milliseconds),
          )
        : t('{0} is down for about {1}.', service, durationText(milliseconds)),
  );
  // Also list services whose tasks are replaced with an unchanged spec: rerun jobs and resumed updates.
  const changed = new Set(plan.objects.map(({ name }) => name));
  const again = (plan.services ?? []).filter(({ service, change }) => change === 'replace' && !changed.has(service));
  const objects = [
    ...plan.objects,
    ...again.map(({ service }): ObjectChange => ({ kind: 'service', name: service, change: 'update' })),
  ];
  // Extend the axis past the last event, so that bars starting then are visible.
  const end = Math.max(plan.settledAt ?? 0, ...rollouts.map(lastEvent), 1_000) * 1.25;
  const isOutdated = changes.length > 0;
  const verdict = verdictOf(plan);
  const origin = [
    t('Tested with {0} on a copy of {1}. The swarm itself stays as it is.', file, cluster),
    time && t('The copy is from {0}.', time),
    isUnwatched && t('The editor isn’t connected to that swarm, so this tab won’t notice its changes.'),
  ];
  const parts = [
    `<h1>${htmlText(t('Plan of {0}', stack))}</h1>`,
    `<p class="quiet">${htmlText(origin.filter(Boolean).join(' '))}</p>`,
    isOutdated
      ? `<p class="verdict warn" role="status">${htmlText([t('This plan is outdated.'), ...changes].join(' '))}</p><p class="quiet">${htmlText(t('Its result was: {0}', verdict.text))}</p>`
      : `<p class="verdict ${verdict.mood}">${htmlText(verdict.text)}</p>`,
    ...[...warnings.emptied, ...warnings.defaulted].map((text) => `<p class="bad">${htmlText(text)}</p>`),
    navigation(plan, options),
    refusal === undefined ? '' : `<pre class="bad">${htmlText(refusal.trim())}</pre>`,
    ...refusalNotes.map((note) => `<p>${htmlText(note)}</p>`),
    ...failures.map(
      ({ message, evidence, fix }) =>
        `<p class="bad">${htmlText(message)}</p><pre>${htmlText(evidence.join('\n'))}</pre>${fix && `<p>${htmlText(fix)}</p>`}`,
    ),
    ...connectionParts(plan, options.ask),
    section(t('Data stays behind'), leftData.length, htmlList(leftData.map(({ message }) => htmlText(message)))),
    section(t('Goes down'), outages.length, htmlList(outages.map(htmlText))),
    section(t('Not checked'), doubts.length, htmlList(doubts.map(htmlText))),
    section(
      t('Images that the simulation assumes to work'),
      assumedImages.length,
      `<p class="quiet">${htmlText(assumedImageAdvice())}</p>${htmlList(assumedImages.map((image) => `<code>${htmlText(image)}</code>`))}`,
    ),
    section(t('Wrong in the files'), errors.length, htmlList(errors)),
    section(
      t('Warnings'),
      warnings.others.length + flaws.length,
      htmlList([...warnings.others.map(htmlText), ...flaws]),
    ),
    section(t('Tasks that would not run'), pending.length, pendingRows(pending)),
    section(
      t('Names that would no longer resolve'),
      lostNames.length,
      htmlList(lostNames.map(({ name, from }) => `<code>${htmlText(name)}</code> ${htmlText(t('from {0}', from))}`)),
    ),
    section(
      t('Changes'),
      objects.length,
      `<table class="changes">${objects.map((change) => changeRow(change, plan)).join('')}</table>`,
    ),
    section(
      t('Progress of the services'),
      rollouts.length,
      rollouts.map((rollout) => rolloutPart(rollout, end)).join(''),
    ),
    `<details><summary>${htmlText(t('As text'))}</summary><pre>${htmlText(planText(plan))}</pre></details>`,
  ];
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'nonce-${nonce}'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${htmlText(t('Plan of {0}', stack))}</title>
<style nonce="${nonce}">${planStyle}</style>
</head>
<body><main${isOutdated ? ' class="outdated"' : ''}>${parts.join('\n')}</main></body>
</html>`;
}

/** Renders the buttons. The primary one is the likely next step. */
function navigation(plan: Plan, { file, link, variables, deploys = true, changes = [] }: PageOptions): string {
  const { emptied, defaulted } = warningTexts(plan);
  const isSafe = planSucceeds(plan) && emptied.length + defaulted.length + brokenConnectionsOf(plan, true).length === 0;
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
  if (isRefusedByChance(plan))
    return { mood: 'bad', text: t('The engine may refuse the deployment: the outcome is random.') };
  if (refusal !== undefined) return { mood: 'bad', text: t('The engine would refuse the deployment.') };
  if (settledAt === undefined) {
    const { length } = pending;
    if (failures.length > 0 || length === 0) return { mood: 'bad', text: t('The deployment would fail.') };
    return { mood: 'bad', text: length === 1 ? t('1 task would not run.') : t('{0} tasks would not run.', length) };
  }
  if (warningTexts(plan).emptied.length > 0)
    return { mood: 'bad', text: t('The deployment would empty values that are set now.') };
  if (warningTexts(plan).defaulted.length > 0)
    return { mood: 'bad', text: t('The deployment would replace running values with defaults.') };
  const { length: broken } = brokenConnectionsOf(plan, true);
  if (broken === 1) return { mood: 'bad', text: t('The tasks would start, but a connection would fail.') };
  if (broken > 1) return { mood: 'bad', text: t('The tasks would start, but {0} connections would fail.', broken) };
  if (plan.leftData?.some(({ isCertain }) => isCertain))
    return { mood: 'warn', text: t('The tasks would start, but data stays behind.') };
  if (flawsOf(plan, 'error').length > 0)
    return { mood: 'warn', text: t('The tasks would run, but the files have errors.') };
  if (brokenConnectionsOf(plan, false).length > 0)
    return { mood: 'warn', text: t('The tasks would run, but not all connections work.') };
  if (!hasChanges(plan)) return { mood: 'good', text: t('Nothing would change.') };
  if (rollouts.length === 0) return { mood: 'good', text: t('No task would be replaced.') };
  return { mood: 'good', text: t('All services would be ready after {0}.', durationText(settledAt)) };
}

const marks: Readonly<Record<ObjectChange['change'], string>> = { create: '+', update: '~', remove: '−' };

function changeRow({ kind, name, change, fields = [] }: ObjectChange, { services = [] }: Plan): string {
  const word = { create: t('new'), update: t('changed'), remove: t('removed') }[change];
  const own = kind === 'service' ? services.find(({ service }) => service === name) : undefined;
  const values = [...(own?.fields.map(valueText) ?? []), ...(own?.reason ? [own.reason] : [])];
  const parts =
    values.length > 0
      ? values
      : [fields.map((field) => field.replace(/^TaskTemplate\.(ContainerSpec\.)?/, '')).join(', ')];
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
      ...(more > 0 ? [htmlText(t('{0} more of {1} for the same reason', more, tasks[0]!.service))] : []),
    ]),
  );
}

function rolloutPart(rollout: PlannedRollout, end: number): string {
  const { service, before, lowest, updates } = rollout;
  const capacity = before > 0 ? t('running tasks: {0} before, {1} at the lowest', before, lowest) : t('new');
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
