// Decides how much work a release needs. A stack that runs it already, and is well, needs none.
import { isEqual } from 'es-toolkit/predicate';
import type { ConfigSpec } from '../api';
import { sameSpec } from '../simulation/swarm/orchestrator/spec-equality';
import { isGood } from '../stack/releases/facts';
import type { CreatedObject, ReleaseRecord } from '../stack/releases/record';
import { isSameState } from '../stack/releases/state';
import type { PreparedChange, Step } from '../trials/run/prepared/prepare';
import type { History } from './history';
import { timeOf } from './history';
import type { Look } from './look';
import { describeBefore } from './look';
import type { Release } from './release';

interface Circumstances {
  readonly sender: string;
  /** The manager's ID of each running image that has no digest, by service. */
  readonly builds: ReadonlyMap<string, string>;
  readonly look: Look;
}

export function describeRelease(
  release: Release,
  change: PreparedChange,
  { sender, builds, look }: Circumstances,
): ReleaseRecord {
  const { history, state, versions, details } = release;
  const { stack, cluster, records } = history;
  const before = records.at(-1);
  const number = (before?.number ?? 0) + 1;

  const created = change.steps.flatMap(({ action, kind, name }): CreatedObject[] => {
    if (action !== 'create' || (kind !== 'networks' && kind !== 'secrets' && kind !== 'configs')) return [];

    const version = versions.find((one) => one.kind === kind && one.name === name && one.declared !== name);
    return [{ kind, name, release: number, versionOf: version?.declared }];
  });

  return {
    ...details,
    stack,
    number,
    sender,
    time: timeOf(cluster),
    written: 'partly',
    verdict: 'unseen',
    before: describeBefore(history, look),
    services: [...state],
    earlierBuilds: Object.fromEntries([...builds].filter(([name]) => history.state.some(({ Name }) => Name === name))),
    created: [...(before?.created ?? []).filter(({ kind, name }) => exists(history, kind, name)), ...created],
  };
}

const exists = ({ cluster }: History, kind: CreatedObject['kind'], name: string): boolean =>
  kind === 'networks'
    ? (cluster.networks ?? []).some(({ Name }) => Name === name)
    : (cluster[kind] ?? []).some(({ Spec }) => Spec.Name === name);

/** `history` is the reading without the look's verdict, because only a wait makes a release good for its own run. */
export function listNeeds(
  { records, state, unwritten }: Pick<History, 'records' | 'state' | 'unwritten'>,
  record: ReleaseRecord,
  steps: readonly Step[],
  look: Look,
  alwaysWaits: boolean,
) {
  const newest = records.at(-1);
  const changesStack = !isSameState(state, record.services) || steps.some(changesObject);

  const isRecorded =
    newest !== undefined &&
    isGood(newest) &&
    !newest.isFound &&
    unwritten.length === 0 &&
    record.restores === undefined &&
    isEqual([newest.defaulted, newest.given ?? record.given], [record.defaulted, record.given]);
  const runsJob = steps.some(({ name }) => look.jobs.has(name));
  const hasOpenResult = newest !== undefined && !isGood(newest) && !newest.isFound;
  const isWell = [...look.services.values()].every((health) => health === 'well');
  const isBusy = changesStack || runsJob || hasOpenResult || !isWell;

  return {
    record: changesStack || !isRecorded,
    // A write renews the nodes' login, and resumes a paused update.
    writes: isBusy || !isRecorded || record.sendsLogins,
    wait: record.services.length > 0 && (isBusy || alwaysWaits),
  };
}

/** Of an existing secret or config, only the labels can change. */
function changesObject({ kind, action, before, request }: Step): boolean {
  const labelsOf = (spec: unknown) => (spec as ConfigSpec | undefined)?.Labels;
  return kind !== 'services' && (action !== 'update' || !sameSpec(labelsOf(before?.spec), labelsOf(request.body)));
}
