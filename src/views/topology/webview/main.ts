/** The topology's webview. It passes the host's changes to the diagram, the tables and the details pane. */

import { serviceBoxID } from '../../../trials/connections/map/connection-map';
import { batched } from '../../batched';
import { applyStrings, element, say, showOutage, showReal } from '../../webview/dom';
import { networkID } from '../map/networks';
import type { ServiceItem } from '../model/items';
import { isTrouble, unpackTasks } from '../model/items';
import { createMatcher } from '../model/query';
import { TopologyGraph } from '../model/topology-graph';
import type { Details, FromPage, MapSource, Path, ToPage, View } from '../protocol';
import { ActivityLine } from './activity-line';
import { CanvasInput } from './canvas-input';
import { DetailsPane } from './details';
import { TopologyCanvas } from './topology-canvas';
import '../../webview/page.css';
import './style.css';
import './map.css';
import { containersText, countText } from './labels';
import { MapView } from './map-view';
import { Tables } from './tables';
import { TraceForm } from './trace-form';

interface SavedState {
  readonly view: View;
}

declare function acquireVsCodeApi(): {
  postMessage(message: FromPage): void;
  getState(): SavedState | undefined;
  setState(state: SavedState): void;
};

const vscode = acquireVsCodeApi();
const send = (message: FromPage): void => vscode.postMessage(message);
/** The milliseconds after which the webview repeats an unanswered `ready`. */
const readyRetryDelay = 1_000;
/** The minimum milliseconds between two updates of the tables. */
const tableInterval = 400;

let graph = new TopologyGraph();
let begun = false;
let loaded = false;
let view: View = vscode.getState()?.view ?? 'nodes';
/** True once the user has used the page, so that it no longer changes its view by itself. */
let isViewChosen = vscode.getState()?.view !== undefined;
let servicesByName = new Map<string, ServiceItem>();
let details: Details | undefined;
let path: Path | undefined;
const updateTablesSoon = batched(updateTables, tableInterval);
/** The key of the last search match, after which the search continues. */
let lastFound = 0;

const find = element<HTMLInputElement>('find');
const found = element('found');
const only = element<HTMLButtonElement>('only');
const trouble = element<HTMLButtonElement>('trouble');
const tableHost = element('tables');

const canvas = new TopologyCanvas(() => graph);
const tables = new Tables(
  (key) => choose(key, false),
  (id) => map.selectConnection(id),
);
const activity = new ActivityLine(() => graph, canvas);
const traceForm = new TraceForm({
  graph: () => graph,
  chosen: () => canvas.showing.selected,
  ask: (from, question) => send({ kind: 'trace', from, question }),
  close() {
    if (path) showPath(undefined);
  },
});
const input = new CanvasInput({ graph: () => graph, stage: canvas, send, choose });
const pane = new DetailsPane({
  run: (key, action) => send({ kind: 'run', key, action }),
  menu(key, target) {
    const { left, bottom } = target.getBoundingClientRect();
    input.requestMenu(key, target, left, bottom);
  },
  choose: reveal,
  close() {
    const had = details?.key;
    const hadOnMap = map.selected;
    if (path) showPath(undefined);
    else choose(0, false);

    if (view === 'connections') map.stage.goTo(map.itemFor(hadOnMap), true);
    else if (had) input.goTo(had, true);
  },
});
const map = new MapView({
  pane,
  send,
  choose({ service = '', network }, open) {
    const chosen = servicesByName.get(service) ?? graph.sortedNetworks().find(({ name }) => name === network);
    const key = chosen?.key ?? 0;
    chooseObject(key, open, 0);
    return key !== 0;
  },
  openService() {
    prefersPage = true;
    send({ kind: 'run', key: canvas.showing.selected, action: 'showService' });
  },
  menu: (target, x, y) => input.requestMenu(canvas.showing.selected, target, x, y),
  stateOf: (name) => servicesByName.get(name),
});

