import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { views } from '../../views/topology/protocol';
import type { App } from '../app';
import { registerAll } from '../commands/command';
import { oneTab } from '../ui/one-tab';
import { TopologyPanel } from './panel';

/** The longest wait for the topology tab to load when it opens beside a file, in wall-clock milliseconds. */
const showTimeout = 3_000;

export function registerTopology(app: App): void {
  const tab = oneTab(app, TopologyPanel.viewType, t('Map'), (panel) => new TopologyPanel(app, panel));
  registerAll(app, [
    {
      id: 'showTopology',
      opens: false,
      async run(_app, input) {
        const isBeside = input.flag('beside');
        if (isBeside) await splitEditors();
        const panel = tab.show(isBeside);
        const view = views.find((name) => name === input.text('view'));
        if (view) panel.showView(view);
        if (input.row) panel.select(input.row.id);
        if (isBeside) await Promise.race([panel.shown, new Promise((late) => setTimeout(late, showTimeout))]);
      },
    },
  ]);
}

/** Splits the editor area, and gives the larger right part to the topology. */
async function splitEditors(): Promise<void> {
  if (vscode.window.tabGroups.all.length > 1) return;
  const groups = [{ size: 0.42 }, { size: 0.58 }];
  await vscode.commands.executeCommand('vscode.setEditorLayout', { orientation: 0, groups });
}
