import { expect, it, vi } from 'vitest';
import { editor } from '../testing/fake-editor';
import { quickInput } from './quick-input';

vi.mock('vscode', () => import('../testing/fake-editor'));
vi.mock('../ui/notify', () => ({}));

function highlight(index: number) {
  editor.list.activeItems = [editor.list.items[index]!];
  editor.list.user.highlight!();
}

async function type(text: string) {
  editor.list.value = text;
  editor.list.user.type!();
  await vi.waitFor(() => expect(editor.list.items[0]?.label).toBe(text));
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
  await editor.list.user.accept!();
  highlight(0);
  expect(editor.list.prompt).toBe('$(error) Add the image');

  highlight(1);
  expect(editor.list.prompt).toBe('Choose a row');

  await type('postgress');
  highlight(0);
  expect(editor.list.prompt).toBe('Choose a row');
});
