import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { workspaceStacks } from '../analysis/open';
import type { App } from '../app';
import { registerRepair } from '../repair';
import type { StackDiagnostics } from '../stack-files/diagnostics';
import type { StackDocuments } from '../stack-files/documents';
import { readCall } from '../stacks/call';
import { chooseFile } from '../stacks/choose-stack';
import { showError } from '../ui/errors';
import { notifyProgress } from '../ui/notify';
import { countStacks, isEmptySimulation } from './found-stacks';
import { PreviewPanel } from './panel';
import type { PreviewSubject } from './session';
import { UnderlinesWhileTyping } from './while-typing';

/** Registers *Preview Map*, *Show Map* and their repairs. A preview needs no swarm. */
export function registerPreview(app: App, documents: StackDocuments, checks: StackDiagnostics): void {
  const context = { app, documents, checks };
  let open: PreviewPanel | undefined;
  const underlines = new UnderlinesWhileTyping(context, () => open !== undefined);

  const show = (subject: PreviewSubject) => {
    const viewColumn = subject.isProject ? vscode.ViewColumn.Active : vscode.ViewColumn.Beside;
    const preserveFocus = !subject.isProject;
    if (open) {
      open.show(subject);
      if (!open.tab.visible) open.tab.reveal(viewColumn, preserveFocus);
      return;
    }

    const tab = vscode.window.createWebviewPanel(
      'swarmscope.preview',
      '',
      { viewColumn, preserveFocus },
      { retainContextWhenHidden: true },
    );
    open = new PreviewPanel(context, tab, subject);
    underlines.update();
    tab.onDidDispose(() => {
      open?.dispose();
      open = undefined;
      underlines.update();
    });
  };

  const preview = async (argument?: unknown) => {
    const call = readCall(argument);
    const file = await chooseFile(documents, call);
    if (!file) return;

    // The file must not cover the preview.
    const shown = vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === file.toString());
    await vscode.window.showTextDocument(file, { viewColumn: shown?.viewColumn ?? vscode.ViewColumn.One });
    show({ file, stack: call.stack });
  };

  const firstStack = () =>
    notifyProgress({ title: t('Looking for stacks'), delay: 1_000 }, async (_, signal) => {
      const { chosen } = await workspaceStacks(documents, signal);
      return chosen[0];
    });

  const showConnections = async () => {
    await app.start(true);
    const first = isEmptySimulation(app) ? await firstStack() : undefined;

    if (first) show({ file: first.file, stack: first.stack, isProject: true });
    else await vscode.commands.executeCommand('swarmscope.showTopology', { view: 'connections' });
  };

  registerRepair(app, documents);
  app.context.subscriptions.push(
    vscode.commands.registerCommand('swarmscope.previewConnections', preview),
    vscode.commands.registerCommand('swarmscope.showConnections', () =>
      showConnections().catch((error: unknown) => void showError(app.log, error)),
    ),
    countStacks(app, documents),
    { dispose: () => open?.tab.dispose() },
    underlines,
  );
}
