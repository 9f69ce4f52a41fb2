// The work on releases that runs in the trials' thread: a large stack's records take long to unpack and to compare.
import { EngineClient } from '../../../../client/engine-client';
import type { History } from '../../../../deploy/history';
import { readHistory } from '../../../../deploy/history';
import { listReleases } from '../../../../deploy/list-releases';
import { addProblems } from '../../../../deploy/plan';
import { listRollbackFacts, planRollback } from '../../../../deploy/plan-rollback';
import type { Rollback } from '../../../../deploy/rollback';
import type { SavedStates } from '../../../../deploy/saved-states';
import { LogReader } from '../../../../observation/logs';
import { defaultGate } from '../../../../problems/gate';
import type { Problem } from '../../../../problems/problem';
import type { ClusterView } from '../../../../stack/checks';
import { encodeRecord } from '../../../../stack/releases/record';
import { addHostsInUse } from '../../../../trials/analysis/hosts-in-use';
import type { ForecastOptions } from '../../../../trials/run/forecast/forecast-requests';
import type { PreparedChange } from '../../../../trials/run/prepared/prepare';
import { planForPage } from '../../../analysis/model/plan';
import type { EditorInputs } from '../../../analysis/model/request';
import type { LentTransport } from '../../../thread/lent-transport';
import { borrowTransport } from '../../../thread/lent-transport';

/** Returns a history without the parts that the caller has passed in. */
export async function unpackHistory(swarm: ClusterView, stack: string, savedStates: SavedStates | undefined) {
  const { cluster: _, saved, ...history } = readHistory(swarm, stack, savedStates);
  return { history, movesSaved: saved !== undefined };
}

export const listReleasesOfStack = async (swarm: ClusterView, stack: string, saved: SavedStates | undefined) =>
  listReleases(readHistory(swarm, stack, saved), false);

/** What only the real swarm adds to a plan. */
interface RealFacts {
  readonly transport: LentTransport;
  readonly unwritten: History['unwritten'];
  readonly problems: readonly Problem[];
  /** The addresses of the user's sites. */
  readonly urls: readonly string[];
}

export async function planRelease(inputs: EditorInputs, { transport, unwritten, problems, urls }: RealFacts) {
  // The rules also have to know the releases that this run records first.
  const records = [...(inputs.cluster?.records ?? []), ...unwritten.map((record) => ({ Spec: encodeRecord(record) }))];
  const cluster = { ...inputs.cluster, records };
  const plan = addProblems(await planForPage({ ...inputs, cluster }), problems);

  const readLogs = new LogReader(new EngineClient(borrowTransport(transport))).readAll;
  return addHostsInUse(plan, { cluster, urls, readLogs });
}

export const planReleaseRollback = (
  rollback: Rollback,
  change: PreparedChange,
  problems: readonly Problem[],
  copy: Omit<ForecastOptions, 'requests'>,
) => planRollback(listRollbackFacts(rollback, change, problems), defaultGate, copy);
