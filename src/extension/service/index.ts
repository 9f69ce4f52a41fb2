import * as vscode from 'vscode';
import { isRecord } from '../../formats/collections';
import { findBrowserUrl } from '../../views/connections/browser-url';
import { TreeElement } from '../../views/model/rows/row-tree';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { commandTarget, registerAll } from '../commands/command';
import type { StackDocuments } from '../stack-files/documents';
import { pickRunningStack } from '../stacks/pick-running-stack';
import { TopologyPanel } from '../topology/panel';
import { openServiceFile } from './open-file';
import { ServicePanel } from './panel';
import { RunningStacks } from './running-stacks';

const viewType = 'swarmscope.service';

/** Registers a service's page, and the commands that lead from a service to its file and its routes. */
export function registerServicePage(app: App, documents: StackDocuments): void {
  const running = new RunningStacks(app);
  let panel: ServicePanel | undefined;

  const attach = (tab: vscode.WebviewPanel): ServicePanel => {
    panel = new ServicePanel(app, tab);
    tab.onDidDispose(() => {
      panel = undefined;
    });
    return panel;
  };

  /** Opens the page again after a reload. `saved` comes from the webview. */
  const deserializeWebviewPanel = async (tab: vscode.WebviewPanel, saved: unknown) => {
    // `start` reports its own failure, and the page then says that the service is missing.
    await app.start().catch(() => {});
    if (panel || !isRecord(saved) || typeof saved.name !== 'string') tab.dispose();
    else attach(tab).show(saved.name);
  };

  const showService = async (_: App, input: CommandInput) => {
    const service = await commandTarget(app, 'service', input);
    if (!service) return;

    const viewColumn = chooseColumn(panel?.tab.viewColumn);
    panel?.tab.reveal(viewColumn, true);

    const place = { viewColumn, preserveFocus: true };
    const shown =
      panel ?? attach(vscode.window.createWebviewPanel(viewType, service.name, place, { enableFindWidget: true }));
    shown.show(service.name);
  };

  const showStackYaml = async (_: App, input: CommandInput) => {
    const stack = input.stack ?? (input.form ? '' : await pickRunningStack(app));
    if (stack !== undefined) await vscode.window.showTextDocument(await running.open(stack));
  };

  registerAll(app, [
    { id: 'showService', run: showService },
    { id: 'openServiceFile', run: (_, input) => openServiceFile(app, input, documents, running) },
    { id: 'showStackYaml', run: showStackYaml },
  ]);
  app.context.subscriptions.push(
    { dispose: () => panel?.tab.dispose() },
    vscode.window.registerWebviewPanelSerializer(viewType, { deserializeWebviewPanel }),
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
