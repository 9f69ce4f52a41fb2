import { applyStrings, element, make } from '../../../../views/webview/dom';
import type { Field, FromPage, ToPage } from '../protocol';
import { stackNamePattern } from '../protocol';
import '../../../../views/webview/page.css';
import './style.css';

declare function acquireVsCodeApi(): { postMessage(message: FromPage): void };
const { postMessage } = acquireVsCodeApi();
const form = element<HTMLFormElement>('form');
const stack = element<HTMLInputElement>('stack');

function rowOf({ name, value, isRequired, isHidden }: Field): HTMLElement {
  const label = make('label');
  const input = make('input');
  Object.assign(input, { name, value, required: isRequired, type: isHidden ? 'password' : 'text', spellcheck: false });
  label.append(make('code', '', name), input);
  return label;
}

function fillList(id: string, lines: readonly string[] = []): void {
  element(id).hidden = lines.length === 0;
  element(id).replaceChildren(...lines.map((line) => make('li', '', line)));
}

window.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
  applyStrings(data.strings);
  element('title').textContent = data.title;
  element('name').hidden = data.stack === undefined;
  stack.value = data.stack ?? '';
  const checkName = () => stack.setCustomValidity(stackNamePattern.test(stack.value) ? '' : data.strings.badName!);
  stack.oninput = checkName;
  if (data.stack !== undefined) checkName();
  element('fields').replaceChildren(...data.fields.map(rowOf));
  element('variables').hidden = data.fields.length === 0;
  element('files').hidden = data.files.length === 0;
  fillList('file-list', data.files);
  element('stacks').hidden = data.stacks === undefined;
  fillList('stack-list', data.stacks);
  fillList('left-out', data.leftOut);
  element('commands').hidden = data.commands.length === 0;
  form.querySelector('pre')!.textContent = data.commands.join('\n');
  form.querySelector<HTMLElement>('#fields input, button')?.focus();
});
form.addEventListener('submit', (event) => {
  event.preventDefault();
  const values = [...element('fields').querySelectorAll('input')].map(({ name, value }) => [name, value]);
  postMessage({ kind: 'run', stack: stack.value || undefined, values: Object.fromEntries(values) });
});
element('cancel').addEventListener('click', () => postMessage({ kind: 'cancel' }));
postMessage({ kind: 'ready' });
