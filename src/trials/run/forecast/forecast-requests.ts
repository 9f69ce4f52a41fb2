import { byID } from '../../../observation/observation';
import type { ClusterView } from '../../../stack/checks';
import type { TrialCluster } from '../../copy/trial-cluster';
import { withCopy } from '../../copy/with-copy';
import type { ChangeContext } from '../../plan/context';
import type { TrialSettings } from '../../plan/inputs';
import type { MadeChange } from '../../plan/services';
import { joinVersionChanges } from '../../plan/version-changes';
import type { TriedChange } from '../change/result';
import { tryChange } from '../change/try-change';
import { changesOf } from './changes';
import { forecastScope } from './copy';
import type { WriteRequest } from './requests';
import { isRollback, subjectOf } from './requests';
import { sendToCopy } from './send';

export interface ForecastOptions extends TrialSettings, Pick<ChangeContext, 'skipsConnections'> {
  /** The swarm as `readCluster` reads it, with its tasks. */
  readonly cluster: ClusterView;
  readonly requests: readonly WriteRequest[];
  /** Acts on the copy once it has got the requests, before any guess applies. */
  readonly afterSending?: ((trial: TrialCluster) => Promise<unknown>) | undefined;
}

/** Sends requests to a copy of the swarm, and reports what happened there. Throws if the copy can't answer. */
export function tryForecast(options: ForecastOptions): Promise<TriedChange> {
  const { cluster, requests, registry, signal } = options;
  const { names, ...scope } = forecastScope(cluster, requests);
  // A tag can move only if the change has asked a registry about it.
  const resolveImage = registry?.size ? 'always' : 'never';

  return withCopy({ ...options, ...scope }, async ({ trial, uncopied, guesses, assume }) => {
    signal?.throwIfAborted();

    const context = { withRegistryAuth: true, ...options, resolveImage, uncopied, guesses } as const;
    const part = { services: names, make: () => send(trial, options) };
    const result = (await tryChange(trial, context, [part]))[0]!;
    signal?.throwIfAborted();

    assume({ guesses: result.guesses });
    return result;
  });
}

async function send(trial: TrialCluster, { cluster, requests, afterSending }: ForecastOptions): Promise<MadeChange> {
  const refusals = await sendToCopy(trial, cluster, requests);
  await afterSending?.(trial);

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
