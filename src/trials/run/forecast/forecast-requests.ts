import { byID } from '../../../observation/observation';
import type { ClusterView } from '../../../stack/checks';
import { copyCluster } from '../../copy/copy-cluster';
import { TrialCluster } from '../../copy/trial-cluster';
import type { Guess } from '../../plan/guesses';
import type { PlanOptions } from '../../plan/plan';
import type { MadeChange } from '../../plan/services';
import { joinVersionChanges } from '../../plan/version-changes';
import type { TriedChange } from '../change/result';
import { tryChange } from '../change/try-change';
import { changesOf } from './changes';
import { forecastScope } from './copy';
import type { WriteRequest } from './requests';
import { isRollback, subjectOf } from './requests';
import { sendToCopy } from './send';

export interface ForecastOptions
  extends Pick<PlanOptions, 'host' | 'profile' | 'signal' | 'registry' | 'withRegistryAuth' | 'translations'> {
  /** The swarm as `readCluster` reads it, with its tasks. */
  readonly cluster: ClusterView;
  readonly requests: readonly WriteRequest[];
}

/** Sends requests to a copy of the swarm, and reports what happened there. Throws if the copy can't answer. */
export async function tryForecast(options: ForecastOptions): Promise<TriedChange> {
  const { cluster, requests, host, profile, registry, signal } = options;
  const scope = forecastScope(cluster, requests);
  // A tag can move only if the change has asked a registry about it.
  const resolveImage = registry?.size ? 'always' : 'never';

  const guesses: Guess[] = [];
  for (;;) {
    const trial = await TrialCluster.open({ host, profile, ...scope.machines });
    try {
      const uncopied = await copyCluster(trial, scope.cluster);
      signal?.throwIfAborted();

      const context = { withRegistryAuth: true, ...options, resolveImage, uncopied, guesses } as const;
      const part = { services: scope.names, make: () => send(trial, cluster, requests) };
      const result = (await tryChange(trial, context, [part]))[0]!;
      signal?.throwIfAborted();

      if (result.guesses.length === 0) return result;
      guesses.push(...result.guesses);
    } finally {
      await trial.close();
    }
  }
}

async function send(trial: TrialCluster, cluster: ClusterView, requests: readonly WriteRequest[]): Promise<MadeChange> {
  const refusals = await sendToCopy(trial, cluster, requests);
  const kinds = requests.map((request) => subjectOf(request).kind);
  const changes = changesOf(cluster, requests).filter((_, index) => kinds[index] === 'services');
  const nameOf = (request: WriteRequest) => byID(cluster.services, subjectOf(request).id)?.Spec.Name ?? [];

  return {
    ...(refusals.length > 0 && { refusal: refusals.join('\n') }),
    requested: new Map(
      changes.map((change) => [change.name, { ...change, fields: joinVersionChanges(change.fields) }]),
    ),
    rolledBack: requests.filter(isRollback).flatMap(nameOf),
  };
}
