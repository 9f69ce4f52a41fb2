import * as vscode from 'vscode';
import { isRecord } from '../../formats/collections';
import { findBrowserUrl } from '../../views/connections/browser-url';
import { TreeElement } from '../../views/model/rows/row-tree';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { commandTarget, registerAll } from '../commands/command';
import type { StackDocuments } from '../stack-files/documents';
import { TopologyPanel } from '../topology/panel';
import { openServiceFile } from './open-file';
import { ServicePanel } from './panel';
import { RunningStacks } from './running-stacks';

/** Registers a service's page, and the commands that lead from a service to its file and its routes. */
export function registerServicePage(app: App, documents: StackDocuments): void {
  const running = new RunningStacks(app);
  let panel: ServicePanel | undefined;

  const showService = async (_: App, input: CommandInput) => {
    const service = await commandTarget(app, 'service', input);
    if (!service) return;

    const viewColumn = chooseColumn(panel?.tab.viewColumn);
    if (panel) panel.tab.reveal(viewColumn, true);
    else {
      const place = { viewColumn, preserveFocus: true };
      panel = new ServicePanel(
        app,
        vscode.window.createWebviewPanel('swarmscope.service', service.name, place, { enableFindWidget: true }),
      );
      panel.tab.onDidDispose(() => {
        panel = undefined;
      });
    }
    panel.show(service.name);
  };

  registerAll(app, [
    { id: 'showService', run: showService },
    { id: 'openServiceFile', run: (_, input) => openServiceFile(app, input, documents, running) },
    {
      id: 'showStackYaml',
      run: async (_, { stack = '' }) => void (await vscode.window.showTextDocument(await running.open(stack))),
    },
  ]);
  app.context.subscriptions.push(
    { dispose: () => panel?.tab.dispose() },
    vscode.commands.registerCommand('swarmscope.openInBrowser', (argument?: unknown) => openInBrowser(app, argument)),
  );
}

/** Chooses a group in which the page doesn't cover the map. */
function chooseColumn(present: vscode.ViewColumn | undefined): vscode.ViewColumn {
  const free = vscode.window.tabGroups.all.filter(({ activeTab }) => {
    const input = activeTab?.input;
    return !(input instanceof vscode.TabInputWebview && input.viewType.endsWith(TopologyPanel.viewType));
  });

  const group =
    free.find(({ viewColumn }) => viewColumn === present) ?? free.find(({ isActive }) => isActive) ?? free[0];
  return group?.viewColumn ?? vscode.ViewColumn.Beside;
}

/** Takes a route's row, or `{ connection }`. */
async function openInBrowser({ model }: App, argument: unknown): Promise<void> {
  const given: unknown = argument instanceof TreeElement ? argument.row : argument;
  const tested = isRecord(given) && isRecord(given.connection) && given.connection.url;

  const url = typeof tested === 'string' && findBrowserUrl(model, { url: tested });
  if (url) await vscode.env.openExternal(vscode.Uri.parse(url));
}
