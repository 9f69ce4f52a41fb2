/** Shows the details below a DNS answer: the distribution, the lookup's steps, and dig's output. */

import { element, make, say } from '../../webview/dom';
import type { Answer, Distribution } from '../protocol';
import { createTableElement } from './extras';
import type { Owners } from './finding';
import { ownersIn, withOwners } from './finding';

const ingressName = /(?<![\w.-])ingress(?![\w.-])/;

/** Scrolls to the lookup's steps, which a panel of the default height shows only below the answer. */
export function revealSteps(): void {
  const steps = element('trace-column');
  const result = element('result');

  // A narrow panel scrolls as a whole. In a wide one, `scrollIntoView` would shift the form too.
  if (result.scrollHeight > result.clientHeight)
    result.scrollBy(0, steps.getBoundingClientRect().top - result.getBoundingClientRect().top);
  else steps.scrollIntoView();
  steps.focus({ preventScroll: true });
}

export function showDetails(answer: Answer | undefined): void {
  element('details').hidden = !answer?.asker;
  element('to-steps').hidden = !answer?.asker;
  if (!answer) return;
  const owners = ownersIn(answer.finding);
  element('dig-column').hidden = answer.text === '';
  withOwners(element('answer'), answer.text, owners);
  const note = element('note');
  note.hidden = !answer.note;
  note.className = answer.stale ? 'stale' : '';
  note.textContent = answer.note ?? '';
  const trace = element('trace');
  trace.replaceChildren();
  let place = '';
  for (const line of answer.trace) {
    // Add a heading where the lookup moves to another place (TALK-8).
    if (line.place && line.place !== place) trace.append(make('li', 'place', line.place));
    place = line.place ?? place;
    const item = make('li', line.outcome);
    item.append(make('strong', '', line.title), withOwners(make('span'), line.detail, owners));
    if (ingressName.test(`${line.title} ${line.detail}`)) item.title = say('ingressHover');
    trace.append(item);
  }
  showDistribution(answer.distribution, owners);
}

function showDistribution(distribution: Distribution | undefined, owners: Owners): void {
  const spread = element('spread');
  spread.replaceChildren();
  if (!distribution) return;
  const table = createTableElement(say('distribution', String(distribution.asked)), [
    'address',
    'cameFirst',
    'inAnswers',
  ]);
  for (const { address, first, present } of distribution.addresses) {
    const row = make('tr');
    const label = withOwners(make('th'), address, owners);
    label.scope = 'row';
    const bar = make('td', 'bar');
    const meter = make('span', 'fill');
    meter.style.width = `${(100 * first) / distribution.asked}%`;
    bar.append(meter, make('span', 'count', `${first} (${Math.round((100 * first) / distribution.asked)} %)`));
    row.append(label, bar, make('td', '', String(present)));
    table.append(row);
  }
  for (const { outcome, count } of distribution.others) {
    const row = make('tr');
    row.append(make('th', '', outcome), make('td', '', String(count)), make('td'));
    table.append(row);
  }
  spread.append(table);
}
