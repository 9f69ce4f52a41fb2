// The work on releases that runs in the trials' thread: a large stack's records take long to unpack and to compare.
import type { History } from '../../../../deploy/history';
import { readHistory } from '../../../../deploy/history';
import { listReleases } from '../../../../deploy/list-releases';
import { addProblems } from '../../../../deploy/plan';
import { listRollbackFacts, planRollback } from '../../../../deploy/plan-rollback';
import type { Rollback } from '../../../../deploy/rollback';
import type { SavedStates } from '../../../../deploy/saved-states';
import { defaultGate } from '../../../../problems/gate';
import type { Problem } from '../../../../problems/problem';
import type { ClusterView } from '../../../../stack/checks';
import { encodeRecord } from '../../../../stack/releases/record';
import type { ForecastOptions } from '../../../../trials/run/forecast/forecast-requests';
import type { PreparedChange } from '../../../../trials/run/prepared/prepare';
import { planForPage } from '../../../analysis/model/plan';
import type { EditorInputs } from '../../../analysis/model/request';

/** Returns a history without the parts that the caller has passed in. */
export async function unpackHistory(swarm: ClusterView, stack: string, savedStates: SavedStates | undefined) {
  const { cluster: _, saved, ...history } = readHistory(swarm, stack, savedStates);
  return { history, movesSaved: saved !== undefined };
}

export const listReleasesOfStack = async (swarm: ClusterView, stack: string, saved: SavedStates | undefined) =>
  listReleases(readHistory(swarm, stack, saved), false);

/** `problems` are those that only the real engine shows. */
export async function planRelease(inputs: EditorInputs, unwritten: History['unwritten'], problems: readonly Problem[]) {
  // The rules also have to know the releases that this run records first.
  const records = [...(inputs.cluster?.records ?? []), ...unwritten.map((record) => ({ Spec: encodeRecord(record) }))];
  return addProblems(await planForPage({ ...inputs, cluster: { ...inputs.cluster, records } }), problems);
}

export const planReleaseRollback = (
  rollback: Rollback,
  change: PreparedChange,
  problems: readonly Problem[],
  copy: Omit<ForecastOptions, 'requests'>,
) => planRollback(listRollbackFacts(rollback, change, problems), defaultGate, copy);
