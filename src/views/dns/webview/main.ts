/** The DNS panel's webview: the form, the answer with its diagram and steps, the watched name and the history. */

import { applyStrings, element, make, say, showOutage } from '../../webview/dom';
import { shortName } from '../model/names';
import { formatQueryInput, isAddress, parseQueryInput } from '../model/query-input';
import type { Answer, Asker, FromPage, Question, ToPage } from '../protocol';
import { revealSteps, showDetails } from './details';
import { answerTableView, showResolvers, showWatch } from './extras';
import type { FixRunner } from './finding';
import { answerView, button, causeView, findingView, markPrimaryFix, ownersIn, withOwners } from './finding';
import '../../webview/page.css';
import './style.css';
import './finding.css';

declare function acquireVsCodeApi(): { postMessage(message: FromPage | { kind: 'diagnose' }): void };

const vscode = acquireVsCodeApi();
const send = (message: FromPage): void => vscode.postMessage(message);

const form = element<HTMLFormElement>('form');
const from = element<HTMLSelectElement>('from');
const name = element<HTMLInputElement>('name');
const type = element<HTMLSelectElement>('type');
const times = element<HTMLInputElement>('times');
const askMany = element<HTMLButtonElement>('ask-many');
const cache = element<HTMLSelectElement>('cache');
const watchToggle = element<HTMLButtonElement>('watch-toggle');
const cancel = element<HTMLButtonElement>('cancel');
const status = element<HTMLElement>('status');
const failure = element<HTMLElement>('failure');
const history = element<HTMLElement>('history');

type State = Extract<ToPage, { kind: 'state' }>;
let state: State | undefined;
/** The displayed result: a history index, the table, or the watched name. */
let shown: number | 'everywhere' | 'watch' = 0;
/** The container that the user chose, until the host confirms it. */
let picked = '';
/**
 * True if the name field should be focused as soon as the panel gains the focus. The user may have clicked elsewhere
 * while it loaded.
 */
let awaitsFocus = false;
/** The last rendered data of each list. Lists are rebuilt only on a change, to keep focus and selection. */
let rendered = { askers: '', history: '', watch: '', resolvers: '', names: '', result: '', strings: '' };

/** Sends the form's query, or prompts for a missing name. */
function sendQuestion(kind: Extract<FromPage, { question: Question }>['kind'], count = 1): void {
  if (!name.value.trim() && kind !== 'openResolver') {
    name.focus();
    status.textContent = say('nameMissing');
    return;
  }
  status.textContent = ''; // Clear the status, which was about the previous query.
  failure.hidden = true;
  const kept = cache.value as Question['cache'];
  send({ kind, question: { from: from.value, name: name.value, type: type.value, times: count, cache: kept } });
}

function fillWith({ from: asker, name: host, port, path, type: wanted }: Question): void {
  // Don't select PTR for an IP address: it gets a reverse lookup anyway, and PTR would stay selected for the next name.
  fill(asker, formatQueryInput({ host, port, path }), isAddress(host) ? undefined : wanted);
}

/** Repeats an earlier query. If its container is gone, uses the selected container. */
function repeat(question: Question, kind: 'ask' | 'askForReal' | 'everywhere' | 'watch' = 'ask'): void {
  fillWith(question);
  cache.value = question.cache;
  sendQuestion(kind, question.times);
}

function showAskers(askers: readonly Asker[], selected: string): void {
  // The user's latest choice wins over a state message that was already in flight.
  if (picked === selected || !askers.some(({ id }) => id === picked)) picked = '';
  const chosen = picked || selected;
  const groups = new Map<string, HTMLOptGroupElement>();
  for (const asker of askers) {
    let group = groups.get(asker.node);
    if (!group) {
      group = make('optgroup');
      group.label = asker.node;
      groups.set(asker.node, group);
    }
    const option = make('option', '', `${shortName(asker.name)} · ${asker.node}`);
    option.value = asker.id;
    option.title = [asker.name, ...asker.networks].join(', ');
    group.append(option);
  }
  from.replaceChildren(...groups.values());
  if (askers.length === 0) {
    const nobody = make('option', '', say('noContainers'));
    nobody.value = '';
    from.append(nobody);
    status.textContent = ''; // Clear the status, which may name a container that is gone.
  }
  from.disabled = askers.length === 0;
  if (chosen) from.value = chosen;
}

