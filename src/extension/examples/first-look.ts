import * as vscode from 'vscode';

/** If `npm start` launched the editor, shows the Swarmscope views. Also opens the folder's README if no tab is open. */
export async function openFirstLook(): Promise<void> {
  if (!process.env.SWARMSCOPE_FIRST_LOOK) return;
  await vscode.commands.executeCommand('workbench.view.extension.swarmscope');
  const folder = vscode.workspace.workspaceFolders?.[0];
  if (!folder || vscode.window.tabGroups.all.some(({ tabs }) => tabs.length > 0)) return;
  await vscode.commands.executeCommand('markdown.showPreview', vscode.Uri.joinPath(folder.uri, 'README.md'));
}
