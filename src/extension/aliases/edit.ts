import * as vscode from 'vscode';
import { findMissingQuietFlag } from '../../terminal/aliases/mistake';
import { t } from '../../views/model/l10n';
import { joinDescription } from '../../views/model/rows/rows';
import { setting } from '../cluster/settings';
import { dailyAliases } from './daily';
import { suggestedAliases, talkAliases } from './model';

type Aliases = Readonly<Record<string, string>>;

function aliasesIn(value: unknown): Aliases {
  const entries = Object.entries(typeof value === 'object' && value !== null ? value : {});
  return Object.fromEntries(entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
}

/** Returns the aliases in effect: the user's, and a trusted workspace's. */
export const ownAliases = (): Aliases => aliasesIn(setting('aliases'));

/**
 * Returns the aliases in the user's settings. Only these are edited, so that a workspace's aliases don't leak into
 * other workspaces.
 */
const userAliases = (): Aliases =>
  aliasesIn(vscode.workspace.getConfiguration('swarmscope').inspect('aliases')?.globalValue);

async function save(aliases: Aliases): Promise<void> {
  const configuration = vscode.workspace.getConfiguration('swarmscope');
  await configuration.update('aliases', aliases, vscode.ConfigurationTarget.Global);
}

/**
 * Warns if an alias passes Docker's table to another command, as `docker rmi $(docker images -a)` does, and offers the
 * fix. Returns undefined if the user cancels.
 */
async function confirmAliasText(text: string): Promise<string | undefined> {
  const mistake = findMissingQuietFlag(text);
  if (!mistake) return text;
  const right = t('Use {0}', mistake.right);
  const keep = t('Keep My Command');
  const why = t(
    '"{0}" prints a table, so "{1}" receives every word of the table as an argument, even headings such as REPOSITORY. Add -q to print only the IDs.',
    mistake.list,
    mistake.command,
  );
  const chosen = await vscode.window.showWarningMessage(why, { modal: true }, right, keep);
  return chosen === right ? mistake.right : chosen === keep ? text : undefined;
}

async function edit(name: string | undefined): Promise<void> {
  const own = userAliases();
  const title = name === undefined ? t('New alias') : t('Alias {0}', name);
  const called =
    name ??
    (await vscode.window.showInputBox({
      title,
      prompt: t('Name of the alias, as you will type it'),
      placeHolder: 'drit',
      validateInput: (value) =>
        /^[\w.+-]+$/.test(value) ? undefined : t('Use only letters, digits and these characters: . _ + -'),
    }));
  if (called === undefined) return;
  const text = await vscode.window.showInputBox({
    title,
    prompt: t(
      'Enter the command that the alias {0} runs. If the command contains "$1" or "$@", the alias becomes a shell function.',
      called,
    ),
    placeHolder: 'docker exec -it',
    value: new Map(Object.entries({ ...suggestedAliases(), ...own })).get(called) ?? '',
    validateInput: (value) => (value.trim() === '' ? t('Enter a command, such as docker exec -it') : undefined),
  });
  const right = text === undefined ? undefined : await confirmAliasText(text.trim());
  if (right !== undefined) await save({ ...userAliases(), [called]: right });
}

interface Row extends vscode.QuickPickItem {
  readonly alias?: string;
}

function rows(): Row[] {
  const own = userAliases();
  const buttons = [{ iconPath: new vscode.ThemeIcon('trash'), tooltip: t('Remove') }];
  const mine = Object.entries(own).map(([alias, text]): Row => ({ label: alias, description: text, alias, buttons }));
  const others = [
    ...dailyAliases().map(({ name, operands, about }) => ({ name, description: joinDescription(operands, about) })),
    ...talkAliases.map(({ name, text }) => ({ name, description: text })),
  ]
    .filter(({ name }) => !Object.hasOwn(own, name))
    .map(({ name, description }): Row => ({ label: name, description, alias: name }));
  return [
    ...mine,
    { label: `$(add) ${t('New alias…')}`, alwaysShow: true },
    ...(others.length > 0 ? [{ label: t('Built in'), kind: vscode.QuickPickItemKind.Separator }, ...others] : []),
  ];
}

/** Shows the list in which the user adds, changes and removes aliases. Resolves when it closes. */
export function editAliases(): Promise<void> {
  const list = vscode.window.createQuickPick<Row>();
  list.title = t('Command aliases for the Swarm terminal');
  list.placeholder = t('Choose an alias to change it');
  list.matchOnDescription = true;
  list.items = rows();
  list.buttons = [{ iconPath: new vscode.ThemeIcon('copy'), tooltip: t('Copy the aliases for another shell') }];
  return new Promise((resolve) => {
    let editing = false;
    list.onDidTriggerButton(() => {
      list.hide();
      void vscode.commands.executeCommand('swarmscope.copyAliases');
    });
    const again = async (act: () => Promise<void>): Promise<void> => {
      editing = true;
      await act();
      editing = false;
      list.items = rows();
      list.show();
    };
    list.onDidTriggerItemButton(({ item }) => {
      void again(() => save(Object.fromEntries(Object.entries(userAliases()).filter(([name]) => name !== item.alias))));
    });
    list.onDidAccept(() => {
      const [row] = list.selectedItems;
      if (row) void again(() => edit(row.alias));
    });
    list.onDidHide(() => {
      if (editing) return;
      list.dispose();
      resolve();
    });
    list.show();
  });
}
