import { formatMessage } from '../../../formats/message';
import type { ConnectionQuestion } from '../../../trials/connections/connection';
import { connectionCounts, connectionData } from '../../../trials/connections/words';
import type { Plan, PlannedLookup } from '../../../trials/plan/plan';
import { triedConnections } from '../../../trials/plan/verdict';
import { traceText } from '../../../views/dns/model/trace-text';
import { editorText } from '../../../views/model/editor-text';
import { t } from '../../../views/model/l10n';
import { staticMapSvg } from '../../../views/topology/map/static-map';
import { htmlList, htmlText } from './html';
import type { PlanLayout } from './plan-layout';
import type { PlaceLinks } from './plan-links';

export function mapPart(laidOut: PlanLayout): string {
  if (!laidOut) return '';

  const { map, layout, total } = laidOut;
  const note = t(
    'The map has room for only {0} of {1} connections. It shows the broken and removed ones first.',
    map.arrows.length,
    total,
  );
  const caption = total > map.arrows.length ? `<p class="quiet">${htmlText(note)}</p>` : '';
  return `<figure tabindex="0">${staticMapSvg(map, layout)}</figure>${caption}`;
}

/** Returns *Ask DNS* for a connection, or '' if the plan has no answer. */
export type AskDns = (question: ConnectionQuestion | undefined, fails?: boolean) => string;

/** `ask` returns a link to the DNS panel, and is set only if that panel shows the plan's swarm. */
export function dnsAnswers({ lookups = [] }: Plan, ask?: (question: ConnectionQuestion) => string): AskDns {
  const answers = new Map(lookups.map((lookup) => [`${lookup.from} ${lookup.name}`, lookup]));
  return (question, fails = false) => {
    const lookup = question && answers.get(`${question.from} ${question.name}`);
    return lookup ? lookupPart(lookup, fails, ask?.(question)) : '';
  };
}

/** Renders the connections that don't fail, in a collapsed section. */
export function otherConnectionsPart(plan: Plan, links: PlaceLinks, askDns: AskDns): string {
  const others = triedConnections(plan).filter(({ result }) => result !== 'fails');
  const counts = connectionCounts(others);
  if (!counts) return '';

  const items = others.map((connection) => {
    const { service, title, result, isPartial, cause, question } = connectionData(connection, editorText);
    const success = isPartial ? t('partly checked') : t('works');
    const state = [result === 'works' ? success : t('not checked'), ...(cause ? [cause] : [])].join(': ');
    return `${links.text(title, service)} <span class="quiet">${htmlText(state)}</span>${askDns(question)}`;
  });
  const summary = `<summary>${htmlText(formatMessage(counts, t))}</summary>`;
  return `<details class="connections">${summary}${htmlList(items)}</details>`;
}

/** Renders *Ask DNS*, which unfolds the answer that the client would get after the deployment. */
function lookupPart(lookup: PlannedLookup, fails: boolean, panelUrl: string | undefined): string {
  const steps = traceText(lookup.trace, t).map(({ title, detail }) => htmlText(`${title}: ${detail}`));
  const parts = [
    `<summary>${htmlText(t('Ask DNS'))}</summary>`,
    `<p class="${fails ? 'bad' : ''}">${htmlText(answerText(lookup, fails))}</p>`,
    htmlList(steps),
    panelUrl && `<a href="${htmlText(panelUrl)}">${htmlText(t('Compare with the running swarm'))}</a>`,
  ];
  return `<details class="lookup">${parts.join('')}</details>`;
}

function answerText({ from, name, services }: PlannedLookup, fails: boolean): string {
  const owners = services.join(', ');
  if (services.length === 0) {
    return fails
      ? t('After this deployment, {0} doesn’t resolve from {1}.', name, from)
      : t(
          'After this deployment, {1} finds no service named {0}. DNS servers outside the swarm aren’t checked.',
          name,
          from,
        );
  }

  return fails
    ? t(
        'After this deployment, {1} resolves {0} to {2}, but the connection fails for the reason above.',
        name,
        from,
        owners,
      )
    : t('After this deployment, {1} resolves {0} to {2}.', name, from, owners);
}
