import { element, make, showOutage } from '../../webview/dom';
import type { PageButton, PageCause, PageHeader, Section, ServicePage, TableRow, ToPage } from '../protocol';
import '../../webview/page.css';
import './style.css';

declare function acquireVsCodeApi(): {
  postMessage(message: { readonly kind: string; readonly id?: string }): void;
  setState(state: { readonly name: string }): void;
};

const api = acquireVsCodeApi();
const main = element('service');

function drawButtons(buttons: readonly PageButton[]): HTMLElement {
  const bar = make('div', 'buttons');
  for (const { id, label, isOff = false } of buttons) {
    const button = bar.appendChild(make('button', '', label));
    button.dataset.id = id;
    button.disabled = isOff;
  }
  return bar;
}

function drawHeader({ title, tone, state }: PageHeader): HTMLElement {
  const header = make('header');
  header.append(make('h1', '', title), make('p', `state ${tone}`, state));
  return header;
}

function drawCause(cause: PageCause | undefined): HTMLElement {
  const card = make('div', 'cause');
  card.hidden = !cause;
  if (!cause) return card;

  const details = cause.details.map((text) => make('p', '', text));
  card.append(make('strong', '', cause.message), ...details);
  if (cause.command) card.append(make('pre', '', cause.command));
  card.append(drawButtons(cause.buttons));
  return card;
}

function addHover(place: Element | null, hover: string | undefined): void {
  if (!place || !hover) return;

  const term = make('span', 'term', place.textContent ?? '');
  term.title = hover;
  place.replaceChildren(term);
}

function drawRow({ tone, cells: [name = '', ...values], hover, detail, buttons = [] }: TableRow): HTMLElement[] {
  const row = make('tr');
  row.appendChild(make('th', tone && `state ${tone}`, name)).scope = 'row';
  row.append(...values.map((text) => make('td', '', text)));
  addHover(row.lastElementChild, hover);
  if (!detail && buttons.length === 0) return [row];

  const below = make('tr', 'detail');
  const cell = below.appendChild(make('td', '', detail));
  cell.colSpan = values.length + 1;
  cell.append(drawButtons(buttons));
  return [row, below];
}

function drawSection({ id, title, hover, columns, rows = [], log = [], note }: Section): HTMLElement {
  const section = make('section');
  section.id = id;
  addHover(section.appendChild(make('h2', '', title)), hover);

  if (rows.length > 0) {
    const table = section.appendChild(make('table'));
    if (columns)
      table
        .createTHead()
        .insertRow()
        .append(...columns.map((text) => make('th', '', text)));
    table.createTBody().append(...rows.flatMap(drawRow));
  }
  if (log.length > 0) section.append(make('pre', '', log.join('\n')));
  if (note) section.append(make('p', 'note', note));
  return section;
}

/** Replaces only the parts that have changed, so that the others keep their focus and selection. */
function drawPage({ header, cause, sections }: ServicePage): void {
  if (main.querySelector('h1')?.textContent !== header.title) scrollTo(0, 0);

  const parts = [drawHeader(header), drawButtons(header.buttons), drawCause(cause), ...sections.map(drawSection)];
  for (const [index, part] of parts.entries()) {
    const old = main.children.item(index);
    if (!old) main.append(part);
    else if (!old.isEqualNode(part)) old.replaceWith(part);
  }
  while (main.children.length > parts.length) main.lastElementChild?.remove();
}

// A browser drops a click whose button is replaced between press and release, so a new page waits for the release.
let isPressed = false;
let waiting: ServicePage | undefined;

function release(): void {
  isPressed = false;
  if (waiting) drawPage(waiting);
  waiting = undefined;
}

main.addEventListener('pointerdown', ({ target, button }) => {
  isPressed = button === 0 && target instanceof HTMLButtonElement;
});
for (const name of ['pointerup', 'pointercancel', 'blur']) window.addEventListener(name, () => setTimeout(release));
main.addEventListener('click', ({ target }) => {
  const { id } = (target as HTMLElement).dataset;
  if (id) api.postMessage({ kind: 'press', id });
});
window.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
  if (data.kind === 'page') api.setState({ name: data.header.title });

  if (data.kind === 'page' && isPressed) waiting = data;
  else if (data.kind === 'page') drawPage(data);
  else showOutage(data.text, { title: data.title, run: () => api.postMessage({ kind: 'diagnose' }) });
});
api.postMessage({ kind: 'ready' });
