// Tells the user which connections a change has broken.
import * as vscode from 'vscode';
import { brokenByChangeText, unsettledCode } from '../../views/connections/broken';
import type { ConnectionsState } from '../../views/connections/live-connections';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { takeBackButton } from '../timeline/undo';
import type { Button } from './buttons';
import { notifyWithButtons } from './buttons';
import { showError } from './errors';

/** In wall milliseconds. */
const settling = { timeout: 15_000, interval: 200 };

/** The connections before the change that is being sent, until its progress takes over the report. */
const unreported = new WeakMap<App, ConnectionsState>();

/**
 * Runs `send`, which adds the IDs of the services that it changes to its argument. If it shows no progress, as for a
 * removal, a notification names the broken connections afterwards.
 */
export async function reportingConnections<T>(app: App, send: (changed: string[]) => Promise<T>): Promise<T> {
  const before = app.connections.state;
  const changed: string[] = [];
  unreported.set(app, before);

  try {
    return await send(changed);
  } finally {
    if (unreported.delete(app) && changed.length > 0) {
      const takeBack = takeBackButton(app);
      brokenSince(app, before, changed)
        .then((broken) =>
          broken ? notifyWithButtons(app.log, 'warning', broken, connectionButtons(takeBack)) : undefined,
        )
        .catch((error: unknown) => showError(app.log, error));
    }
  }
}

/** Returns the connections before the current change. The caller then has to report the broken ones. */
export function takeConnectionsBefore(app: App): ConnectionsState {
  const before = unreported.get(app) ?? app.connections.state;
  unreported.delete(app);
  return before;
}

/** Waits for a trial, and returns the sentence about a change's broken connections, or '' if it has none. */
export async function brokenSince(app: App, before: ConnectionsState, ids: readonly string[]): Promise<string> {
  const after = await settledConnections(app);
  if (app.model.clock?.present || after.status === 'unknown') return '';
  if (after.status === 'failed') return after.note;

  const services = app.model.objects.services.values();
  const changedIDs = new Set(ids);
  return brokenByChangeText({
    before: before.status === 'current' || before.status === 'outdated' ? before.tried : undefined,
    after: after.tried,
    changed: new Set(services.filter(({ ID }) => changedIDs.has(ID)).map(({ Spec }) => Spec.Name)),
  });
}

/** Returns the current results. If a failure waits for its services to settle, this waits a little for its decision. */
async function settledConnections({ connections }: App): Promise<ConnectionsState> {
  await connections.whenCurrent();

  const end = Date.now() + settling.timeout;
  while (connections.state.tried.some(({ code }) => code === unsettledCode) && Date.now() < end) {
    await new Promise((done) => setTimeout(done, settling.interval));
  }
  return connections.state;
}

export function connectionButtons(takeBack: Button | undefined): (Button | false | undefined)[] {
  const run = () => vscode.commands.executeCommand('swarmscope.showTopology', { view: 'connections' });
  return [!isMapInView() && { label: t('Show Map'), run }, takeBack];
}

/** The editor puts a prefix before a tab's type. */
const isMapInView = (): boolean =>
  vscode.window.tabGroups.all.some(
    ({ activeTab }) =>
      activeTab?.input instanceof vscode.TabInputWebview && activeTab.input.viewType.endsWith('swarmscope.topology'),
  );