function bringToFront(next: typeof shown): void {
  shown = next;
  failure.hidden = true;
  element('result').scrollTop = 0;
  showResult();
  element('spoken').textContent = document.getElementById('summary')?.textContent ?? '';
}

/** Returns a few example names to look up: the declared ones, some services, and a `tasks.` name. */
function examplesOf({ declared, names }: State): string[] {
  const plain = names.filter((candidate) => !candidate.includes('.'));
  const first = [...new Set([...declared, ...plain])].slice(0, 6);
  return [...first, ...names.filter((known) => known === `tasks.${plain[0]}`)];
}

/** Looks up a declared name from the selected container, and any other name from a container that can resolve it. */
function askExample(example: string): void {
  if (state?.declared.includes(example)) {
    name.value = example;
    sendQuestion('ask');
  } else send({ kind: 'askNear', name: example });
}

function showResult(): void {
  if (!state) return;
  const { real, readOnly, askers, start } = state;
  if (!(typeof shown === 'number' ? state.history[shown] : state[shown])) shown = 0;
  const answer = typeof shown === 'number' ? state.history[shown] : undefined;
  const everywhere = shown === 'everywhere' ? state.everywhere : undefined;
  const watch = shown === 'watch' ? state.watch : undefined;
  for (const [index, entry] of [...history.querySelectorAll('.entry')].entries())
    entry.setAttribute('aria-current', String(index === shown));
  const question = (answer ?? everywhere ?? watch)?.question;
  element('result').classList.toggle('other-name', question !== undefined && !isInForm(question));
  const examples = question || askers.length === 0 ? undefined : examplesOf(state);
  const live = watch && (watch.finding ?? watch.lines[0]?.text);
  showAge();
  if (
    !isNew('result', [
      answer,
      everywhere && { ...everywhere, at: '', answeredAt: 0 },
      live,
      examples,
      start,
      real,
      readOnly,
    ])
  )
    return;

  const again = watch ? 'watch' : everywhere ? 'everywhere' : 'ask';
  const fixer: FixRunner = {
    readOnly,
    run: (fix) =>
      fix.kind === 'ask' ? repeat({ ...question!, ...fix.change }, again) : send({ kind: 'fix', label: fix.label }),
  };
  const expected = real && say('expected', real);
  const views: HTMLElement[] = [];
  if (typeof live === 'string') views.push(make('p', 'quiet', live));
  else if (live) views.push(findingView(live, expected, fixer));
  if (answer) views.push(...answerView(answer, expected, fixer));
  if (answer?.asker && real) views.push(realView(answer, fixer));
  views[0]?.querySelector('.sentence')?.setAttribute('id', 'summary');
  element('findings').replaceChildren(...views);
  element('everywhere').replaceChildren(...(everywhere ? [answerTableView(everywhere, real, fixer)] : []));
  markPrimaryFix(element('result'));
  showDetails(answer);
  element('history-column').hidden = watch !== undefined;
  element('start').hidden = question !== undefined;
  element('start').replaceChildren(
    make('p', 'quiet', examples ? say('nothingYet') : start.text),
    ...(examples || readOnly || !start.button ? [] : [button(start.button, () => send({ kind: 'start' }), 'primary')]),
    ...(examples ?? []).map((example) => button(example, () => askExample(example))),
  );
}

/**
 * Returns false if the form now holds another name than the question's. The answer is then hidden, so that it isn't
 * mistaken for the new name's.
 */
function isInForm({ name: host, port, path }: Question): boolean {
  const typed = formatQueryInput(parseQueryInput(name.value));
  return name.value.trim() === '' || typed === formatQueryInput({ host, port, path });
}

/** Shows the age of a DNS answer that isn't updated automatically. */
function showAge(): void {
  const front =
    typeof shown === 'number' ? state?.history[shown] : shown === 'everywhere' ? state?.everywhere : undefined;
  const isOld = front !== undefined && Boolean(state?.real || state?.halted);
  element('age').hidden = !isOld;
  element('result').classList.toggle('halted', isOld && !state?.real);
  if (isOld) element('age-text').textContent = `${state?.halted ?? ''} ${ageText(front.answeredAt)}`.trim();
}

