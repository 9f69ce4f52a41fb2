import * as vscode from 'vscode';
import type { App } from '../app';
import type { StackDiagnostics } from '../stack-files/diagnostics';
import type { StackDocuments } from '../stack-files/documents';
import { readCall } from '../stacks/call';
import { chooseFile } from '../stacks/choose-stack';
import { PreviewPanel } from './panel';

/** Registers *Preview Connections*. It needs no swarm, and starts none. */
export function registerPreview(app: App, documents: StackDocuments, checks: StackDiagnostics): void {
  let open: PreviewPanel | undefined;

  const preview = async (argument?: unknown) => {
    const call = readCall(argument);
    const file = await chooseFile(documents, call);
    if (!file) return;

    // The file must not cover the preview.
    const shown = vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === file.toString());
    await vscode.window.showTextDocument(file, { viewColumn: shown?.viewColumn ?? vscode.ViewColumn.One });
    if (open) {
      open.show(file, call.stack);
      if (!open.tab.visible) open.tab.reveal(vscode.ViewColumn.Beside, true);
      return;
    }

    const where = { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true };
    const tab = vscode.window.createWebviewPanel('swarmscope.preview', '', where, { retainContextWhenHidden: true });
    open = new PreviewPanel(app, documents, checks, tab, file, call.stack);
    tab.onDidDispose(() => {
      open?.dispose();
      open = undefined;
    });
  };

  app.context.subscriptions.push(vscode.commands.registerCommand('swarmscope.previewConnections', preview), {
    dispose: () => open?.tab.dispose(),
  });
}
