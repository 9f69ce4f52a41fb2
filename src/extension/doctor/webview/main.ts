import { element, showOutage } from '../../../views/webview/dom';
import type { Page } from '../protocol';
import '../../../views/webview/page.css';
import './style.css';

declare function acquireVsCodeApi(): { postMessage(id: string): void };

const api = acquireVsCodeApi();
const shown = new Map<string, string>();
const listTables = () => [...document.querySelectorAll('section:has(table)')];

window.addEventListener('message', ({ data: { parts, outdated } }: MessageEvent<Page>) => {
  const oldTables = new Set(listTables().map(({ textContent }) => textContent));

  // Only a changed part is replaced, so that a progress message doesn't fold the notes or drop a selection.
  for (const [id, html] of Object.entries(parts)) {
    if (shown.get(id) !== html) element(id).innerHTML = html;
    shown.set(id, html);
  }
  showOutage(outdated);
  element('report').classList.toggle('outdated', outdated !== '');

  const newTable = listTables().find(({ textContent }) => !oldTables.has(textContent));
  newTable?.scrollIntoView({ block: 'nearest' });
});

document.body.addEventListener('click', (event) => {
  const pressed = (event.target as Element).closest('a, button');
  if (!pressed) return;

  // The editor would scroll to the top for a link to "#".
  event.preventDefault();
  event.stopPropagation();
  api.postMessage(pressed.id);
});

api.postMessage('ready');