function ageText(answeredAt: number | undefined): string {
  if (answeredAt === undefined) return say('earlier');
  const seconds = Math.max(0, Math.floor((Date.now() - answeredAt) / 1_000));
  if (seconds < 60) return say('seconds', seconds);
  if (seconds < 3_600) return say('minutes', Math.floor(seconds / 60));
  return say('answeredOn', new Date(answeredAt).toLocaleString());
}

/**
 * Repeats a DNS query. If it was started from a service's row, the container is chosen again, so that an unrelated task
 * never sends it.
 */
function askAgain({ question, service }: Answer): void {
  if (service === undefined) repeat(question);
  else send({ kind: 'askNear', name: question.name });
}

/** Renders the real swarm's own answer, or the button that requests it. */
function realView({ question, real }: Answer, fixer: FixRunner): HTMLElement {
  const view = real ? findingView(real.finding, say('measured'), fixer) : make('section', 'offer');
  view.id = 'real-answer';
  if (real) {
    view.querySelector('.sentence')?.after(causeView(real.verdict, fixer));
    view.append(withOwners(make('pre'), real.text, ownersIn(real.finding)));
    return view;
  }
  const ask = button(say('askForReal'), () => repeat(question, 'askForReal'));
  ask.disabled = fixer.readOnly;
  view.append(
    make('h2', '', say('measured')),
    ask,
    make('p', 'quiet', say(fixer.readOnly ? 'readOnly' : 'askForRealHint')),
  );
  return view;
}

function showHistory(answers: State['history']): void {
  const buttons = () => [...history.querySelectorAll('button')];
  const focused = buttons().indexOf(document.activeElement as HTMLButtonElement);
  history.replaceChildren();
  for (const [index, answer] of answers.entries()) {
    const row = make('li');
    const entry = make('button', 'entry');
    entry.append(
      make('span', `outcome ${answer.finding.isGood ? 'good' : 'bad'}`),
      make(
        'span',
        'what',
        `${formatQueryInput({ ...answer.question, host: answer.question.name })} ${answer.question.type.replace(/^A$/, '')}`,
      ),
      make('span', 'said', answer.result),
    );
    const asker = answer.asker && say('askedFrom', shortName(answer.asker));
    entry.title = [answer.question.name, asker, answer.outcome].filter(Boolean).join(' · ');
    entry.addEventListener('click', () => {
      send({ kind: 'front', index });
      bringToFront(index);
      fillWith(answer.question);
    });
    const again = make('button', 'again', '↻');
    again.title = say('again');
    again.setAttribute('aria-label', `${say('again')}: ${answer.question.name}`);
    again.addEventListener('click', () => askAgain(answer));
    row.append(entry, again);
    history.append(row);
  }
  buttons()[focused]?.focus();
}

function isNew(list: keyof typeof rendered, of: unknown): boolean {
  const now = JSON.stringify(of);
  if (rendered[list] === now) return false;
  rendered = { ...rendered, [list]: now };
  return true;
}

function fill(asker: string | undefined, wantedName: string | undefined, wantedType: string | undefined): void {
  if (asker && [...from.options].some((option) => option.value === asker)) {
    from.value = asker;
    choose();
  }
  if (wantedName !== undefined) name.value = wantedName;
  if (wantedType && [...type.options].some((option) => option.value === wantedType)) type.value = wantedType;
  showResult();
}

function choose(): void {
  picked = from.value;
  send({ kind: 'select', from: picked });
}

function setBusy(busy: boolean): void {
  element('busy').hidden = !busy;
  for (const askButton of form.querySelectorAll<HTMLButtonElement>('button.ask')) askButton.disabled = busy;
}

function showNames({ declared, names }: State): void {
  const offered = [...new Set([...declared, ...names])];
  if (isNew('names', offered))
    element('names').replaceChildren(...offered.map((value) => Object.assign(make('option'), { value })));
}

