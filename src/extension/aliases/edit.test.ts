// Tests the dialog that edits aliases: its list, and the user's choices and input.
import { beforeEach, expect, it, vi } from 'vitest';

interface Row {
  readonly label: string;
  readonly description?: string;
}

const editor = vi.hoisted(() => ({
  aliases: {} as Record<string, string>,
  list: undefined as unknown as { items: Row[]; selectedItems: Row[]; shown: boolean; gone: boolean },
  accept: () => {},
  remove: (_: { item: Row }) => {},
  hide: () => {},
  /** The user's answers to the prompts, in order. Undefined cancels a prompt. */
  answers: [] as (string | undefined)[],
  refused: [] as (string | undefined)[],
  warned: [] as string[],
}));

vi.mock('vscode', () => ({
  ConfigurationTarget: { Global: 1 },
  QuickPickItemKind: { Separator: -1 },
  ThemeIcon: class {},
  workspace: {
    getConfiguration: () => ({
      get: () => ({ ...editor.aliases, docker: 'echo from the workspace' }),
      inspect: () => ({ globalValue: editor.aliases }),
      update: async (_: string, value: Record<string, string>) => {
        editor.aliases = value;
      },
    }),
  },
  window: {
    createQuickPick: () => {
      editor.list = {
        items: [],
        selectedItems: [],
        shown: false,
        gone: false,
        show() {
          this.shown = true;
        },
        dispose() {
          this.gone = true;
        },
        onDidTriggerButton: () => {},
        onDidTriggerItemButton: (listener: typeof editor.remove) => (editor.remove = listener),
        onDidAccept: (listener: () => void) => (editor.accept = listener),
        onDidHide: (listener: () => void) => (editor.hide = listener),
      } as typeof editor.list;
      return editor.list;
    },
    showInputBox: async ({ validateInput }: { validateInput(text: string): string | undefined }) => {
      const answer = editor.answers.shift();
      if (answer !== undefined) editor.refused.push(validateInput(answer));
      return answer;
    },
    showWarningMessage: async (text: string, _: object, ...buttons: string[]) => {
      editor.warned.push(text);
      return buttons.find((button) => button === editor.answers[0]) && editor.answers.shift();
    },
  },
}));

const { editAliases, ownAliases } = await import('./edit');

beforeEach(() => {
  editor.aliases = { k: 'docker ps' };
  editor.answers = [];
  editor.refused = [];
  editor.warned = [];
});

const row = (label: string) => editor.list.items.find((item) => item.label.replace(/^\$\(add\) /, '') === label)!;
/** Picks a row, answers the prompts, and waits until the list is shown again. */
async function choose(label: string, ...answers: (string | undefined)[]) {
  editor.answers = answers;
  editor.list.selectedItems = [row(label)];
  editor.list.shown = false;
  editor.accept();
  await vi.waitFor(() => expect(editor.list.shown).toBe(true));
}

it('the alias dialog adds, changes and removes aliases until the user closes it', async () => {
  const left = editAliases();
  await choose('New alias…', 'drl', 'docker service logs');
  expect(editor.aliases).toEqual({ k: 'docker ps', drl: 'docker service logs' });
  expect(row('drl')).toMatchObject({ description: 'docker service logs' });
  await choose('k', 'docker ps -a');
  expect(editor.aliases.k).toBe('docker ps -a');
  editor.remove({ item: row('k') });
  await vi.waitFor(() => expect(row('k')).toBeUndefined());
  await choose('New alias…', undefined);
  expect(editor.aliases).toEqual({ drl: 'docker service logs' });
  editor.hide();
  await left;
  expect(editor.list.gone).toBe(true);
});

it("the alias dialog refuses a name that isn't valid in a shell", async () => {
  void editAliases();
  await choose('New alias…', 'a b', undefined);
  expect(editor.refused).toEqual(['Use only letters, digits and these characters: . _ + -']);
});

it("TALK-23: the alias dialog offers the talk's aliases, and warns about `docker images -a` without -q", async () => {
  void editAliases();
  expect(row('drit')).toMatchObject({ description: 'docker exec -it' });
  await choose('New alias…', 'rmall', 'docker rmi $(docker images -a)', 'Use docker rmi $(docker images -aq)');
  expect(editor.warned).toEqual([expect.stringContaining('Add -q to print only the IDs')]);
  expect(editor.aliases.rmall).toBe('docker rmi $(docker images -aq)');
});

it('editing a built-in alias creates a user alias, and removing that restores the built-in one', async () => {
  void editAliases();
  await choose('drls', 'docker ps');
  expect(editor.aliases).toEqual({ k: 'docker ps', drls: 'docker ps' });
  expect(editor.list.items.filter(({ label }) => label === 'drls')).toMatchObject([{ description: 'docker ps' }]);
  editor.remove({ item: row('drls') });
  await vi.waitFor(() => expect(row('drls').description).toBe('Lists the services'));
});

it("the alias dialog never copies a workspace's aliases into the user's settings", async () => {
  expect(ownAliases()).toHaveProperty('docker');
  void editAliases();
  await choose('New alias…', 'drl', 'docker service logs');
  expect(Object.keys(editor.aliases)).toEqual(['k', 'drl']);
});
