import { expect, it, vi } from 'vitest';
import { quickInput } from './quick-input';

type Row = { label: string };
const editor = vi.hoisted(() => {
  const listeners: Record<string, () => unknown> = {};
  const events = ['onDidChangeActive', 'onDidChangeValue', 'onDidAccept', 'onDidTriggerButton', 'onDidHide'];
  const list = {
    ...Object.fromEntries(events.map((name) => [name, (listener: () => unknown) => (listeners[name] = listener)])),
    ...{ value: '', prompt: '', items: [] as Row[], activeItems: [] as Row[], selectedItems: [] as Row[] },
    show() {},
    dispose() {},
  };
  return { list, listeners };
});
vi.mock('vscode', () => ({
  l10n: {},
  QuickPickItemKind: {},
  window: { createQuickPick: () => editor.list },
}));
vi.mock('../ui/notify', () => ({}));

const { list, listeners } = editor;

function highlight(index: number) {
  list.activeItems = [list.items[index]!];
  listeners.onDidChangeActive!();
}

async function type(text: string) {
  list.value = text;
  listeners.onDidChangeValue!();
  await vi.waitFor(() => expect(list.items[0]?.label).toBe(text));
}

it('the error of a refused row stays while that row is highlighted, and goes with another row or text', async () => {
  void quickInput.type({
    ...{ title: 'Create', prompt: 'Choose a row', placeholder: '', value: '', step: 1, steps: 1, canGoBack: false },
    items: (text) => [
      { label: text, value: 'bad' },
      { label: 'nginx', value: 'good' },
    ],
    check: (_, picked) => (picked === 'bad' ? 'Add the image' : undefined),
  });
  await type('ngin');
  await listeners.onDidAccept!();
  highlight(0);
  expect(list.prompt).toBe('$(error) Add the image');

  highlight(1);
  expect(list.prompt).toBe('Choose a row');

  await type('postgress');
  highlight(0);
  expect(list.prompt).toBe('Choose a row');
});
