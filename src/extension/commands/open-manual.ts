import * as vscode from 'vscode';
import type { App } from '../app';

/** Opens the front page of the manual that is installed with the extension. */
export async function openManual({ context }: App): Promise<void> {
  const page = vscode.Uri.joinPath(context.extensionUri, 'docs', 'README.md');

  try {
    await vscode.commands.executeCommand('markdown.showPreview', page);
  } catch {
    // The user has disabled the editor's Markdown extension.
    await vscode.window.showTextDocument(page);
  }
}
