import * as vscode from 'vscode';
import { plainText } from '../../views/model/markdown';

// Wraps VS Code features that are newer than the oldest supported version, each with a fallback.

const [major = 0, minor = 0] = vscode.version.split('.').map(Number);
const isOlderThan108 = major === 1 && minor < 108;

/** Gives an editor tab a codicon. Before VS Code 1.108, tabs accept only images, so it uses the extension's icon. */
export function setTabIcon(panel: vscode.WebviewPanel, name: string): void {
  const extension = vscode.extensions.getExtension('swarmscope.swarmscope');
  const icon = isOlderThan108
    ? extension && vscode.Uri.joinPath(extension.extensionUri, 'media/icon.png')
    : new vscode.ThemeIcon(name);
  Object.assign(panel, { iconPath: icon });
}

/** Shows an error above a quick pick's items, or after its title before VS Code 1.108. */
export function showPickError(list: vscode.QuickPick<vscode.QuickPickItem>, title: string, error: string): void {
  showPickPrompt(list, title, isOlderThan108 ? error : `$(error) ${plainText(error)}`);
}

/** Shows a prompt above a quick pick's items, or after its title before VS Code 1.108. */
export function showPickPrompt(list: vscode.QuickPick<vscode.QuickPickItem>, title: string, prompt: string): void {
  if (isOlderThan108) list.title = `${title}: ${prompt}`;
  else Object.assign(list, { prompt });
}
