import * as vscode from 'vscode';

/** Under `npm start`, shows the Swarmscope views, and the folder's README unless editors are open. */
export async function openFirstLook(): Promise<void> {
  if (!process.env.SWARMSCOPE_FIRST_LOOK) return;
  await vscode.commands.executeCommand('workbench.view.extension.swarmscope');
  const folder = vscode.workspace.workspaceFolders?.[0];
  if (!folder || vscode.window.tabGroups.all.some(({ tabs }) => tabs.length > 0)) return;
  await vscode.commands.executeCommand('markdown.showPreview', vscode.Uri.joinPath(folder.uri, 'README.md'));
}
