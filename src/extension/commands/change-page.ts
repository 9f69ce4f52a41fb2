// Opens the page behind *Show Details*, and keeps the prepared changes that pages offer to apply.
import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { forecastPage } from '../stacks/model/plan-page';
import { showError } from '../ui/errors';
import { setTabIcon } from '../ui/older-editors';
import type { Command } from './command';
import type { Findings } from './forecast-text';

export const linkTo = (command: string, argument: object): string =>
  `command:swarmscope.${command}?${encodeURIComponent(JSON.stringify([argument]))}`;

const offers = new Map<string, () => Promise<unknown>>();

export interface Offer extends vscode.Disposable {
  readonly link: string;
}

/** Returns a link that calls `apply`, until the offer is disposed. A double click calls it only once. */
export function offerChange(apply: () => Promise<unknown>): Offer {
  const id = crypto.randomUUID();
  let running: Promise<unknown> | undefined;
  offers.set(id, () => (running ??= apply().finally(() => (running = undefined))));
  return { link: linkTo(applyOffer.id, { id }), dispose: () => offers.delete(id) };
}

export const applyOffer: Command = {
  id: 'applyChange',
  opens: false,
  async run(app, input) {
    const apply = offers.get(input.text('id') ?? '');
    return apply?.().catch((error: unknown) => void showError(app.log, error));
  },
};

/** Opens a tab for a plan's page, whose links may run the given commands. */
export function openPlanPanel(
  title: string,
  where: { readonly viewColumn: vscode.ViewColumn; readonly preserveFocus?: boolean },
  commands: readonly string[] = [],
): vscode.WebviewPanel {
  const panel = vscode.window.createWebviewPanel('swarmscope.plan', title, where, {
    // Scripts can't run despite this option: the plan page has none, and its content security policy forbids them.
    enableScripts: true,
    enableCommandUris: [applyOffer.id, ...commands].map((command) => `swarmscope.${command}`),
    localResourceRoots: [],
  });
  setTabIcon(panel, 'checklist');
  return panel;
}

export const presentTime = (): string =>
  new Date().toLocaleString(vscode.env.language, { dateStyle: 'medium', timeStyle: 'short' });

/** Shows a whole forecast. Its button closes the page, and calls `apply`. */
export function showChangePage(app: App, question: string, findings: Findings, apply: () => Promise<unknown>): void {
  const panel = openPlanPanel(t('Forecast for {0}', findings.swarm), { viewColumn: vscode.ViewColumn.Active });
  const offer = offerChange(() => {
    panel.dispose();
    return apply();
  });
  // The change belongs to this connection, so its page goes with it.
  const switching = app.onWillSwitch(() => panel.dispose());
  panel.onDidDispose(() => {
    offer.dispose();
    switching.dispose();
  });

  const options = { question, applyLink: offer.link, time: presentTime(), nonce: crypto.randomUUID() };
  panel.webview.html = forecastPage(findings, options);
}
