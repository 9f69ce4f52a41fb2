import type { ConnectionQuestion } from '../../../trials/connections/connection';
import type { BrokenConnection } from '../../../trials/plan/connections';
import type { Plan } from '../../../trials/plan/plan';
import { brokenConnectionsOf, otherConnectionChanges } from '../../../trials/plan/verdict';
import type { PlannedLookup } from '../../../trials/prepared/lookups';
import { traceText } from '../../../views/dns/model/trace-text';
import { t } from '../../../views/model/l10n';
import { staticMapSvg } from '../../../views/topology/map/static-map';
import { htmlList, htmlText, section } from './html';
import type { PlanLayout } from './plan-layout';
import type { PlaceLinks } from './plan-links';
import type { MarkOf } from './plan-marks';

type Entry = Pick<BrokenConnection, 'service' | 'message' | 'place' | 'question'> & { readonly fix?: string };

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

/**
 * Renders a plan's connections between services: those that would break or change, those that are already broken, and
 * the rest in a collapsed section.
 * `ask` returns a link to the DNS panel, and is set only if that panel shows the plan's swarm.
 */
export function connectionParts(
  plan: Plan,
  mark: MarkOf,
  links: PlaceLinks,
  ask?: (question: ConnectionQuestion) => string,
): string[] {
  const { connections = [], connectionNotes = [], lookups = [] } = plan;
  const answers = new Map(lookups.map((lookup) => [`${lookup.from} ${lookup.name}`, lookup]));
  const askDns = (question: ConnectionQuestion | undefined, fails = false) => {
    const lookup = question && answers.get(`${question.from} ${question.name}`);
    return lookup ? lookupPart(lookup, fails, ask?.(question)) : '';
  };

  const list = (title: string, entries: readonly Entry[], mood = '') => {
    const items = entries.map((entry) => {
      const { service, message, place, fix, question } = entry;
      return [
        place && `${links.place(place)} `,
        `<span class="${mood}">${links.text(message, service)}</span>${mark(entry)}`,
        fix && `<br>${htmlText(fix)}`,
        askDns(question, mood !== ''),
      ].join('');
    });
    return section(title, items.length, htmlList(items));
  };

  const others = connections
    .filter(({ result }) => result !== 'fails')
    .map(({ service, title, result, isPartial, cause, question }) => {
      const success = isPartial ? t('partly checked') : t('works');
      const state = [result === 'works' ? success : t('not checked'), ...(cause ? [cause] : [])].join(': ');
      return `${links.text(title, service)} <span class="quiet">${htmlText(state)}</span>${askDns(question)}`;
    });

  return [
    list(t('Connections that would fail'), brokenConnectionsOf(plan, true), 'bad'),
    list(t('Connections that would change'), otherConnectionChanges(plan)),
    list(t('Connections that fail already'), brokenConnectionsOf(plan, false), 'warn'),
    others.length === 0
      ? ''
      : `<details class="connections"><summary>${connectionNotes.map(htmlText).join('<br>')}</summary>${htmlList(others)}</details>`,
  ];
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