/** Selects an object and scrolls to it. An object that the map doesn't draw switches the view. */
function reveal(key: number): void {
  const isOnMap = !graph.isContainer(key) && map.itemFor(mapIDOf(key)) !== undefined;
  if (!isOnMap) isViewChosen = true;
  if (!isOnMap && view === 'connections') show('nodes');

  choose(key, false);
  input.goTo(key, false);
}

/** Selects an object, or nothing for 0. The host then sends its details. */
function choose(key: number, open: boolean, on = 0): void {
  chooseObject(key, open, on);
  map.mark(mapIDOf(key));
}

function mapIDOf(key: number): string | undefined {
  const service = graph.services.get(key);
  const network = graph.networks.get(key);
  return service ? serviceBoxID(service.name) : network && networkID(network.name);
}

function chooseObject(key: number, open: boolean, on: number): void {
  openDetails = open;
  prefersPage = false;
  if (path) showPath(undefined);
  if (key === 0) {
    details = undefined;
    pane.hide();
  }
  Object.assign(canvas.showing, { selected: key, selectedOn: on });
  canvas.refresh();
  send({ kind: 'select', key });
  const task = graph.tasks.get(key);
  if (task) traceForm.choose(task);
  updateTablesSoon();
}
let openDetails = false;
/** True after a click on a box. The service's page then replaces the details pane, where there is such a page. */
let prefersPage = false;
/** The object that was selected before the swarm was opened again, as after an *Undo*. */
let formerSelection = 0;

function restoreSelection(): void {
  const key = formerSelection;
  formerSelection = 0;
  if (key === 0 || canvas.showing.selected !== 0 || prefersPage) return;

  choose(key, false);
}

function indexServices(): void {
  const services = [...graph.services.values()].filter(({ key }) => !graph.isContainer(key));
  const stateOf = (service?: ServiceItem) =>
    `${service?.running}/${service?.desired} ${service?.sickness} ${service?.isCompleted}`;
  const hasNews = services.some((service) => stateOf(service) !== stateOf(servicesByName.get(service.name)));

  const isFirst = servicesByName.size === 0;
  servicesByName = new Map(services.map((service) => [service.name, service]));
  if (!hasNews) return;

  // The first states make the boxes larger.
  if (isFirst) {
    map.draw();
    map.revealStart();
  } else map.drawSoon();
}

function showDetails(next: Details | undefined): void {
  // The user may have selected an arrow while these details were on their way.
  if (canvas.showing.selected === 0) return;

  const isOther = next?.key !== details?.key;
  details = next;
  if (path) return;
  if (!next || (prefersPage && next.actions.some(({ id }) => id === 'showService'))) {
    pane.hide();
    return;
  }

  pane.showDetails(next);
  if (isOther) map.stage.goTo(map.selected, false);
  if (openDetails) pane.focus();
  openDetails = false;
}

function showPath(next: Path | undefined): void {
  path = next;
  if (next && view === 'connections') show('nodes');
  canvas.showPath(next?.stops);
  if (next) pane.showPath(next);
  else if (details) pane.showDetails(details);
  else pane.hide();
}

function search(): void {
  const query = { text: find.value, trouble: trouble.getAttribute('aria-pressed') === 'true' };
  canvas.showing.finder = createMatcher(graph, query);
  canvas.showing.only = only.getAttribute('aria-pressed') === 'true';

  const services = [...servicesByName.values()].filter(({ key }) => canvas.showing.finder?.object(key));
  map.search({ ...query, only: canvas.showing.only, services: new Set(services.map(({ name }) => name)) });
  canvas.refresh();
  updateTablesSoon();
}

/** Selects the next search match, in name order. */
function findNext(): void {
  const { finder: fits } = canvas.showing;
  if (!fits || (view === 'connections' && map.findNext())) return;
  const things = [...graph.sortedNodes(), ...graph.sortedServices(), ...graph.sortedNetworks()].filter(
    ({ key }) => fits.object(key) && !graph.isContainer(key),
  );
  const tasks = [...graph.tasks.values()].filter((task) => fits.task(task)).sort(graph.order);
  const matches = [...things, ...tasks].map(({ key }) => key);
  const next = matches[(matches.indexOf(lastFound) + 1) % matches.length];
  if (next === undefined) return;
  lastFound = next;
  reveal(next);
}

