import * as vscode from 'vscode';
import { engineWords } from '../../views/model/forms/plain-words';
import { plainText } from '../../views/model/markdown';

/** The milliseconds after which the editor hides a notification. Errors with buttons are never hidden. */
const hideTime = 20_000;
/** The shortest time for which a warning or an error stays visible, in milliseconds. */
const minReadingTime = 4_000;

const methods = {
  information: 'showInformationMessage',
  warning: 'showWarningMessage',
  error: 'showErrorMessage',
} as const;

export type Severity = keyof typeof methods;
type Progress = vscode.Progress<{ message?: string; increment?: number }>;

let last: { readonly severity: Severity; readonly since: number } | undefined;
/** The time until which the last warning or error stays visible. */
let readBy = 0;
let queue: Promise<unknown> = Promise.resolve();
let nameObjects = (text: string): string => text;

/** Sets the function that replaces the IDs in a text by names. Called once at activation. */
export function setObjectNamer(namer: (text: string) => string): void {
  nameObjects = namer;
}

/**
 * Shows a notification at once, because it might no longer be true later, and returns the pressed button. The previous
 * one goes to the notification center, unless it is a warning that the user is still reading.
 */
export function notify(severity: Severity, text: string, ...buttons: string[]): Promise<string | undefined> {
  return new Promise((resolve) => {
    const show = (): void => {
      const own = { severity, since: Date.now() };
      last = own;
      if (severity !== 'information') readBy = own.since + minReadingTime;
      void vscode.window[methods[severity]](plainText(nameObjects(engineWords(text))), ...buttons).then((chosen) => {
        if (last === own) last = undefined;
        resolve(chosen);
      });
    };
    queue = queue.then(hidePrevious).then(show, show);
  });
}

/**
 * Shows a progress notification in place of the previous notification. The work starts at once, and its signal aborts
 * on *Cancel*. Work that ends within `delay` milliseconds shows nothing.
 */
export function notifyProgress<T>(
  { delay, ...options }: { readonly title: string; readonly cancellable?: boolean; readonly delay?: number },
  work: (progress: Progress, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const abort = new AbortController();
  let shown: Progress | undefined;
  let increment = 0;
  const report: Progress['report'] = (step) => {
    increment += step.increment ?? 0;
    shown?.report(step);
  };
  const result = work({ report }, abort.signal);
  let isOver = false;
  const over = Promise.allSettled([result]).then(() => (isOver = true));
  const show = (): void => {
    if (isOver) return;
    void vscode.window.withProgress(
      { ...options, location: vscode.ProgressLocation.Notification },
      (progress, token) => {
        token.onCancellationRequested(() => abort.abort());
        shown = progress;
        if (increment > 0) progress.report({ increment });
        return over;
      },
    );
  };
  const enqueue = (): void => {
    if (!isOver) queue = queue.then(hidePrevious).then(show, show);
  };
  if (delay) setTimeout(enqueue, delay);
  else enqueue();
  return result;
}

async function hidePrevious(): Promise<void> {
  const now = Date.now();
  if (!last || now < readBy || (now - last.since > hideTime && last.severity !== 'error')) return;

  // Hide all toasts, because an extension can't close a single notification.
  await vscode.commands.executeCommand('notifications.hideToasts');
  last = undefined;
}
