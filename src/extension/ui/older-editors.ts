import * as vscode from 'vscode';
import { plainText } from '../../views/model/markdown';

// What VS Code learned after the oldest version that package.json allows, each with what older ones get in its place.

const [major = 0, minor = 0] = vscode.version.split('.').map(Number);
const isOlderThan108 = major === 1 && minor < 108;

/** Gives an editor tab one of VS Code's own icons; before 1.108, where tabs take only pictures, the extension's. */
export function setTabIcon(panel: vscode.WebviewPanel, name: string): void {
  const extension = vscode.extensions.getExtension('swarmscope.swarmscope');
  const icon = isOlderThan108
    ? extension && vscode.Uri.joinPath(extension.extensionUri, 'media/icon.png')
    : new vscode.ThemeIcon(name);
  Object.assign(panel, { iconPath: icon });
}

/** Shows an error above the items of a pick; before 1.108, where picks have no such place, behind the title. */
export function showPickError(list: vscode.QuickPick<vscode.QuickPickItem>, title: string, error: string): void {
  showPickPrompt(list, title, isOlderThan108 ? error : `$(error) ${plainText(error)}`);
}

/** The same for a sentence that explains the pick. */
export function showPickPrompt(list: vscode.QuickPick<vscode.QuickPickItem>, title: string, prompt: string): void {
  if (isOlderThan108) list.title = `${title}: ${prompt}`;
  else Object.assign(list, { prompt });
}
