import * as vscode from 'vscode';
import { showError } from './errors';
import { notify } from './notify';

export interface Button {
  readonly label: string;
  readonly run: () => PromiseLike<unknown>;
}

/** Shows a notification, and runs the pressed button without making the caller wait. */
export function notifyWithButtons(
  log: vscode.LogOutputChannel,
  severity: Parameters<typeof notify>[0],
  message: string,
  buttons: readonly (Button | false | undefined)[],
): void {
  const offered = buttons.filter((button) => !!button);
  notify(severity, message, ...offered.map(({ label }) => label))
    .then((chosen) => offered.find(({ label }) => label === chosen)?.run())
    .catch((error: unknown) => showError(log, error));
}

/** Shows a modal confirmation, and returns true if the user accepts. */
export async function confirm(question: string, button: string, detail?: string): Promise<boolean> {
  const chosen = await vscode.window.showWarningMessage(question, { modal: true, ...(detail && { detail }) }, button);
  return chosen === button;
}
