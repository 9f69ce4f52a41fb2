import { expect, it, onTestFinished, vi } from 'vitest';
import * as vscode from 'vscode';
import { say } from '../../formats/message';
import type { Fix } from '../../problems/fix';
import { checkTexts } from '../../stack/fixes/testing/stacks';
import type { StackDiagnostics } from './diagnostics';
import { StackQuickFixes } from './quick-fixes';
import type { UnderlinedProblem } from './underlines';

vi.mock('vscode', () => import('../testing/fake-editor'));
vi.mock('../thread/trials', () => ({ trials: { run: async () => [restoreTo('from Git')] } }));

const file = '0.yml';
const text = 'services: {web: {image: nginx, scale: 2}}';
const texts = new Map([[file, text]]);
const range = {} as vscode.Range;
const underline = {} as vscode.Diagnostic;
const otherUnderline = {} as vscode.Diagnostic;

function restoreTo(value: string): Fix {
  return {
    title: say('Restore {0}', value),
    steps: [{ kind: 'file', file, edits: [{ start: 0, end: 1, text: value }] }],
  };
}

const triedAt = (diagnostic: vscode.Diagnostic): UnderlinedProblem => ({
  codes: [],
  fixes: [],
  restoring: [restoreTo('from the trial')],
  diagnostic,
  range,
  texts,
});

it.each([
  ['no trial', [], ['Restore from Git']],
  ['a trial of the same underline', [triedAt(underline)], ['Restore from the trial']],
  ['a trial of another underline', [triedAt(otherUnderline)], ['Restore from Git', 'Restore from the trial']],
])('a failure gets the last commit’s value from one source, with %s', async (_, tried, titles) => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());

  const ofRules = checkTexts(text)
    .filter(({ level }) => level === 'failure')
    .map((fileProblem) => ({ codes: [], fixes: [], fileProblem, diagnostic: underline, range, texts }));
  const underlines = { problemsAt: () => [...ofRules, ...tried], repairsAt: () => [], isUnsure: () => false };
  const provider = new StackQuickFixes({ underlines } as unknown as StackDiagnostics);
  const document = { uri: vscode.Uri.file(file), version: 1, getText: () => text, positionAt() {} };

  const actions = await provider.provideCodeActions(document as unknown as vscode.TextDocument, range);
  expect(actions.map(({ title }) => title).filter((title) => title.startsWith('Restore'))).toEqual(titles);
});

it('two harms on one line list their acceptance once', async () => {
  const harms = ['a', 'b'].map((comment) => ({
    ...triedAt(underline),
    restoring: [],
    accepting: [{ ...restoreTo(comment), title: say('Accept') }],
  }));
  const underlines = { problemsAt: () => harms, repairsAt: () => [], isUnsure: () => false };
  const provider = new StackQuickFixes({ underlines } as unknown as StackDiagnostics);
  const document = { uri: vscode.Uri.file(file), version: 1, getText: () => text, positionAt() {} };

  const actions = await provider.provideCodeActions(document as unknown as vscode.TextDocument, range);
  expect(actions.map(({ title }) => title)).toEqual(['Accept']);
});
