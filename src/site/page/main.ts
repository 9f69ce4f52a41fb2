/** The site's page: terminals, views and a lesson. The swarm runs in a web worker. */
import { applyStrings, element, say } from '../../views/webview/dom';
import type { FramePort, FromWorker, KeptTab, ToWorker, ViewName } from '../protocol';
import { demoActions, viewNames } from '../protocol';
import { LessonPane } from './lesson';
import { readStoredTab, storeTab } from './session-store';
import { Terminals } from './terminals';
import './theme.css';
import '../../views/webview/page.css';
import './style.css';

const worker = new Worker('worker.js');
const send = (message: ToWorker, transfer: Transferable[] = []): void => worker.postMessage(message, transfer);

const terminals = new Terminals({
  opened: (node, size) => send({ kind: 'terminal', node, size }),
  typed: (node, text) => send({ kind: 'keys', node, text }),
});
const lesson = new LessonPane({
  // Runs a command on the first node, the manager that lessons are written for.
  run(text) {
    const node = terminals.showFirst();
    send({ kind: 'command', node, text, enter: true });
    terminals.focus();
  },
  start: (id) => send({ kind: 'lesson', id }),
  end: () => send({ kind: 'lesson' }),
  solve: () => send({ kind: 'solve' }),
  explain: () => send({ kind: 'explain' }),
});
const shared = element<HTMLDialogElement>('shared');
const link = element<HTMLInputElement>('shared-link');
const file = element<HTMLInputElement>('file');
let text = '';
/** False while a reload would lose something. */
let isStored = true;

/** Connects a view's iframe to the worker. */
function connect(picture: ViewName): void {
  const frame = element<HTMLIFrameElement>(picture);
  const join = (): void => {
    const { port1, port2 } = new MessageChannel();
    send({ kind: 'picture', picture, port: port1 as unknown as FramePort }, [port1]);
    frame.contentWindow?.postMessage('port', location.origin, [port2]);
  };
  if (frame.contentDocument?.readyState === 'complete' && frame.contentWindow?.location.href !== 'about:blank') join();
  frame.addEventListener('load', join);
}

function save(name: string, type: string, data: string | Uint8Array): void {
  const made = document.createElement('a');
  made.href = URL.createObjectURL(new Blob([data as BlobPart], { type }));
  made.download = name;
  made.click();
  setTimeout(() => URL.revokeObjectURL(made.href), 10_000);
}

function keepTab(kept: KeptTab): void {
  const wasStored = isStored;
  isStored = storeTab(kept);
  if (isStored !== wasStored) element('told').textContent = isStored ? '' : say('notKept');
}

