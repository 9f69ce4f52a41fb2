import * as vscode from 'vscode';
import { outageTexts } from '../../views/model/connection';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { notify } from './notify';

/** Names the cause of the current outage and the data's age, and offers the next steps. */
export async function notifyOutage({ model, real }: App): Promise<void> {
  const text = outageTexts(model.connection)?.text;
  if (text === undefined) return;
  const commands = new Map([[t('Diagnose'), 'diagnose']]);
  if (real !== undefined)
    commands.set(t('Reconnect'), 'reconnect').set(t('Return to the Simulation'), 'disconnectReal');
  const chosen = await notify('warning', real === undefined ? text : t('{0}: {1}', real, text), ...commands.keys());
  if (chosen) await vscode.commands.executeCommand(`swarmscope.${commands.get(chosen)}`);
}

/** Notifies the user when a real swarm's outage begins and ends. Returns the unsubscribe function. */
export function announceOutages(app: App): () => void {
  let hadOutage = false;
  return app.model.onDidChange(() => {
    const { kind, outage } = app.model.connection;
    const { real } = app;
    if (real !== undefined && outage && !hadOutage) void notifyOutage(app);
    if (real !== undefined && kind === 'current' && hadOutage)
      void notify('information', t('{0} is reachable again. The views are up to date.', real));
    hadOutage = outage !== undefined;
  });
}

/**
 * Keeps the outage banner of a webview up to date. Its page sends `ready`, passes each `outage` message to
 * `showOutage`, and sends `diagnose` when the banner's button is pressed.
 */
export function followOutage({ model }: App, webview: vscode.Webview): vscode.Disposable {
  let shown = '';
  const post = (): void => {
    const text = outageTexts(model.connection)?.text ?? '';
    if (text !== shown) void webview.postMessage({ kind: 'outage', text, title: t('Diagnose') });
    shown = text;
  };
  const receiving = webview.onDidReceiveMessage((message: { readonly kind?: unknown } | null) => {
    if (message?.kind === 'diagnose') void vscode.commands.executeCommand('swarmscope.diagnose');
    if (message?.kind !== 'ready') return;
    shown = '';
    post();
  });
  return vscode.Disposable.from(receiving, { dispose: model.onDidChange(post) });
}
