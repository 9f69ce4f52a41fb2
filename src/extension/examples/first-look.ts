import * as vscode from 'vscode';
import { pageEditor } from '../ui/columns';

/** If `npm start` launched the editor, shows the Swarmscope views. Also opens the tutorial if no tab is open. */
export async function openFirstLook({ extensionUri }: vscode.ExtensionContext): Promise<void> {
  if (!process.env.SWARMSCOPE_FIRST_LOOK) return;
  await vscode.commands.executeCommand('workbench.view.extension.swarmscope');
  if (vscode.window.tabGroups.all.some(({ tabs }) => tabs.length > 0)) return;

  const tutorial = vscode.Uri.joinPath(extensionUri, 'docs', 'tutorials', 'discovery.md');
  await vscode.commands.executeCommand('vscode.openWith', tutorial, pageEditor);
}