function handleMessage(message: FromWorker): void {
  switch (message.kind) {
    case 'strings':
      applyStrings(message.strings);
      if (navigator.language.startsWith('zh')) document.documentElement.lang = 'zh-CN';
      for (const picture of viewNames) element<HTMLIFrameElement>(picture).title = say(picture);
      break;
    case 'course':
      lesson.list(message.course, message.following);
      break;
    case 'nodes':
      terminals.setNodes(message.names);
      break;
    case 'output':
      keepOffline();
      terminals.write(message.node, message.text);
      break;
    case 'command':
      terminals.show(message.node);
      terminals.focus();
      send(message);
      break;
    case 'lesson':
      lesson.show(message.lesson);
      break;
    case 'progress':
      lesson.progress(message.done, message.hint, message.missing);
      break;
    case 'shared':
      text = message.file;
      link.value = message.link === undefined ? '' : location.href.replace(/#.*/, '') + message.link;
      for (const control of [link, element('copy')]) control.hidden = message.link === undefined;
      element('shared-large').hidden = message.link !== undefined;
      element('shared-files').hidden = message.keptFiles.length === 0;
      element('shared-list').replaceChildren(
        ...message.keptFiles.map((textContent) => Object.assign(document.createElement('li'), { textContent })),
      );
      element('copied').textContent = '';
      shared.showModal();
      if (message.link !== undefined) link.select();
      break;
    case 'save':
      save(message.name, message.type, message.data);
      break;
    case 'confirm':
      if (confirm(message.question)) send(message.yes);
      break;
    case 'keep':
      keepTab(message.kept);
      break;
    case 'way back':
      element('back').hidden = !message.exists;
      break;
    case 'told':
      element('told').textContent = message.message;
      break;
  }
}

/** Moves the focus to the next part of the page (F6), even from a terminal or iframe. */
function moveFocus(from: Element | null, step: number): void {
  const parts = ['lessons', 'lesson', 'shell', ...viewNames].map((id) => element(id)).filter(({ hidden }) => !hidden);
  const at = parts.findIndex((part) => part === from || part.contains(from));
  const next = parts[(at + step + parts.length) % parts.length]!;
  if (next.id === 'shell') terminals.focus();
  else next.focus();
}

const panelTabs = element('panels').querySelectorAll('button');

function showPanel(id: string | null): void {
  for (const tab of panelTabs) {
    const frame = element(tab.getAttribute('aria-controls') ?? '');
    frame.hidden = frame.id !== id;
    tab.setAttribute('aria-pressed', String(!frame.hidden));
  }
}

let isKept = false;

/** Registers the service worker for offline use, late enough not to slow the first paint. */
function keepOffline(): void {
  if (isKept || !('serviceWorker' in navigator)) return;
  isKept = true;
  // Registration fails without HTTPS.
  setTimeout(() => navigator.serviceWorker.register('offline.js').catch(() => {}), 3_000);
}

worker.onmessage = ({ data }: MessageEvent<FromWorker>) => handleMessage(data);
worker.onerror = ({ message }) => {
  element('told').textContent = say('ended', message);
};
const stored = readStoredTab();
const newLink = stored.link === location.hash ? '' : location.hash;
send({ kind: 'begin', language: navigator.language, link: newLink, kept: stored.kept });
for (const picture of viewNames) connect(picture);
for (const tab of panelTabs) tab.addEventListener('click', () => showPanel(tab.getAttribute('aria-controls')));
// A link to an earlier moment opens the timeline, which leads back to the present.
if (location.hash.includes('&at=')) showPanel('timeline');

addEventListener('hashchange', () => send({ kind: 'follow', link: location.hash }));
addEventListener('beforeunload', (event) => {
  if (!isStored) event.preventDefault();
});
addEventListener('keydown', (event) => {
  if (event.key !== 'F6') return;
  event.preventDefault();
  moveFocus(document.activeElement, event.shiftKey ? -1 : 1);
});
addEventListener('message', ({ data, origin }: MessageEvent<{ readonly leave?: unknown } | null>) => {
  if (origin !== location.origin) return;
  if (data?.leave === 1 || data?.leave === -1) moveFocus(document.activeElement, data.leave);
});
for (const what of demoActions) element(`try-${what}`).addEventListener('click', () => send({ kind: 'try', what }));
element('start-over').addEventListener('click', () => send({ kind: 'start over' }));
element('back').addEventListener('click', () => send({ kind: 'go back' }));
element('share').addEventListener('click', () => send({ kind: 'share' }));
element('open').addEventListener('click', () => file.click());
file.addEventListener('change', async () => {
  const [chosen] = file.files ?? [];
  if (chosen) send({ kind: 'open', file: new Uint8Array(await chosen.arrayBuffer()) });
  file.value = '';
});
element('copy').addEventListener('click', async () => {
  link.select();
  // Without HTTPS the clipboard API is missing, and the user copies the link by hand.
  if (!navigator.clipboard) return;
  await navigator.clipboard.writeText(link.value);
  element('copied').textContent = say('copied');
});
element('save').addEventListener('click', () => save('swarm.swarmscope', 'application/octet-stream', text));
element('close').addEventListener('click', () => shared.close());
