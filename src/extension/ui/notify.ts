import * as vscode from 'vscode';
import { plainText } from '../../views/model/markdown';

/** The editor hides a notification after this time, except for an error with buttons; milliseconds. */
const onScreen = 20_000;
/** A warning or an error stays at least this long. */
const toRead = 4_000;

const methods = {
  information: 'showInformationMessage',
  warning: 'showWarningMessage',
  error: 'showErrorMessage',
} as const;

type Severity = keyof typeof methods;

let last: { readonly severity: Severity; readonly since: number } | undefined;
let turn: Promise<unknown> = Promise.resolve();

/** Shows one notification at a time, and gives the pressed button. The one before keeps its buttons behind the status bar's bell. */
export function notify(severity: Severity, text: string, ...buttons: string[]): Promise<string | undefined> {
  return new Promise((resolve) => {
    const show = (): void => {
      const own = { severity, since: Date.now() };
      last = own;
      void vscode.window[methods[severity]](plainText(text), ...buttons).then((chosen) => {
        if (last === own) last = undefined;
        resolve(chosen);
      });
    };
    turn = turn.then(makeRoom).then(show, show);
  });
}

async function makeRoom(): Promise<void> {
  if (!last) return;
  const age = Date.now() - last.since;
  if (age > onScreen && last.severity !== 'error') return;
  if (age < toRead && last.severity !== 'information') await new Promise((done) => setTimeout(done, toRead - age));
  // An extension can't close a single notification.
  if (last) await vscode.commands.executeCommand('notifications.hideToasts');
}