function press(button: HTMLButtonElement): void {
  button.setAttribute('aria-pressed', String(button.getAttribute('aria-pressed') !== 'true'));
  search();
}

function updateTables(): void {
  updateTablesSoon.cancel();
  if (!begun) return; // The translated texts arrive with the first message, so wait for it.
  const { finder: fits, selected } = canvas.showing;
  let [matches, troubled] = [0, 0];
  for (const task of graph.tasks.values()) {
    if (fits?.task(task)) matches++;
    if (isTrouble(task)) troubled++;
  }
  for (const list of [graph.nodes, graph.services, graph.networks])
    for (const key of list.keys()) if (fits?.object(key) && !graph.isContainer(key)) matches++;
  if (view === 'connections') matches = map.matchCount || matches;
  if (view === 'table') matches += map.rows.length;
  find.placeholder = say(view === 'connections' || isMapOnly() ? 'mapHint' : 'findHint');
  found.textContent = fits ? say('found', matches) : '';
  const count = (size: number, singular: string, many: string) => (size === 1 ? say(singular) : say(many, size));
  const sick = graph.sortedServices().filter(({ sickness }) => sickness).length;
  trouble.hidden = troubled + sick === 0 && trouble.getAttribute('aria-pressed') !== 'true';
  trouble.textContent = sick > 0 ? count(sick, 'sickOne', 'sickMany') : count(troubled, 'troubleOne', 'troubleMany');
  const { containers, shortenedStack } = graph;
  const isShortened = shortenedStack !== undefined && (view === 'nodes' || view === 'networks');
  element('counts').textContent = [
    ...(isShortened ? [say('shortened', shortenedStack)] : []),
    count(graph.nodes.size, 'nodeCount', 'nodeCounts'),
    count(graph.services.size - containers, 'serviceCount', 'serviceCounts'),
    countText(graph.tasks.size - containers),
    ...(containers > 0 ? [containersText(containers)] : []),
  ].join(' · ');
  element('counts').title = say('taskHover');
  if (view !== 'table') return;

  tables.show(graph, fits, selected);
  tables.showConnections(map.rows);
}

const isMapOnly = (): boolean => document.body.classList.contains('map-only');

function showSource(source: MapSource | undefined): void {
  element('sources').hidden = source === undefined;
  for (const button of document.querySelectorAll<HTMLButtonElement>('[data-source]')) {
    const isShown = button.dataset.source === source;
    button.setAttribute('aria-pressed', String(isShown));
    button.onclick = isShown ? null : () => send({ kind: 'switchSource' });
  }
}

function keepView(): void {
  isViewChosen = true;
  vscode.setState({ view });
}

function show(next: View): void {
  view = next;
  if (isViewChosen) vscode.setState({ view });
  for (const button of document.querySelectorAll<HTMLButtonElement>('[data-view]'))
    button.setAttribute('aria-pressed', String(button.dataset.view === view));
  const table = view === 'table';
  tableHost.hidden = !table;
  canvas.scroller.hidden = table || view === 'connections';
  map.stage.scroller.hidden = view !== 'connections';
  document.body.classList.toggle('on-map', view === 'connections');
  element('map-legend').hidden = table;
  element('map-bar').hidden = !canvas.scroller.hidden;
  tableHost.parentElement?.classList.remove('flat');
  map.draw();
  map.revealStart();

  for (const id of ['smaller', 'larger', 'fit', 'save']) element<HTMLButtonElement>(id).disabled = table;
  if (view !== 'table' && view !== 'connections' && canvas.showing.view !== view) {
    canvas.showing.view = view;
    canvas.motion.clear();
    canvas.scroller.scrollTop = 0;
  }
  canvas.refresh();
  updateTablesSoon();
}

async function save(format: 'svg' | 'png'): Promise<void> {
  if (view === 'table') show(isMapOnly() ? 'connections' : 'nodes');
  send({ kind: 'save', format, data: view === 'connections' ? map.save(format) : await canvas.save(format) });
}

