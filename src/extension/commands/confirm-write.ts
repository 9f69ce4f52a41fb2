// Asks the user to confirm each write to a real swarm, and shows the write's effect on a simulated copy of that swarm.
import * as vscode from 'vscode';
import type { ProfileName } from '../../api';
import { profileFor } from '../../api';
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import type { ClusterView } from '../../stack/checks';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { Change } from '../../trials/forecast/changes';
import { changesOf, deploymentChanges } from '../../trials/forecast/changes';
import type { Forecast } from '../../trials/forecast/forecast';
import { requestsOf } from '../../trials/forecast/requests';
import type { PlanOptions } from '../../trials/plan/plan';
import { queryRegistries } from '../../trials/plan/registry';
import { outageTexts } from '../../views/model/connection';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { timers } from '../cluster/simulation';
import { trials } from '../thread/trials';
import { confirm } from '../ui/undo';
import type { Findings } from './forecast-text';
import { forecastText } from './forecast-text';

/**
 * A function that changes a swarm. It is run an extra time for the forecast, so it must have no side effects besides
 * its requests.
 */
export type Write<T = unknown> = (client: EngineClient) => Promise<T>;

export interface Confirmation {
  readonly question: string;
  readonly button?: string;
  /** A warning shown above the forecast. A change with a warning needs confirmation in the simulation too. */
  readonly warning?: string;
  /** True if a program called the command. No confirmation is shown then. */
  readonly isProgram?: boolean;
}

/** Returns true if `write` may run: the user accepts its forecast, or the change needs no confirmation. */
export async function confirmWrite(
  app: App,
  client: EngineClient,
  { question, button = t('Continue'), warning, isProgram }: Confirmation,
  write: Write,
): Promise<boolean> {
  if (isProgram) return true;
  if (app.real === undefined) return warning === undefined || confirm(question, button, warning);
  const findings = await tryOnCopy(app, client, async (options, show) => {
    const requests = await requestsOf(client, write);
    show(changesOf(options.cluster, requests));
    return trials.run('forecast', { ...options, requests });
  });
  return confirm(question, button, forecastText(app.real, findings, warning === undefined ? [] : [warning]));
}

/** Runs `write` if `confirmWrite` allows it, and otherwise returns undefined. */
export async function sendWrite<T>(app: App, client: EngineClient, confirmation: Confirmation, write: Write<T>) {
  return (await confirmWrite(app, client, confirmation, write)) ? write(client) : undefined;
}

export const undoConfirmation = (): Confirmation => ({ question: t('Undo the change?'), button: t('Undo') });

/** Sends the requests that revert a change. On a real swarm, they need a confirmation like any others. */
export const undoWrite = <T>(app: App, client: EngineClient, write: Write<T>) =>
  sendWrite(app, client, undoConfirmation(), write);

/**
 * Asks the user to confirm `docker stack deploy` on a real swarm, and shows its forecast. `notes` appear above the
 * forecast.
 */
export async function confirmDeployment(
  app: App,
  client: EngineClient,
  deployment: Pick<PlanOptions, 'stack' | 'loaded' | 'prune' | 'read'>,
  notes: readonly string[],
): Promise<boolean> {
  const { stack, loaded, prune } = deployment;
  const findings = await tryOnCopy(app, client, async (options, show) => {
    show(deploymentChanges(options.cluster, loaded.config, stack, prune));
    const registry = await queryRegistries(client, loaded.config, options.cluster);
    // Assume that registry logins are sent, because the editor offers that when it deploys.
    const more = { registry, withRegistryAuth: true, translations: vscode.l10n.bundle };
    return trials.run('forecastDeployment', { ...options, ...deployment, ...more });
  });
  return confirm(t('Deploy the stack {0}?', stack), t('Deploy'), forecastText(app.real ?? '', findings, notes));
}

/** The milliseconds for which a dialog waits for its forecast. */
const timeLimit = 5_000;

interface CopyOptions {
  readonly cluster: ClusterView;
  readonly profile: ProfileName;
  readonly host: typeof timers;
  readonly signal: AbortSignal;
}

/**
 * Reads the swarm, and tries the change on a simulated copy. If that fails or takes too long, the result has the reason
 * instead of a forecast.
 */
async function tryOnCopy(
  { model }: App,
  client: EngineClient,
  trial: (options: CopyOptions, show: (changes: readonly Change[]) => void) => Promise<Forecast>,
): Promise<Findings> {
  const outage = outageTexts(model.connection);
  if (outage) return { changes: [], forecast: outage.text };
  const abort = new AbortController();
  const { signal } = abort;
  const timer = setTimeout(() => abort.abort(), timeLimit);
  const late = new Promise<string>((resolve) => {
    signal.onabort = () => resolve(t('the copy of the swarm took more than five seconds.'));
  });
  let changes: readonly Change[] = [];
  const run = async () => {
    trials.prepare();
    const cluster = await readCluster(client);
    signal.throwIfAborted();
    return trial({ cluster, profile: profileFor(cluster.engine), host: timers, signal }, (found) => (changes = found));
  };
  const where = { location: vscode.ProgressLocation.Window, title: t('Trying the change on a copy of the swarm') };
  const forecast = await vscode.window.withProgress(where, () => Promise.race([late, run().catch(messageOf)]));
  clearTimeout(timer);
  return { changes, forecast };
}
