// Tests the dialog that edits aliases: its list, and the user's choices and input.
import { beforeEach, expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import { editor } from '../testing/fake-editor';
import { editAliases, ownAliases } from './edit';

vi.mock('vscode', () => import('../testing/fake-editor'));

/** The user's answers to the prompts, in order. Undefined cancels a prompt. */
let typed: (string | undefined)[] = [];
let refused: unknown[] = [];

vi.spyOn(vscode.window, 'showInputBox').mockImplementation(async (options) => {
  const answer = typed.shift();
  if (answer !== undefined) refused.push(options?.validateInput?.(answer));
  return answer;
});
const warn = vi.spyOn(vscode.window, 'showWarningMessage').mockImplementation(async (_, __, ...buttons) => {
  const answer: unknown = typed.shift();
  return buttons.find((button) => button === answer);
});

beforeEach(() => {
  editor.userSettings.aliases = { k: 'docker ps' };
  editor.settings.aliases = { k: 'docker ps', docker: 'echo from the workspace' };
  refused = [];
  warn.mockClear();
});

const saved = () => editor.userSettings.aliases as Record<string, string>;
const row = (label: string) => editor.list.items.find((item) => item.label.replace(/^\$\(add\) /, '') === label)!;
/** Picks a row, answers the prompts, and waits until the list is shown again. */
async function choose(label: string, ...answers: (string | undefined)[]) {
  typed = answers;
  editor.list.selectedItems = [row(label)];
  editor.list.state = 'hidden';
  editor.list.user.accept!();
  await vi.waitFor(() => expect(editor.list.state).toBe('shown'));
}

it('the alias dialog adds, changes and removes aliases until the user closes it', async () => {
  const left = editAliases();
  await choose('New alias…', 'drl', 'docker service logs');
  expect(saved()).toEqual({ k: 'docker ps', drl: 'docker service logs' });
  expect(row('drl')).toMatchObject({ description: 'docker service logs' });
  await choose('k', 'docker ps -a');
  expect(saved().k).toBe('docker ps -a');
  editor.list.user.pressInRow!({ item: row('k') });
  await vi.waitFor(() => expect(row('k')).toBeUndefined());
  await choose('New alias…', undefined);
  expect(saved()).toEqual({ drl: 'docker service logs' });
  editor.list.user.hide!();
  await left;
  expect(editor.list.state).toBe('disposed');
});

it("the alias dialog refuses a name that isn't valid in a shell", async () => {
  void editAliases();
  await choose('New alias…', 'a b', undefined);
  expect(refused).toEqual(['Use only letters, digits and these characters: . _ + -']);
});

it("TALK-23: the alias dialog offers the talk's aliases, and warns about `docker images -a` without -q", async () => {
  void editAliases();
  expect(row('drit')).toMatchObject({ description: 'docker exec -it' });
  await choose('New alias…', 'rmall', 'docker rmi $(docker images -a)', 'Use docker rmi $(docker images -aq)');
  expect(warn.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining('Add -q to print only the IDs')]);
  expect(saved().rmall).toBe('docker rmi $(docker images -aq)');
});

it('editing a built-in alias creates a user alias, and removing that restores the built-in one', async () => {
  void editAliases();
  await choose('drls', 'docker ps');
  expect(saved()).toEqual({ k: 'docker ps', drls: 'docker ps' });
  expect(editor.list.items.filter(({ label }) => label === 'drls')).toMatchObject([{ description: 'docker ps' }]);
  editor.list.user.pressInRow!({ item: row('drls') });
  await vi.waitFor(() => expect(row('drls').description).toBe('Lists the services'));
});

it("the alias dialog never copies a workspace's aliases into the user's settings", async () => {
  expect(ownAliases()).toHaveProperty('docker');
  void editAliases();
  await choose('New alias…', 'drl', 'docker service logs');
  expect(Object.keys(saved())).toEqual(['k', 'drl']);
});