const resize = (by: -1 | 0 | 1): void => (view === 'connections' ? map.stage : canvas).resize(by);

window.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
  switch (data.kind) {
    case 'begin': {
      graph = new TopologyGraph();
      begun = true;
      loaded = false;
      details = undefined;
      path = undefined;
      formerSelection = canvas.showing.selected || formerSelection;
      Object.assign(canvas.showing, { selected: 0, hovered: 0, finder: undefined, path: undefined });
      canvas.motion.clear();
      applyStrings(data.strings);
      tables.clear();
      pane.hide();
      activity.write('');
      traceForm.available = data.traces;
      showReal(data.real);
      const empty = element('empty');
      empty.hidden = data.empty === undefined;
      empty.querySelector('span')!.textContent = data.empty?.text ?? '';
      const button = empty.querySelector('button')!;
      button.hidden = data.empty?.action === undefined;
      button.textContent = data.empty?.action?.title ?? '';
      document.body.classList.toggle('empty', data.empty !== undefined);
      document.body.classList.toggle('map-only', data.source === 'files');
      showSource(data.source);
      servicesByName.clear();
      map.begin();
      if (isMapOnly() && view !== 'table') show('connections');
      search();
      break;
    }
    case 'connections':
      map.receive(data.start, data.connections);
      break;
    case 'map':
      map.show(data.state, data.services, data.problems);
      updateTablesSoon();
      break;
    case 'repair':
      map.showRepair(data.id, data.repair);
      break;
    case 'view':
      if (data.isDefault && isViewChosen) break;
      isViewChosen ||= !data.isDefault;
      show(data.view);
      break;
    case 'things':
      graph.updateObjects(data);
      indexServices();
      send({ kind: 'taken' });
      if (canvas.showing.finder) search();
      canvas.refresh();
      updateTablesSoon();
      break;
    case 'tasks': {
      const changes = graph.updateTasks(unpackTasks(data.tasks), data.gone);
      send({ kind: 'taken' });
      if (loaded) activity.follow(changes);
      else if (!data.more) {
        loaded = true;
        activity.begin();
        restoreSelection();
        updateTables();
      }
      canvas.refresh();
      updateTablesSoon();
      break;
    }
    case 'moment':
      if (path) traceForm.askAgain();
      if (data.played) break;
      loaded = false;
      activity.write('');
      break;
    case 'outage':
      showOutage(data.text, data.action && { title: data.action.title, run: () => send({ kind: 'diagnose' }) });
      break;
    case 'details':
      showDetails(data.details);
      break;
    case 'menu':
      input.openMenu(data.key, data.context);
      break;
    case 'path':
      showPath(data.path);
      traceForm.answered();
      break;
    case 'select':
      if (view === 'table') show('nodes');
      reveal(data.key);
      break;
    case 'told':
      // A path traced at another moment isn't valid for this moment.
      if (path) showPath(undefined);
      activity.write(data.message);
      traceForm.answered();
      break;
    case 'do':
      if (data.what === 'find') find.focus();
      else void save(data.what);
      break;
  }
});

for (const type of ['click', 'keydown']) document.addEventListener(type, keepView, { capture: true, once: true });
find.addEventListener('input', search);
find.addEventListener('keydown', (event) => {
  if (event.key === 'Enter') findNext();
});
only.addEventListener('click', () => press(only));
trouble.addEventListener('click', () => press(trouble));
for (const button of document.querySelectorAll<HTMLButtonElement>('[data-view]'))
  button.addEventListener('click', () => show(button.dataset.view as View));
element('smaller').addEventListener('click', () => resize(-1));
element('larger').addEventListener('click', () => resize(1));
element('fit').addEventListener('click', () => resize(0));
element('save').addEventListener('click', () => {
  const { right, bottom } = element('save').getBoundingClientRect();
  Object.assign(element('formats').style, { top: `${bottom + 2}px`, left: `max(0px, ${right}px - 10em)` });
});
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
}, readyRetryDelay);
