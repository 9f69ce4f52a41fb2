/** The topology's webview. It passes the host's changes to the diagram, the tables and the details pane. */

import { element, say, showReal, speak } from '../../webview/dom';
import { Cast } from '../model/cast';
import { isTrouble, unpackTasks } from '../model/look';
import { finder } from '../model/query';
import type { Details, FromPage, Path, ToPage, View } from '../protocol';
import { DetailsPane } from './details';
import { Hands } from './hands';
import { Stage } from './stage';
import { StoryLine } from './story-line';
import '../../webview/page.css';
import './style.css';
import { Tables } from './tables';
import { TraceForm } from './trace-form';
import { containersText, countText } from './words';

interface Kept {
  readonly view: View;
}

declare function acquireVsCodeApi(): {
  postMessage(message: FromPage): void;
  getState(): Kept | undefined;
  setState(state: Kept): void;
};

const vscode = acquireVsCodeApi();
const send = (message: FromPage): void => vscode.postMessage(message);
/** The milliseconds after which the webview repeats an unanswered `ready`. */
const asking = 1_000;
/** The minimum milliseconds between two updates of the tables. */
const writing = 400;

let cast = new Cast();
let begun = false;
let loaded = false;
let view: View = vscode.getState()?.view ?? 'nodes';
let details: Details | undefined;
let path: Path | undefined;
let writeTimer: number | undefined;
/** The key of the last search match, after which the search continues. */
let lastFound = 0;

const find = element<HTMLInputElement>('find');
const found = element('found');
const only = element<HTMLButtonElement>('only');
const trouble = element<HTMLButtonElement>('trouble');
const tableHost = element('tables');

const stage = new Stage(() => cast);
const tables = new Tables((key) => choose(key, false));
const story = new StoryLine(() => cast, stage);
const traceForm = new TraceForm({
  cast: () => cast,
  chosen: () => stage.showing.selected,
  ask: (from, question) => send({ kind: 'trace', from, question }),
  close() {
    if (path) showPath(undefined);
  },
});
const hands = new Hands({ cast: () => cast, stage, send, choose });
const pane = new DetailsPane({
  run: (key, action) => send({ kind: 'run', key, action }),
  menu(key, target) {
    const { left, bottom } = target.getBoundingClientRect();
    hands.askMenu(key, target, left, bottom);
  },
  choose(key) {
    choose(key, false);
    hands.goTo(key, false);
  },
  close() {
    const had = details?.key;
    if (path) showPath(undefined);
    else choose(0, false);
    if (had) hands.goTo(had, true);
  },
});

/** Selects an object, or nothing for 0. The host then sends its details. */
function choose(key: number, open: boolean, on = 0): void {
  openDetails = open;
  if (path) showPath(undefined);
  if (key === 0) {
    details = undefined;
    pane.hide();
  }
  Object.assign(stage.showing, { selected: key, selectedOn: on });
  stage.refresh();
  send({ kind: 'select', key });
  const task = cast.tasks.get(key);
  if (task) traceForm.choose(task);
  write();
}
let openDetails = false;

function showPath(next: Path | undefined): void {
  path = next;
  stage.showPath(next?.stops);
  if (next) pane.showPath(next);
  else if (details) pane.showDetails(details);
  else pane.hide();
}

function search(): void {
  const query = { text: find.value, trouble: trouble.getAttribute('aria-pressed') === 'true' };
  stage.showing.finder = finder(cast, query);
  stage.showing.only = only.getAttribute('aria-pressed') === 'true';
  stage.refresh();
  write();
}

/** Selects the next search match, in name order. */
function findNext(): void {
  const { finder: fits } = stage.showing;
  if (!fits) return;
  const things = [...cast.sortedNodes(), ...cast.sortedServices(), ...cast.sortedNetworks()].filter(
    ({ key }) => fits.thing(key) && !cast.isContainer(key),
  );
  const tasks = [...cast.tasks.values()].filter((task) => fits.task(task)).sort(cast.order);
  const matches = [...things, ...tasks].map(({ key }) => key);
  const next = matches[(matches.indexOf(lastFound) + 1) % matches.length];
  if (next === undefined) return;
  lastFound = next;
  choose(next, false);
  hands.goTo(next, false);
}

function press(button: HTMLButtonElement): void {
  button.setAttribute('aria-pressed', String(button.getAttribute('aria-pressed') !== 'true'));
  search();
}

function write(): void {
  writeTimer ??= window.setTimeout(writeNow, writing);
}

