import type { LabTimeline, Node, Service } from '../../api';
import { t } from '../../views/model/l10n';
import { modeOf } from '../../views/model/rows/service-rows';
import { clockTime } from '../../views/model/status';
import type { SharedCluster } from '../../views/sharing/file';
import { eventCauseText, eventSourceText, eventText, eventTone } from '../../views/timeline/model/texts';
import { htmlText } from '../stacks/model/html';

export interface Summary {
  readonly file: SharedCluster;
  readonly nodes: readonly Node[];
  readonly services: readonly (Service & { readonly replicas: string })[];
  readonly timeline: LabTimeline;
}

/** HTML whose interpolated values are escaped. */
class Html {
  constructor(readonly text: string) {}
}

function html(strings: TemplateStringsArray, ...values: readonly (string | number | Html | readonly Html[])[]): Html {
  const safe = (value: (typeof values)[number]): string => {
    if (value instanceof Html) return value.text;
    if (Array.isArray(value)) return value.map(safe).join('\n');
    return htmlText(String(value));
  };
  return new Html(strings.map((part, index) => part + (index < values.length ? safe(values[index]!) : '')).join(''));
}

/** Renders a page that forbids scripts, so that a file's content can't run. Its buttons are command links. */
function page(title: string, style: string, cspSource: string, body: Html): string {
  return html`<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src ${cspSource}">
<link rel="stylesheet" href="${style}">
<title>${title}</title>
</head>
<body><main><h1>${title}</h1>
${body}
</main></body>
</html>`.text;
}

export function summaryPage(
  title: string,
  { file, nodes, services, timeline }: Summary,
  options: { readonly style: string; readonly cspSource: string; readonly argument: string; readonly shown: boolean },
): string {
  const { style, cspSource, argument, shown } = options;
  const command = (id: string) => `command:swarmscope.${id}?${encodeURIComponent(JSON.stringify([argument]))}`;
  const [start, end] = [timeline.start, timeline.now].map((time) => time.replace('T', ' ').slice(0, 19));
  const { by, at } = file.origin;
  return page(
    title,
    style,
    cspSource,
    html`<p>${t('This file holds a simulated swarm and its history. You can look at it, but not change it.')}</p>
<p class="actions"><a class="primary" role="button" href="${command('openShared')}">${t('Open as My Swarm')}</a>
<a role="button" href="${command(shown ? 'hideShared' : 'showShared')}">${shown ? t('Back to My Swarm') : t('Show in the Side Bar')}</a>
<a role="button" href="command:swarmscope.showTimeline">${t('Timeline')}</a></p>
<dl>
<dt>${t('Nodes')}</dt><dd>${nodes.length}</dd>
<dt>${t('Services')}</dt><dd>${services.length}</dd>
<dt>${t('Requests')}</dt><dd>${file.requests}</dd>
<dt>${t('Simulated time')}</dt><dd>${start!} – ${end!}</dd>
${by && at ? html`<dt>${t('Saved')}</dt><dd>${at.replace('T', ' ').slice(0, 16)} · Swarmscope ${by}</dd>` : ''}
</dl>
<h2>${t('Services')}</h2>
<table><thead><tr><th>${t('Name')}</th><th>${t('Mode')}</th><th>${t('Replicas')}</th><th>${t('Image')}</th></tr></thead><tbody>
${services.map(
  (service) =>
    html`<tr><td>${service.Spec.Name}</td><td>${modeOf(service)}</td><td>${service.replicas}</td><td>${service.Spec.TaskTemplate.ContainerSpec?.Image?.replace(/@.*/, '') ?? ''}</td></tr>`,
)}
</tbody></table>
<h2>${t('Events')}</h2>
<table><thead><tr><th>${t('Time')}</th><th>${t('Source')}</th><th>${t('Event')}</th><th>${t('Why')}</th></tr></thead><tbody>
${timeline.events.map(
  (event) =>
    html`<tr class="${eventTone(event)}"><td>${clockTime(event.at)}</td><td>${eventSourceText(event)}</td><td>${eventText(event)}</td><td>${eventCauseText(event)}</td></tr>`,
)}
</tbody></table>`,
  );
}

export function failurePage(
  title: string,
  why: string,
  options: { readonly style: string; readonly cspSource: string },
): string {
  const text = t('Can’t read a swarm from this file: {0}.', why.replace(/\.$/, ''));
  return page(title, options.style, options.cspSource, html`<p class="failure" role="alert">${text}</p>`);
}
