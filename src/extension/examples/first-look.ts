import * as vscode from 'vscode';

/** If `npm start` launched the editor, shows the Swarmscope views. Also opens the tutorial if no tab is open. */
export async function openFirstLook({ extensionUri }: vscode.ExtensionContext): Promise<void> {
  if (!process.env.SWARMSCOPE_FIRST_LOOK) return;
  await vscode.commands.executeCommand('workbench.view.extension.swarmscope');
  if (vscode.window.tabGroups.all.some(({ tabs }) => tabs.length > 0)) return;

  // This kind of preview keeps its page when a command opens another one.
  const tutorial = vscode.Uri.joinPath(extensionUri, 'docs', 'tutorials', 'discovery.md');
  await vscode.commands.executeCommand('vscode.openWith', tutorial, 'vscode.markdown.preview.editor');
}
