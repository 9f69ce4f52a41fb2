import { applyStrings, element, make, say } from '../../../views/webview/dom';
import { duration } from '../../rollout/model/time';
import type { Outcome } from '../experiments/run';
import type { FromPage, ToPage } from '../protocol';
import '../../../views/webview/page.css';
import './style.css';

declare function acquireVsCodeApi(): { postMessage(message: FromPage): void };
const { postMessage } = acquireVsCodeApi();

let state: ToPage | undefined;
let chosen = '';

/** Sets an element's text only if it changed, so that a screen reader doesn't repeat it. */
function setText(id: string, text: string): void {
  const place = element(id);
  if (place.textContent !== text) place.textContent = text;
}

function outcomeText({ state: seen, at = 0, within }: Outcome): string {
  if (seen === 'waits') return say('waits');
  if (seen === 'seen') return say('seen', duration(at));
  return at >= within ? say('missed', duration(within)) : say('ended', duration(at));
}

function show(): void {
  if (!state) return;
  const { offers, shown, refusal, time, slow, blocked } = state;
  chosen ||= shown?.id ?? offers[0]!.id;
  const offer = offers.find(({ id }) => id === chosen)!;
  const list = element('offers');
  if (list.childElementCount !== offers.length) {
    list.replaceChildren(
      ...offers.map(({ id, title }) => {
        const button = make('button', '', title);
        button.type = 'button';
        button.dataset.id = id;
        button.addEventListener('click', () => {
          chosen = id;
          show();
        });
        return button;
      }),
    );
  }
  for (const button of list.querySelectorAll<HTMLElement>('button')) {
    if (button.dataset.id === chosen) button.setAttribute('aria-current', 'true');
    else button.removeAttribute('aria-current');
  }
  setText('name', offer.title);
  setText('does', offer.does);
  setText('watch', offer.watch);
  const own = shown?.id === chosen ? shown : undefined;
  setText('break', say(own ? 'again' : 'break'));
  element('heal').hidden = !own || own.healed || blocked !== undefined;
  const why = blocked ?? (refusal?.id === chosen ? refusal.text : '');
  element('refusal').hidden = why === '';
  setText('refusal', why);
  element('result').hidden = !own;
  element('healed').hidden = !own?.healed;
  setText('about', own?.about ?? '');
  setText('time', time);
  element<HTMLButtonElement>('break').disabled = blocked !== undefined;
  element('faster').hidden = !slow;
  const outcomes = element('outcomes');
  const key = JSON.stringify(own?.outcomes ?? []);
  if (outcomes.dataset.key === key) return;
  outcomes.dataset.key = key;
  outcomes.replaceChildren(
    ...(own?.outcomes ?? []).map((outcome) => {
      const item = make('li', outcome.state);
      item.append(make('span', 'text', outcome.text), make('span', 'when', outcomeText(outcome)));
      return item;
    }),
  );
}

window.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
  if (!state) applyStrings(data.strings);
  state = data;
  show();
});
element('break').addEventListener('click', () => postMessage({ kind: 'break', id: chosen }));
for (const kind of ['heal', 'faster', 'chaos'] as const) {
  element(kind).addEventListener('click', () => postMessage({ kind }));
}
postMessage({ kind: 'ready' });
