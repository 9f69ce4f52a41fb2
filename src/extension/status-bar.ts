import * as vscode from 'vscode';
import { moment } from '../views/model/age';
import { t } from '../views/model/l10n';
import { code } from '../views/model/markdown';
import { markText, speedText, statusText, untilNextMinute } from '../views/model/status';
import type { App } from './app';

/** One item: the cluster, and how its time goes; a click opens the time actions. */
export function registerStatusBar(app: App): void {
  const item = vscode.window.createStatusBarItem('swarmscope.status', vscode.StatusBarAlignment.Left, 10);
  item.name = t('Swarmscope: cluster and time');
  let next: ReturnType<typeof setTimeout> | undefined;
  const show = (): void => {
    clearTimeout(next);
    const { model } = app;
    const { real, file } = app;
    item.command = real === undefined ? 'swarmscope.timeActions' : 'swarmscope.realActions';
    const { guest } = app.session;
    item.text = file === undefined ? statusText(model, real, guest, app.copyOf) : `$(file) ${markText(app)}`;
    const lines = [
      real === undefined
        ? t('**Swarmscope** simulates this swarm.')
        : app.readOnly
          ? t('{0} is a real cluster.', code(real))
          : t('This is a **real** cluster: {0}. Your changes affect it.', code(real)),
    ];
    const past = model.clock?.present;
    if (guest) lines.push(t('Another window has this swarm: change it there, or close that window.'));
    if (file) lines.push(t('This swarm comes from a file. You can look at it, but not change it.'));
    if (past) {
      lines.push(
        t('This is the **past**. You can look at it, but not change it. The present is {0}.', code(moment(past))),
      );
    }
    if (model.clock) {
      lines.push(t('Cluster time: {0}', code(moment(model.now()))));
      if (!past)
        lines.push(model.clock.paused ? t('Time is paused.') : t('Time runs: {0}', speedText(model.clock.speed)));
    }
    if (model.state === 'failed') lines.push(code(model.failure));
    if (real === undefined) lines.push(t('Click to pause, step or change the speed.'));
    item.tooltip = new vscode.MarkdownString(lines.join('\n\n'));
    item.accessibilityInformation = { label: item.text.replace(/\$\([^)]*\)/g, '').trim(), role: 'button' };
    item.backgroundColor =
      model.state === 'failed'
        ? new vscode.ThemeColor('statusBarItem.errorBackground')
        : real === undefined && !past && !file
          ? undefined
          : new vscode.ThemeColor('statusBarItem.warningBackground');
    // Any YAML file or script loads the extension. The item waits until the user opens a swarm.
    if (model.state !== 'stopped') item.show();
    const delay = real === undefined ? untilNextMinute(model) : undefined;
    if (delay !== undefined) next = setTimeout(show, delay);
  };
  show();
  registerAccess(app);
  app.context.subscriptions.push(item, { dispose: app.model.onDidChange(show) }, { dispose: () => clearTimeout(next) });
}

/** Shows whether the connection to a real swarm is read only; a click switches that. */
function registerAccess(app: App): void {
  const item = vscode.window.createStatusBarItem('swarmscope.access', vscode.StatusBarAlignment.Left, 9.5);
  item.name = t('Swarmscope: access to the real swarm');
  const show = (): void => {
    const { real, readOnly } = app;
    if (real === undefined) {
      item.hide();
      return;
    }
    item.text = readOnly ? `$(lock) ${t('READ ONLY')}` : `$(unlock) ${t('CHANGES ALLOWED')}`;
    item.tooltip = readOnly
      ? t('Swarmscope only reads {0}. Click to allow changes.', real)
      : t('Swarmscope may change {0}. Click to make the connection read only.', real);
    item.command = readOnly ? 'swarmscope.allowChanges' : 'swarmscope.makeReadOnly';
    item.backgroundColor = readOnly ? undefined : new vscode.ThemeColor('statusBarItem.warningBackground');
    item.accessibilityInformation = { label: item.tooltip, role: 'button' };
    item.show();
  };
  app.context.subscriptions.push(item, { dispose: app.model.onDidChange(({ clock }) => clock && show()) });
}