function writeNow(): void {
  clearTimeout(writeTimer);
  writeTimer = undefined;
  if (!begun) return; // The texts come with the first message.
  const { finder: fits, selected } = stage.showing;
  let [matches, troubled] = [0, 0];
  for (const task of cast.tasks.values()) {
    if (fits?.task(task)) matches++;
    if (isTrouble(task)) troubled++;
  }
  for (const list of [cast.nodes, cast.services, cast.networks])
    for (const key of list.keys()) if (fits?.thing(key) && !cast.isContainer(key)) matches++;
  found.textContent = fits ? say('found', matches) : '';
  const count = (size: number, one: string, many: string) => (size === 1 ? say(one) : say(many, size));
  const sick = cast.sortedServices().filter(({ sickness }) => sickness).length;
  trouble.hidden = troubled + sick === 0 && trouble.getAttribute('aria-pressed') !== 'true';
  trouble.textContent = sick > 0 ? count(sick, 'sickOne', 'sickMany') : count(troubled, 'troubleOne', 'troubleMany');
  const { containers } = cast;
  element('counts').textContent = [
    count(cast.nodes.size, 'nodeCount', 'nodeCounts'),
    count(cast.services.size - containers, 'serviceCount', 'serviceCounts'),
    countText(cast.tasks.size - containers),
    ...(containers > 0 ? [containersText(containers)] : []),
  ].join(' · ');
  if (view === 'table') tables.show(cast, fits, selected);
}

function show(next: View): void {
  view = next;
  vscode.setState({ view });
  for (const button of document.querySelectorAll<HTMLButtonElement>('[data-view]'))
    button.setAttribute('aria-pressed', String(button.dataset.view === view));
  const table = view === 'table';
  tableHost.hidden = !table;
  stage.scroller.hidden = table;
  for (const id of ['smaller', 'larger', 'fit', 'svg', 'png']) element<HTMLButtonElement>(id).disabled = table;
  if (view !== 'table' && stage.showing.view !== view) {
    stage.showing.view = view;
    stage.motion.clear();
    stage.scroller.scrollTop = 0;
  }
  stage.refresh();
  write();
}

async function save(format: 'svg' | 'png'): Promise<void> {
  if (view === 'table') show('nodes');
  send({ kind: 'save', format, data: await stage.save(format) });
}

window.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
  switch (data.kind) {
    case 'begin': {
      cast = new Cast();
      begun = true;
      loaded = false;
      details = undefined;
      path = undefined;
      Object.assign(stage.showing, { selected: 0, hovered: 0, finder: undefined, path: undefined });
      stage.motion.clear();
      speak(data.strings);
      tables.clear();
      pane.hide();
      story.write('');
      traceForm.available = data.traces;
      showReal(data.real);
      const empty = element('empty');
      empty.hidden = data.empty === undefined;
      empty.querySelector('span')!.textContent = data.empty?.text ?? '';
      const button = empty.querySelector('button')!;
      button.hidden = data.empty?.action === undefined;
      button.textContent = data.empty?.action?.title ?? '';
      document.body.classList.toggle('empty', data.empty !== undefined);
      search();
      break;
    }
    case 'things':
      cast.takeThings(data);
      send({ kind: 'taken' });
      if (stage.showing.finder) search();
      stage.refresh();
      write();
      break;
    case 'tasks': {
      const changes = cast.takeTasks(unpackTasks(data.tasks), data.gone);
      send({ kind: 'taken' });
      if (loaded) story.follow(changes);
      else if (!data.more) {
        loaded = true;
        story.begin();
        writeNow();
      }
      stage.refresh();
      write();
      break;
    }
    case 'moment':
      if (path) traceForm.askAgain();
      if (data.played) break;
      loaded = false;
      story.write('');
      break;
    case 'details':
      details = data.details;
      if (!details) {
        if (!path) pane.hide();
      } else if (!path) {
        pane.showDetails(details);
        if (openDetails) pane.focus();
        openDetails = false;
      }
      break;
    case 'menu':
      hands.openMenu(data.key, data.context);
      break;
    case 'path':
      showPath(data.path);
      traceForm.answered();
      break;
    case 'select':
      if (view === 'table') show('nodes');
      choose(data.key, false);
      hands.goTo(data.key, false);
      break;
    case 'told':
      // A path traced at another moment isn't valid for this moment.
      if (path) showPath(undefined);
      story.write(data.message);
      traceForm.answered();
      break;
    case 'do':
      if (data.what === 'find') find.focus();
      else void save(data.what);
      break;
  }
});

find.addEventListener('input', search);
find.addEventListener('keydown', (event) => {
  if (event.key === 'Enter') findNext();
});
only.addEventListener('click', () => press(only));
trouble.addEventListener('click', () => press(trouble));
for (const button of document.querySelectorAll<HTMLButtonElement>('[data-view]'))
  button.addEventListener('click', () => show(button.dataset.view as View));
element('smaller').addEventListener('click', () => stage.resize(-1));
element('larger').addEventListener('click', () => stage.resize(1));
element('fit').addEventListener('click', () => stage.resize(0));
element('svg').addEventListener('click', () => void save('svg'));
element('png').addEventListener('click', () => void save('png'));
element('empty')
  .querySelector('button')!
  .addEventListener('click', () => send({ kind: 'empty' }));
document.addEventListener('keydown', (event) => {
  if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'f') {
    event.preventDefault();
    find.focus();
    find.select();
  }
});
show(view);
send({ kind: 'ready' });
// Repeat `ready`, since messages sent before the webview loaded may be lost.
setTimeout(() => {
  if (!begun) send({ kind: 'ready' });
}, asking);
