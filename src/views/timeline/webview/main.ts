/** The timeline's webview: the clock, the time axis with a draggable playhead, and the nearby events. */
import { applyStrings, element, say } from '../../webview/dom';
import type { Column } from '../model/axis';
import type { EventRow, FromPage, ToPage } from '../protocol';
import '../../webview/page.css';
import './style.css';

declare function acquireVsCodeApi(): { postMessage(message: FromPage): void };

type State = Extract<ToPage, { kind: 'state' }>;

const api = acquireVsCodeApi();
const send = (message: FromPage): void => api.postMessage(message);

const axis = element('axis');
const head = element<SVGSVGElement>('head');
const hint = element('hint');
const rows = element('events');
const speed = element<HTMLSelectElement>('speed');
/** The value of the branch list's entry that removes old histories. */
const tidy = '#tidy';
const branches = element<HTMLSelectElement>('branches');
const detail = element<HTMLInputElement>('detail');

let state: State | undefined;
let stateAt = 0;
let edges: readonly number[] = [];
let drawn = '';
let listed = '';
/** True if the event list was last drawn for an earlier moment. */
let lookedBack = false;
/** The time that the user drags the playhead to, in milliseconds since the epoch. */
let dragged: number | undefined;
let ticking: ReturnType<typeof setInterval> | undefined;

const clock = (time: number): string => new Date(time).toISOString().slice(11, 19);

/** Returns the cluster's time, extrapolated since the last message. */
function present(): number {
  if (!state) return 0;
  if (state.past !== undefined) return state.past;
  return state.running && state.speed > 0 ? state.now + (performance.now() - stateAt) * state.speed : state.now;
}

/** Returns the columns' edges as fractions of the axis. Idle columns are narrow. */
function edgesOf(columns: readonly Column[]): readonly number[] {
  const edges = [0];
  for (const { idle } of columns) edges.push(edges.at(-1)! + (idle ? 0.4 : 1));
  const whole = edges.at(-1) || 1;
  return edges.map((edge) => edge / whole);
}

/** Returns a time's position as a fraction of the axis. */
function placeOf(time: number): number {
  const index = state?.columns.findIndex(({ until }) => time < until) ?? -1;
  const column = state?.columns[index];
  if (!column) return 1;
  const within = Math.max(0, (time - column.from) / (column.until - column.from));
  return edges[index]! + within * (edges[index + 1]! - edges[index]!);
}

function columnAt(place: number): { readonly column: Column; readonly time: number } | undefined {
  const inside = Math.min(Math.max(place, 0), 0.999_999);
  const index = edges.findIndex((edge) => inside < edge) - 1;
  const column = state?.columns[index];
  if (!column) return undefined;
  const within = (inside - edges[index]!) / (edges[index + 1]! - edges[index]!);
  return { column, time: column.from + within * (column.until - column.from) };
}

function drawBars({ columns }: State): void {
  const key = JSON.stringify(columns);
  if (key === drawn) return;
  drawn = key;
  edges = edgesOf(columns);
  const svg = element<SVGSVGElement>('bars');
  svg.setAttribute('viewBox', '0 0 1000 100');
  svg.replaceChildren();
  const bar = (index: number, top: number, height: number, kind: string): void => {
    const rect = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
    const [left, right] = [edges[index]! * 1_000, edges[index + 1]! * 1_000];
    const gap = Math.min(1.5, (right - left) / 5);
    const size = { x: left + gap / 2, y: 100 - top - height, width: right - left - gap, height };
    for (const [name, value] of Object.entries(size)) rect.setAttribute(name, String(value));
    rect.setAttribute('class', kind);
    svg.append(rect);
  };
  for (const [index, column] of columns.entries()) {
    if (column.idle) {
      bar(index, 0, 6, 'idle');
      continue;
    }
    const all = column.requests + column.failures + column.others;
    if (all === 0) continue;
    const height = Math.min(96, 24 + 12 * Math.log2(all));
    let top = 0;
    for (const kind of ['others', 'failures', 'requests'] as const) {
      const part = (height * column[kind]) / all;
      if (part > 0) bar(index, top, part, kind);
      top += part;
    }
  }
  const scale = element('scale');
  scale.replaceChildren();
  let last = '';
  for (const share of [0, 0.25, 0.5, 0.75]) {
    const at = columnAt(share);
    const label = at ? clock(at.time) : '';
    if (label === last) continue;
    last = label;
    const mark = document.createElement('span');
    mark.textContent = label;
    mark.style.left = `${share * 100}%`;
    scale.append(mark);
  }
}

