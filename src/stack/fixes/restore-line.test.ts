import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { restoreLineFixes } from './restore-line';
import { editsOf, loadTexts } from './testing/stacks';
import { applyEdits } from './text-edits';

const committed = 'services:\n  web:\n    image: "nginx:1"\n    ports: [80]\n    labels:\n      a: b\n    user: "me"';

function restore(text: string) {
  const { sources, problems } = loadTexts(text);
  const [fix] = sources.flatMap((source) => restoreLineFixes(source, committed, problems[0]?.range?.start ?? 0));
  return fix && [english(fix.title), applyEdits(text, editsOf(fix))];
}

it.each([
  ['an open bracket', '[80]', '[80', 'line 4'],
  ['an open quote in the last line', '"me"', '"me', 'line 7'],
  ['a deleted key', '    labels:\n', '', 'line 5'],
  ['two broken lines', '1"\n    ports: [80]', '1" a\n    ports: [80', 'lines 3 to 4'],
])('the last commit repairs %s, with either line end', (_, right, wrong, lines) => {
  for (const lineEnd of ['\n', '\r\n']) {
    expect(restore(committed.replace(right, wrong).replaceAll('\n', lineEnd))).toEqual([
      `Restore ${lines} from the last commit`,
      committed.replaceAll('\n', lineEnd),
    ]);
  }
});

it('the other edits stay, even beside the broken line', () => {
  const edited = committed.replace('nginx:1"', 'nginx:2"\n    tty: true');
  expect(restore(edited.replace('[80]', '[80'))?.[1]).toBe(edited);
});

it('a broken line that the commit lacks isn’t deleted', () => {
  expect(restore(committed.replace('[80]', '[81]\n    command: [run'))).toBeUndefined();
});
