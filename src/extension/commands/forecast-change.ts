// Prepares a change to a real swarm and tries it on a copy, with progress.

import * as vscode from 'vscode';
import { profileFor } from '../../api';
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import type { AppliedChange } from '../../deploy/writes/apply';
import type { RegistryAnswers } from '../../stack/change/registry';
import type { ClusterView } from '../../stack/checks';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { TrialSettings } from '../../trials/plan/inputs';
import type { JudgedPlan } from '../../trials/plan/plan';
import type { Change } from '../../trials/run/prepared/changes';
import { changesOf } from '../../trials/run/prepared/changes';
import type { PreparedChange } from '../../trials/run/prepared/prepare';
import { preparedRequests, removesRecord } from '../../trials/run/prepared/prepare';
import { outageTexts } from '../../views/model/connection';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { timers } from '../cluster/simulation';
import { reportWaitIn } from '../stacks/trial-progress';
import { trials } from '../thread/trials';
import { notifyProgress } from '../ui/notify';
import { knownObjects } from './change-texts';
import type { ForecastFacts } from './forecast-text';

export interface CopyOptions extends Pick<TrialSettings, 'profile' | 'state' | 'onWait'> {
  readonly cluster: ClusterView;
  readonly signal: AbortSignal;
}

/** A prepared change, with the means to show it. */
export interface Proposal<T> {
  readonly change: PreparedChange<T>;
  /** Lists the changed settings. `cluster` supplies the names of networks and configs. */
  readonly changes: (cluster: ClusterView) => readonly Change[];
  /** Tries the change on a copy. A text in its place says why the change can have no forecast. */
  readonly forecast: ((copy: CopyOptions) => Promise<JudgedPlan>) | string;
  /** Sends the change with its own progress. */
  readonly send?: () => Promise<AppliedChange<T>>;
  /** A warning that depends on the prepared steps. It replaces that of the confirmation. */
  readonly warning?: string;
  /** Lines that name the change's files. */
  readonly notes?: readonly string[];
}

/** Returns undefined if the user cancels. When `signal` aborts, it stops waiting for registries, and still finishes. */
export type Prepare<T> = (signal?: AbortSignal) => Promise<Proposal<T> | undefined>;

export interface Forecasted<T> extends Pick<ForecastFacts, 'changes' | 'forecast'> {
  readonly proposal: Proposal<T>;
  /** The swarm that the forecast rests on. */
  readonly cluster?: ClusterView;
}

/** Proposes a change whose requests go to the copy as they are. */
export function requestsProposal<T>(change: PreparedChange<T>, registry?: RegistryAnswers): Proposal<T> {
  const steps = change.steps.filter((step) => !removesRecord(step));
  const requests = preparedRequests({ ...change, steps });
  return {
    change,
    changes: (cluster) => changesOf(steps, cluster),
    forecast: (copy) =>
      trials.run('forecastRequests', { ...copy, requests, registry, host: timers, translations: vscode.l10n.bundle }),
  };
}

/** The editor keeps a notification for a moment, so without a delay, that of a quick forecast would stand beside its dialog. */
export const forecastProgress = ({ real = t('the simulated swarm') }: App) => ({
  title: t('Testing the change on a copy of {0} (Cancel continues without this forecast)', real),
  cancellable: true,
  delay: 500,
});

/** Returns the reason in place of a forecast if the trial fails, or as soon as the user cancels it. */
export function forecastOrReason(tryOnCopy: () => Promise<JudgedPlan | string>, signal: AbortSignal) {
  const reason = t('you cancelled the test of this change.');
  if (signal.aborted) return Promise.resolve(reason);

  const skipped = new Promise<string>((resolve) => signal.addEventListener('abort', () => resolve(reason)));
  return Promise.race([skipped, tryOnCopy().catch(messageOf)]);
}

/** If the trial fails or the user doesn't wait for it, the result has the reason in place of a forecast. */
export function forecastChange<T>(app: App, client: EngineClient, prepare: Prepare<T>) {
  return notifyProgress(forecastProgress(app), async (progress, signal): Promise<Forecasted<T> | undefined> => {
    trials.prepare();
    const proposal = await prepare(signal);
    if (!proposal) return undefined;

    let cluster: ClusterView | undefined;
    const tryOnCopy = async () => {
      if (typeof proposal.forecast === 'string') return proposal.forecast;
      const outage = outageTexts(app.model.connection);
      if (outage) return outage.text;

      signal.throwIfAborted();
      const read = await readCluster(client);
      signal.throwIfAborted();
      cluster = read;
      return proposal.forecast({ cluster, profile: profileFor(read.engine), signal, onWait: reportWaitIn(progress) });
    };
    const forecast = await forecastOrReason(tryOnCopy, signal);
    return { proposal, cluster, forecast, changes: proposal.changes(cluster ?? knownObjects(app)) };
  });
}
