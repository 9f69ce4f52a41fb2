import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { Command } from '../manifest/commands';
import { commands, whenSimulated } from '../manifest/commands';

/** Offers the commands that are too rare for the palette. */
export async function moreActions({ real, readOnly }: App): Promise<unknown> {
  const language = vscode.env.language === 'zh-cn' ? 1 : 0;
  const items = Object.entries<Command>(commands)
    .filter(
      ([, { palette, changes, enablement }]) =>
        palette === 'more' && !(changes && readOnly) && !(enablement === whenSimulated && real !== undefined),
    )
    .map(([id, { title, icon = 'blank' }]) => ({ id, label: title[language], iconPath: new vscode.ThemeIcon(icon) }));
  const picked = await vscode.window.showQuickPick(items, { placeHolder: t('Choose an action') });
  return picked && vscode.commands.executeCommand(`swarmscope.${picked.id}`);
}
