import type { ConnectionQuestion } from '../../../trials/connections/connection';
import type { Plan } from '../../../trials/plan/plan';
import { brokenConnectionsOf, otherConnectionChanges } from '../../../trials/plan/verdict';
import { t } from '../../../views/model/l10n';
import { htmlList, htmlText, section } from './html';
import type { MarkOf } from './plan-marks';

/**
 * Renders a plan's connections between services: those that would break or change, those that are already broken, and
 * the rest in a collapsed section.
 * `ask` returns a link to the DNS panel, and is set only if that panel shows the plan's swarm.
 */
export function connectionParts(plan: Plan, mark: MarkOf, ask?: (question: ConnectionQuestion) => string): string[] {
  const { connections = [], connectionNotes = [] } = plan;
  const link = (question: ConnectionQuestion | undefined) =>
    question && ask ? ` <a href="${htmlText(ask(question))}">${htmlText(t('Ask DNS'))}</a>` : '';
  const broken = (title: string, areNew: boolean) => {
    const found = brokenConnectionsOf(plan, areNew);
    const items = found.map((entry) => {
      const { message, place, fix, question } = entry;
      const where = place ? `<code>${htmlText(place.replace(/^.*[/\\]/, ''))}</code> ` : '';
      return `${where}<span class="${areNew ? 'bad' : 'warn'}">${htmlText(message)}</span>${mark(entry)}${link(question)}${fix && `<br>${htmlText(fix)}`}`;
    });
    const note =
      areNew && found.some(({ question }) => link(question))
        ? `<p class="quiet">${htmlText(t('The DNS panel asks the swarm as it runs now, without this deployment.'))}</p>`
        : '';
    return section(title, items.length, htmlList(items) + note);
  };
  const changed = otherConnectionChanges(plan).map((entry) => {
    const fix = entry.fix ? `<br>${htmlText(entry.fix)}` : '';
    return `${htmlText(entry.message)}${mark(entry)}${link(entry.question)}${fix}`;
  });
  const others = connections
    .filter(({ result }) => result !== 'fails')
    .map(({ title, result, isPartial, cause, question }) => {
      const success = isPartial ? t('partly checked') : t('works');
      const state = [result === 'works' ? success : t('not checked'), ...(cause ? [cause] : [])].join(': ');
      return `${htmlText(title)} <span class="quiet">${htmlText(state)}</span>${link(question)}`;
    });
  return [
    broken(t('Connections that would fail'), true),
    section(t('Connections that would change'), changed.length, htmlList(changed)),
    broken(t('Connections that fail already'), false),
    others.length === 0
      ? ''
      : `<details class="connections"><summary>${connectionNotes.map(htmlText).join('<br>')}</summary>${htmlList(others)}</details>`,
  ];
}
