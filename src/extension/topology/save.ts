import * as vscode from 'vscode';
import { fromBase64 } from '../../simulation/runtime/base64';
import { t } from '../../views/model/l10n';
import { notify } from '../ui/notify';

/** Prompts for a path and saves the topology there. `data` is SVG text, or a PNG in base64. */
export async function savePicture(format: 'svg' | 'png', data: string): Promise<void> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const name = `map.${format}`;
  const uri = await vscode.window.showSaveDialog({
    title: t('Save the picture'),
    filters: format === 'svg' ? { SVG: ['svg'] } : { PNG: ['png'] },
    ...(folder && { defaultUri: vscode.Uri.joinPath(folder, name) }),
  });
  if (!uri) return;
  await vscode.workspace.fs.writeFile(uri, format === 'svg' ? new TextEncoder().encode(data) : fromBase64(data));
  const open = t('Open');
  const saved = t('The picture is saved in {0}.', vscode.workspace.asRelativePath(uri));
  void notify('information', saved, open).then((chosen) => {
    if (chosen === open) void vscode.commands.executeCommand('vscode.open', uri);
  });
}