function drawHead(): void {
  if (!state) return;
  const time = dragged ?? present();
  const place = dragged === undefined && state.past === undefined ? 1 : placeOf(time);
  head.style.left = `${place * 100}%`;
  axis.setAttribute('aria-valuenow', String(Math.round(place * 1_000)));
  const where = state.past === undefined && dragged === undefined ? say('present') : say('past');
  axis.setAttribute('aria-valuetext', `${clock(time)} ${where}`);
  element('time').textContent = clock(time);
}

function list({ events, moment, past }: State): void {
  const key = JSON.stringify([events, moment]);
  if (key === listed) return;
  listed = key;
  const focused = (document.activeElement as HTMLElement | null)?.dataset.event;
  const scroll = rows.closest('.scroll')!;
  const top = scroll.scrollTop;
  const here = past === undefined ? undefined : events.findLast((event) => event.at <= past);
  rows.replaceChildren(...[...events].reverse().map((event) => row(event, event === here, past)));
  element('nothing').hidden = events.length > 0;
  const kept = focused && rows.querySelector<HTMLElement>(`[data-event="${CSS.escape(focused)}"]`);
  if (kept) kept.focus();
  if (here) rows.querySelector('[aria-current]')?.scrollIntoView({ block: 'center' });
  else scroll.scrollTop = lookedBack ? 0 : top;
  lookedBack = here !== undefined;
}

function row(event: EventRow, isHere: boolean, past: number | undefined): HTMLElement {
  const line = document.createElement('tr');
  line.className = `${event.tone}${past !== undefined && event.at > past ? ' later' : ''}`;
  if (isHere) line.setAttribute('aria-current', 'time');
  const cell = (content: string | HTMLElement, name = ''): void => {
    const made = document.createElement('td');
    made.className = name;
    made.append(content);
    line.append(made);
  };
  const link = (label: string, title: string, key: string, act: () => void): HTMLElement => {
    const button = document.createElement('button');
    button.type = 'button';
    button.className = 'link';
    button.textContent = label;
    button.title = title;
    button.dataset.event = key;
    button.addEventListener('click', act);
    return button;
  };
  cell(
    link(event.time, say('goTo'), `t${event.id}`, () => send({ kind: 'moment', moment: event.moment })),
    'time',
  );
  cell(event.who, 'who');
  cell(
    event.object
      ? link(event.text, say('show', event.text), `o${event.id}`, () => send({ kind: 'show', id: event.id }))
      : event.text,
    'what',
  );
  cell(event.why, 'why');
  return line;
}

function show(next: State): void {
  const first = !state;
  state = next;
  stateAt = performance.now();
  if (first) applyStrings(next.strings);
  const inPast = next.past !== undefined;
  document.body.classList.toggle('past', inPast);
  element('play').hidden = next.running;
  element('pause').hidden = !next.running;
  element('travel').hidden = !inPast;
  // Only the window that owns the swarm may move the clock or fork the history. Other windows may still play the past
  // back.
  for (const id of ['play', 'pause', 'next', 'speed']) element<HTMLButtonElement>(id).disabled = next.guest && !inPast;
  for (const id of ['fork', 'branches']) element<HTMLButtonElement>(id).disabled = next.guest;
  element('nothing').textContent = say(next.guest ? 'nothingHere' : 'nothing');
  element('where').textContent = say(whereKey(next));
  element('where').title = next.limit ?? '';
  element('status').textContent = next.read < 0.99 ? say('reading', Math.floor(next.read * 100)) : '';
  element('only').textContent = next.only ?? '';
  element('all').hidden = next.only === undefined;
  speed.value = String(next.speed);
  if (speed.selectedIndex < 0) {
    speed.add(new Option(`${next.speed}×`, String(next.speed)));
    speed.value = String(next.speed);
  }
  detail.checked = next.detail;
  branches.hidden = next.branches.length === 0;
  branches.replaceChildren(
    new Option(say('histories'), ''),
    ...next.branches.map(({ id, label }) => new Option(label, id)),
    document.createElement('hr'),
    new Option(say('tidy'), tidy),
  );
  drawBars(next);
  if (!next.going && dragged !== undefined && pointer === undefined) dragged = undefined;
  drawHead();
  list(next);
  clearInterval(ticking);
  if (next.running && !inPast) ticking = setInterval(drawHead, 250);
}

