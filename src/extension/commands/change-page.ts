// Opens the page behind *Show Details*, and keeps the prepared changes that pages offer to apply.
import * as vscode from 'vscode';
import type { JudgedPlan } from '../../trials/plan/plan';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { PlanLayout } from '../stacks/model/plan-layout';
import { forecastPage } from '../stacks/model/plan-page';
import { trials } from '../thread/trials';
import { showError } from '../ui/errors';
import type { Command } from './command';
import type { Confirmation } from './confirm-write';
import type { ForecastFacts } from './forecast-text';

export const linkTo = (command: string, argument: object): string =>
  `command:swarmscope.${command}?${encodeURIComponent(JSON.stringify([argument]))}`;

export const linkToLine = (file: vscode.Uri, line: number): string =>
  linkTo('openPlace', { file: file.toString(), line });

/** Lays out the map of a plan's page. If that fails, the page still lists all connections. */
export async function mapOfPlan({ log }: App, { compared }: JudgedPlan): Promise<PlanLayout> {
  if (!compared || compared.connections.length + compared.changes.length === 0) return undefined;

  return trials.run('layOutPlan', { compared }).catch((error: unknown) => void log.error(String(error)));
}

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
    enableCommandUris: [applyOffer.id, 'openPlace', ...commands].map((command) => `swarmscope.${command}`),
    enableFindWidget: true,
    localResourceRoots: [],
  });
  panel.iconPath = new vscode.ThemeIcon('checklist');
  return panel;
}

export const presentTime = (): string =>
  new Date().toLocaleString(vscode.env.language, { dateStyle: 'medium', timeStyle: 'short' });

/** Shows a whole forecast. Its button closes the page, and calls `apply`. */
export function showChangePage(
  app: App,
  { question, button }: Pick<Confirmation, 'question' | 'button'>,
  facts: ForecastFacts,
  apply: () => Promise<unknown>,
): void {
  const panel = openPlanPanel(t('Forecast of the change to {0}', facts.swarm), {
    viewColumn: vscode.ViewColumn.Active,
  });
  const offer = offerChange(() => {
    panel.dispose();
    return apply();
  });
  // The change belongs to this connection, so its page goes with it.
  const switching = app.onWillSwitch(() => panel.dispose());
  let isOpen = true;
  panel.onDidDispose(() => {
    isOpen = false;
    offer.dispose();
    switching.dispose();
  });

  const lineUrl = (path: string, line: number) => linkToLine(vscode.Uri.file(path), line);
  const options = {
    question,
    action: button,
    lineUrl,
    applyLink: offer.link,
    time: presentTime(),
    nonce: crypto.randomUUID(),
  };
  panel.webview.html = forecastPage(facts, options);

  if (typeof facts.forecast === 'string') return;
  void mapOfPlan(app, facts.forecast).then((map) => {
    if (map && isOpen) panel.webview.html = forecastPage(facts, { ...options, map });
  });
}
