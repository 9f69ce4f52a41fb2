import type { ConnectionQuestion } from '../../../trials/connections/connection';
import type { Plan } from '../../../trials/plan/plan';
import { brokenConnectionsOf } from '../../../trials/plan/verdict';
import { t } from '../../../views/model/l10n';
import { htmlList, htmlText, section } from './html';

/**
 * Renders a plan's connections between services: those that would break, those that are already broken, and the rest in
 * a collapsed section. `ask` returns a link to the DNS panel, and is set only if that panel shows the plan's swarm.
 */
export function connectionParts(plan: Plan, ask?: (question: ConnectionQuestion) => string): string[] {
  const { connections = [], connectionNotes = [] } = plan;
  const link = (question: ConnectionQuestion | undefined) =>
    question && ask ? ` <a href="${htmlText(ask(question))}">${htmlText(t('Ask DNS'))}</a>` : '';
  const broken = (title: string, areNew: boolean) => {
    const found = brokenConnectionsOf(plan, areNew);
    const items = found.map(({ message, place, fix, question }) => {
      const where = place ? `<code>${htmlText(place.replace(/^.*[/\\]/, ''))}</code> ` : '';
      return `${where}<span class="${areNew ? 'bad' : 'warn'}">${htmlText(message)}</span>${link(question)}${fix && `<br>${htmlText(fix)}`}`;
    });
    const note =
      areNew && found.some(({ question }) => link(question))
        ? `<p class="quiet">${htmlText(t('The DNS panel asks the swarm as it runs now, without this deployment.'))}</p>`
        : '';
    return section(title, items.length, htmlList(items) + note);
  };
  const others = connections
    .filter(({ result }) => result !== 'fails')
    .map(({ title, result, cause, question }) => {
      const state = [result === 'works' ? t('works') : t('not checked'), ...(cause ? [cause] : [])].join(': ');
      return `${htmlText(title)} <span class="quiet">${htmlText(state)}</span>${link(question)}`;
    });
  return [
    broken(t('Connections that would fail'), true),
    broken(t('Connections that fail already'), false),
    others.length === 0
      ? ''
      : `<details class="connections"><summary>${connectionNotes.map(htmlText).join('<br>')}</summary>${htmlList(others)}</details>`,
  ];
}