function whereKey({ past, going, following, limit }: State): string {
  if (going) return 'going';
  if (past === undefined) return 'present';
  if (following) return 'following';
  return limit === undefined ? 'past' : 'limited';
}

let pointer: number | undefined;
let sent = 0;

function drag(event: PointerEvent, final: boolean): void {
  const box = axis.getBoundingClientRect();
  const place = (event.clientX - box.left) / box.width;
  const at = columnAt(place);
  if (!at) return;
  if (place >= 0.995) {
    dragged = undefined;
    if (final) send({ kind: 'now' });
  } else {
    dragged = at.time;
    if (final || performance.now() - sent > 80) {
      sent = performance.now();
      send({ kind: 'go', time: at.time });
    }
  }
  drawHead();
}

axis.addEventListener('pointerdown', (event) => {
  if (event.button !== 0) return;
  pointer = event.pointerId;
  axis.setPointerCapture(pointer);
  drag(event, false);
});
axis.addEventListener('pointermove', (event) => {
  if (pointer !== undefined) drag(event, false);
  const box = axis.getBoundingClientRect();
  const at = columnAt((event.clientX - box.left) / box.width);
  hint.hidden = !at;
  if (!at) return;
  const { requests, failures, others, idle } = at.column;
  const counts = [
    requests > 0 && say('requests', requests),
    failures > 0 && say('failures', failures),
    others > 0 && say('others', others),
    idle && say('idle'),
  ];
  hint.textContent = [clock(at.time), ...counts.filter(Boolean)].join(' · ');
  hint.style.left = `${Math.min(event.clientX - box.left, box.width - hint.offsetWidth)}px`;
});
axis.addEventListener('pointerleave', () => {
  hint.hidden = true;
});
axis.addEventListener('pointerup', (event) => {
  if (pointer === undefined) return;
  pointer = undefined;
  drag(event, true);
});
axis.addEventListener('keydown', (event) => {
  const step = {
    ArrowLeft: 'previous',
    ArrowDown: 'previous',
    ArrowRight: 'next',
    ArrowUp: 'next',
    End: 'now',
  } as const;
  const kind = step[event.key as keyof typeof step];
  const [first] = state?.columns ?? [];
  if (kind === 'next' && state?.past === undefined) return;
  if (kind) send({ kind });
  else if (event.key === 'Home' && first) send({ kind: 'go', time: first.from });
  else return;
  event.preventDefault();
});
for (const kind of ['previous', 'next', 'play', 'pause', 'now', 'fork', 'all', 'share'] as const) {
  element(kind).addEventListener('click', () => send({ kind }));
}
speed.addEventListener('change', () => send({ kind: 'speed', speed: Number(speed.value) }));
detail.addEventListener('change', () => send({ kind: 'detail', on: detail.checked }));
branches.addEventListener('change', () => {
  if (branches.value === tidy) send({ kind: 'tidy' });
  else if (branches.value) send({ kind: 'return', branch: branches.value });
  branches.value = '';
});

window.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
  if (data.kind === 'state') show(data);
  else if (data.kind === 'failed') element('status').textContent = data.message;
});
send({ kind: 'ready' });
