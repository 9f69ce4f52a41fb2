import { isEqual } from 'es-toolkit/predicate';
import * as vscode from 'vscode';
import { formatDateTime } from '../views/model/age';
import { outageTexts } from '../views/model/connection';
import { t } from '../views/model/l10n';
import { escapeMarkdown, markdownCode } from '../views/model/markdown';
import { noSwarmsText, speedText, statusText, untilNextMinute, viewTitleMarks } from '../views/model/status';
import type { App } from './app';
import { announceOutages } from './ui/outage';

/** A temporary state, such as an update, shown at the end of the status bar item. The item's menu offers `command`. */
export interface StatusPart {
  readonly icon: string;
  readonly text: string;
  readonly command: vscode.Command;
}

const parts = new Map<string, StatusPart>();
let redraw = (): void => {};

export function setStatusPart(key: string, part: StatusPart | undefined): void {
  if (isEqual(part, parts.get(key))) return;
  if (part) parts.set(key, part);
  else parts.delete(key);
  redraw();
}

/** Returns a status bar menu entry for each temporary state, such as a running update. */
export const statusActions = () =>
  [...parts.values()].map(({ icon, command: { title, command, arguments: given = [] } }) => ({
    label: `$(${icon}) ${title}`,
    run: async () => vscode.commands.executeCommand(command, ...given),
  }));

/**
 * Registers the extension's only status bar item. It names the swarm and its time or access mode, and a click opens
 * their menu.
 */
export function registerStatusBar(app: App): void {
  const item = vscode.window.createStatusBarItem('swarmscope.status', vscode.StatusBarAlignment.Left, 10);
  item.name = 'Swarmscope';
  let next: ReturnType<typeof setTimeout> | undefined;
  const show = (): void => {
    clearTimeout(next);
    const { model } = app;
    const { real, file } = app;
    item.command = real === undefined ? 'swarmscope.timeActions' : 'swarmscope.realActions';
    const { guest } = app.session;
    const outage = outageTexts(model.connection);
    const diagnose = { title: t('Diagnose'), command: 'swarmscope.diagnose' };
    if (outage) parts.set('outage', { icon: 'pulse', text: diagnose.title, command: diagnose });
    else parts.delete('outage');
    const access = app.readOnly ? `$(lock) ${t('READ ONLY')}` : `$(unlock) ${t('CHANGES ALLOWED')}`;
    item.text = [
      file === undefined ? statusText(model, real, guest, app.copyOf) : `$(file) ${viewTitleMarks(app)}`,
      ...(real === undefined ? [] : [access]),
      ...[...parts.values()].map(({ icon, text }) => `$(${icon}) ${text}`),
    ].join(' ');
    const lines = [
      real === undefined
        ? t('**Swarmscope** simulates this swarm.')
        : app.readOnly
          ? t('Swarmscope has read-only access to {0}. Click to allow changes.', markdownCode(app.realLabel ?? real))
          : t(
              'Swarmscope may change {0}. Click to make the connection read-only.',
              markdownCode(app.realLabel ?? real),
            ),
    ];
    const past = model.clock?.present;
    if (model.era !== '1.12') lines.push(noSwarmsText(model.era));
    if (guest) lines.push(t('Another window controls this swarm. Make your change there, or close that window.'));
    if (file) lines.push(t('This swarm comes from a file. You can look at it, but not change it.'));
    if (past) {
      lines.push(
        t(
          'You are viewing an **earlier moment** of the swarm, which is read-only. The current simulated time is {0}.',
          markdownCode(formatDateTime(past)),
        ),
      );
    }
    if (model.clock) {
      lines.push(t('Simulated time: {0}', markdownCode(formatDateTime(model.now()))));
      if (!past)
        lines.push(
          model.clock.paused ? t('Time is paused.') : t('Simulation speed: {0}', speedText(model.clock.speed)),
        );
    }
    if (outage) lines.unshift(`**${escapeMarkdown(outage.text)}**`);
    else if (model.state === 'failed') lines.push(markdownCode(model.failure));
    if (real === undefined) lines.push(t('Click to pause the simulated time, advance it or change its speed.'));
    item.tooltip = new vscode.MarkdownString(lines.join('\n\n'));
    item.accessibilityInformation = { label: item.text.replace(/\$\([^)]*\)/g, '').trim(), role: 'button' };
    item.backgroundColor =
      outage || model.state === 'failed'
        ? new vscode.ThemeColor('statusBarItem.errorBackground')
        : real === undefined && !past && !file
          ? undefined
          : new vscode.ThemeColor('statusBarItem.warningBackground');
    // Any YAML file or script activates the extension, so the item stays hidden until the user opens a swarm.
    if (model.state !== 'stopped' || parts.size > 0) item.show();
    const delay = real === undefined ? untilNextMinute(model) : undefined;
    if (delay !== undefined) next = setTimeout(show, delay);
  };
  redraw = show;
  show();
  app.context.subscriptions.push(
    item,
    { dispose: app.model.onDidChange(show) },
    { dispose: () => clearTimeout(next) },
    { dispose: announceOutages(app) },
  );
}
