import * as vscode from 'vscode';
import { pageText } from '../../rules/page';
import { t } from '../../views/model/l10n';

const SCHEME = 'swarmscope-code';
const COMMAND = 'swarmscope.explainCode';

/** Registers the pages that explain diagnostic codes, shown as Markdown previews if the editor has them. */
export function registerPages(context: vscode.ExtensionContext): void {
  context.subscriptions.push(
    vscode.workspace.registerTextDocumentContentProvider(SCHEME, {
      provideTextDocumentContent: (uri) =>
        pageText(uri.path.replace(/^\/|\.md$/g, ''), (text) => vscode.l10n.t(text)) ?? t('This page doesn’t exist.'),
    }),
    vscode.commands.registerCommand(COMMAND, (code: unknown) => show(String(code))),
  );
}

export function pageLink(code: string): vscode.Uri {
  return vscode.Uri.parse(`command:${COMMAND}?${encodeURIComponent(JSON.stringify([code]))}`);
}

/** Returns the command that opens a diagnostic code's page, for menus. */
export function pageCommand(code: string): vscode.Command {
  return { command: COMMAND, title: t('Explain "{0}"', code), arguments: [code] };
}

async function show(code: string): Promise<void> {
  const uri = vscode.Uri.from({ scheme: SCHEME, path: `/${code}.md` });
  await vscode.workspace.openTextDocument(uri);
  try {
    await vscode.commands.executeCommand('markdown.showPreviewToSide', uri);
  } catch {
    await vscode.window.showTextDocument(uri, { preview: true, viewColumn: vscode.ViewColumn.Beside });
  }
}
