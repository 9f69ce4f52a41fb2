import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { Command, CommandName } from '../manifest/commands';
import { commands, whenSimulated } from '../manifest/commands';

const offered: readonly CommandName[] = [
  'showService',
  'filterServices',
  'createConfig',
  'showConfig',
  'rotateConfig',
  'removeConfig',
  'createVolume',
  'removeVolume',
  'convertComposeFile',
  'readImages',
  'choosePlanCluster',
  'chooseVariables',
  'copyId',
  'openSettings',
  'refresh',
  'showLog',
  'forgetLoginChoices',
  'runChaos',
  'compareNodes',
  'sendHttp',
];

/** Lists the less common commands, for a key that a user has bound to it. The palette has each of them. */
export async function moreActions({ real, readOnly }: App): Promise<unknown> {
  const language = vscode.env.language === 'zh-cn' ? 1 : 0;
  const items = offered
    .map((id): [string, Command] => [id, commands[id]])
    .filter(
      ([, { changes, enablement }]) => !(changes && readOnly) && !(enablement === whenSimulated && real !== undefined),
    )
    .map(([id, { title, icon = 'blank' }]) => ({ id, label: title[language], iconPath: new vscode.ThemeIcon(icon) }));
  const picked = await vscode.window.showQuickPick(items, { placeHolder: t('Choose an action') });
  return picked && vscode.commands.executeCommand(`swarmscope.${picked.id}`);
}