function showState(next: State): void {
  // Clear the name field when the swarm changes, because the old name would hide the new swarm's last answer.
  if (state && state.real !== next.real) name.value = '';
  state = next;
  if (isNew('strings', next.strings)) applyStrings(next.strings);
  element('open-resolver').hidden = !next.opensResolvers;
  for (const id of ['many', 'cache-label']) element(id).hidden = next.real !== '';
  if (isNew('watch', [next.watch?.question, next.watch?.lines])) showWatch(next.watch);
  watchToggle.title = say(next.watch ? 'unwatch' : 'watching');
  watchToggle.setAttribute('aria-pressed', String(next.watch !== undefined));
  if (isNew('resolvers', next.resolvers)) showResolvers(next.resolvers, send);
  if (isNew('askers', [next.askers, next.selected])) showAskers(next.askers, next.selected);
  showNames(next);
  if (isNew('history', next.history)) showHistory(next.history);
  showResult();
  setBusy(next.busy);
}

window.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
  switch (data.kind) {
    case 'state':
      showState(data);
      break;
    case 'declared':
      if (!state) break;
      state = { ...state, declared: data.names };
      showNames(state);
      showResult();
      break;
    case 'show':
      bringToFront(data.what === 'answer' ? 0 : data.what);
      break;
    case 'busy':
      setBusy(true);
      element('progress').textContent = data.of > 1 ? `${data.done}/${data.of}` : say('asking');
      break;
    case 'told':
      status.textContent = data.message;
      break;
    case 'failed':
      setBusy(false);
      failure.textContent = data.message;
      failure.hidden = false;
      element('result').scrollTop = 0;
      break;
    case 'outage':
      showOutage(data.text, { title: data.title, run: () => vscode.postMessage({ kind: 'diagnose' }) });
      break;
    case 'fill':
      fill(data.from, data.name, data.type);
      if (data.from) status.textContent = ''; // The status may name another container as the sender.
      awaitsFocus = !document.hasFocus();
      if (!awaitsFocus) name.focus();
      break;
  }
});

window.addEventListener('focus', () => {
  if (awaitsFocus) name.focus();
  awaitsFocus = false;
});
form.addEventListener('submit', (event) => {
  event.preventDefault();
  sendQuestion('ask');
});
askMany.addEventListener('click', () =>
  sendQuestion('ask', Math.max(1, Math.min(1_000, Math.floor(Number(times.value)) || 100))),
);
/** The More menu closes after an action, on Escape, and on a click outside it. */
const more = element<HTMLDetailsElement>('more');
const closeMore = () => {
  more.open = false;
};
more.addEventListener('click', ({ target }) => {
  if (target instanceof HTMLButtonElement) closeMore();
});
more.addEventListener('keydown', (event) => {
  if (event.key !== 'Escape' || !more.open) return;
  closeMore();
  more.querySelector('summary')?.focus();
});
document.addEventListener('click', ({ target }) => {
  if (!more.contains(target as Node)) closeMore();
});
element('ask-everywhere').addEventListener('click', () => sendQuestion('everywhere'));
element('watched').addEventListener('click', () => {
  bringToFront('watch');
  if (state?.watch) fillWith(state.watch.question);
});
element('to-steps').addEventListener('click', revealSteps);
element('copy-dig').addEventListener('click', () => sendQuestion('copyDig'));
element('open-resolver').addEventListener('click', () => sendQuestion('openResolver'));
watchToggle.addEventListener('click', () => {
  if (!state?.watch) return sendQuestion('watch');
  send({ kind: 'unwatch' });
  // Replace the watch with a fresh answer, since the newest history entry may be outdated.
  if (shown === 'watch') send({ kind: 'ask', question: { ...state.watch.question, from: from.value } });
});
element('age-again').addEventListener('click', () => {
  const [answer, table] = [typeof shown === 'number' && state?.history[shown], state?.everywhere];
  if (answer) askAgain(answer);
  else if (table) repeat(table.question, 'everywhere');
});
setInterval(showAge, 1_000);
cancel.addEventListener('click', () => send({ kind: 'cancel' }));
element('clear').addEventListener('click', () => send({ kind: 'clear' }));
from.addEventListener('change', () => {
  // The last message may be about the previous container.
  status.textContent = '';
  choose();
});
name.addEventListener('input', showResult);
send({ kind: 'ready' });
