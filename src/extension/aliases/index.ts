import * as vscode from 'vscode';
import { isRecord } from '../../formats/collections';
import { findMissingQuietFlag } from '../../terminal/aliases/mistake';
import { t } from '../../views/model/l10n';
import { joinDescription } from '../../views/model/rows/rows';
import { dailyAliases } from './daily';
import { editAliases, ownAliases } from './edit';
import type { Shell } from './model';
import { aliasText, shellOf, shells, startFiles, talkAliases } from './model';

const shellNames: Readonly<Record<Shell, string>> = {
  bash: 'Bash',
  zsh: 'Zsh',
  fish: 'fish',
  powershell: 'PowerShell',
};

interface AliasArguments {
  readonly shell?: Shell;
  readonly names?: readonly string[];
}

function read(argument: unknown): AliasArguments {
  const { shell, names } = isRecord(argument) ? argument : {};
  return {
    shell: shells.find((known) => known === shell),
    names: Array.isArray(names) ? names.filter((name): name is string => typeof name === 'string') : undefined,
  };
}

async function pickAliases(): Promise<readonly string[] | undefined> {
  const own = Object.entries(ownAliases());
  const mine = own.map(([label, description]) => ({ label, description, picked: true }));
  const others = talkAliases.filter(({ name }) => !own.some(([known]) => known === name));
  const talks = others.map((alias) => ({
    label: alias.name,
    description: alias.text,
    detail:
      findMissingQuietFlag(alias.talk) &&
      `$(warning) ${t('The option -q prints only the image IDs. Without it, docker images -a prints a table, and docker rmi gets words like REPOSITORY and latest.')}`,
    picked: true,
  }));
  const daily = dailyAliases()
    .filter(({ name }) => !own.some(([known]) => known === name))
    .map(({ name, operands, about }) => ({ label: name, description: joinDescription(operands, about), picked: true }));
  const picked = await vscode.window.showQuickPick([...mine, ...talks, ...daily], {
    matchOnDescription: true,
    canPickMany: true,
    title: t('Aliases for long Docker commands'),
    placeHolder: t('Choose aliases'),
  });
  return picked?.map((item) => item.label);
}

async function pickShell(guess: Shell | undefined): Promise<Shell | undefined> {
  const ordered = [...shells].sort((a, b) => Number(b === guess) - Number(a === guess));
  const items = ordered.map((shell) => ({ label: shellNames[shell], description: startFiles[shell], shell }));
  const picked = await vscode.window.showQuickPick(items, {
    title: t('Aliases for long Docker commands'),
    placeHolder: t('Choose a shell'),
  });
  return picked?.shell;
}

async function compose(
  argument: unknown,
  guess: Shell | undefined,
): Promise<{ readonly text: string; readonly shell: Shell } | undefined> {
  const given = read(argument);
  const names = given.names ?? (await pickAliases());
  if (!names || names.length === 0) return undefined;
  const shell = given.shell ?? (await pickShell(guess));
  return shell && { text: aliasText(names, shell, ownAliases()), shell };
}

/** Registers the commands that edit the Swarm terminal's aliases and export them to other shells (TALK-23). */
export function registerAliases(context: vscode.ExtensionContext): void {
  context.subscriptions.push(
    vscode.commands.registerCommand('swarmscope.editAliases', editAliases),
    vscode.commands.registerCommand('swarmscope.insertAliases', async (argument?: unknown) => {
      const editor = vscode.window.activeTextEditor;
      const made = await compose(argument, editor && shellOf(editor.document.languageId, editor.document.fileName));
      if (!made) return undefined;
      if (editor) {
        await editor.edit((edit) => edit.insert(editor.selection.active, made.text));
      } else {
        // No editor is open, so put the text into a new file.
        const language = made.shell === 'powershell' ? 'powershell' : 'shellscript';
        await vscode.window.showTextDocument(await vscode.workspace.openTextDocument({ language, content: made.text }));
      }
      return made.text;
    }),
    vscode.commands.registerCommand('swarmscope.copyAliases', async (argument?: unknown) => {
      const made = await compose(argument, undefined);
      if (!made) return undefined;
      await vscode.env.clipboard.writeText(made.text);
      void vscode.window.setStatusBarMessage(t('Aliases copied. Paste them into {0}.', startFiles[made.shell]), 5_000);
      return made.text;
    }),
  );
}
