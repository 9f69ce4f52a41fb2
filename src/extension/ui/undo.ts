import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { showError } from './errors';
import { notify } from './notify';

/** Shows a notification with an Undo button, without waiting for an answer. */
export function notifyWithUndo(
  log: vscode.LogOutputChannel,
  message: string,
  undo: () => Promise<unknown>,
  severity: 'information' | 'error' = 'information',
): void {
  const button = t('Undo');
  void notify(severity, message, button).then(async (chosen) => {
    if (chosen !== button) return;
    try {
      await undo();
    } catch (error) {
      await showError(log, error);
    }
  });
}

/** Shows a modal confirmation, and returns true if the user accepts. */
export async function confirm(question: string, button: string, detail?: string): Promise<boolean> {
  const chosen = await vscode.window.showWarningMessage(question, { modal: true, ...(detail && { detail }) }, button);
  return chosen === button;
}
