// Decides how much work a release needs. A stack that runs it already, and is well, needs none.
import { isEqual } from 'es-toolkit/predicate';
import type { ConfigSpec } from '../api';
import { stateOf } from '../diagnosis/state';
import type { Observation } from '../observation/observation';
import { tasksByService } from '../observation/observation';
import { sameSpec } from '../simulation/swarm/orchestrator/spec-equality';
import { runsOnce } from '../stack/releases/order';
import type { CreatedObject, ReleaseRecord } from '../stack/releases/record';
import { isSameState } from '../stack/releases/state';
import type { PreparedChange, Step } from '../trials/run/prepared/prepare';
import type { Session } from './deploy';
import type { History } from './history';
import { timeOf } from './history';
import type { Release } from './release';

export function describeRelease({ sender, builds = new Map() }: Session, release: Release, change: PreparedChange) {
  const { history, state, versions, details } = release;
  const { stack, cluster, records } = history;
  const before = records.at(-1);
  const number = (before?.number ?? 0) + 1;

  const created = change.steps.flatMap(({ action, kind, name }): CreatedObject[] => {
    if (action !== 'create' || (kind !== 'networks' && kind !== 'secrets' && kind !== 'configs')) return [];

    const version = versions.find((one) => one.kind === kind && one.name === name && one.declared !== name);
    return [{ kind, name, release: number, versionOf: version?.declared }];
  });
  const earlierHashes = Object.entries(before?.secrets ?? {}).filter(([name]) => exists(history, 'secrets', name));
  const hashes = versions.flatMap(({ name, hash }) => (hash ? [[name, hash] as const] : []));

  return {
    ...details,
    stack,
    number,
    sender,
    time: timeOf(cluster),
    result: 'sending',
    services: [...state],
    earlierBuilds: Object.fromEntries([...builds].filter(([name]) => history.state.some(({ Name }) => Name === name))),
    created: [...(before?.created ?? []).filter(({ kind, name }) => exists(history, kind, name)), ...created],
    secrets: Object.fromEntries([...earlierHashes, ...hashes]),
  } satisfies ReleaseRecord;
}

const exists = ({ cluster }: History, kind: CreatedObject['kind'], name: string): boolean =>
  kind === 'networks'
    ? (cluster.networks ?? []).some(({ Name }) => Name === name)
    : (cluster[kind] ?? []).some(({ Spec }) => Spec.Name === name);

export function listNeeds(session: Session, release: Release, change: PreparedChange, record: ReleaseRecord) {
  const { history, state, details } = release;
  const newest = history.records.at(-1);
  const changesStack = !isSameState(history.state, state) || change.steps.some(changesObject);

  const isRecorded =
    newest?.result === 'succeeded' &&
    history.unwritten.length === 0 &&
    details.restores === undefined &&
    isEqual([newest.defaulted, newest.secrets], [record.defaulted, record.secrets]);
  const written = new Set(change.steps.map(({ name }) => name));
  const runsJob = state.some((spec) => runsOnce(spec) && written.has(spec.Name));
  const hasOpenResult = newest !== undefined && newest.result !== 'succeeded' && newest.result !== 'found';
  const isBusy = changesStack || runsJob || hasOpenResult || !isWell(history);

  return {
    record: changesStack || !isRecorded,
    // A write renews the nodes' login, resumes a paused update, and lets the engine compare a secret's contents.
    writes: isBusy || !isRecorded || details.sendsLogins,
    wait: state.length > 0 && (isBusy || session.alwaysWaits === true),
  };
}

/** Of an existing secret or config, only the labels can change. */
function changesObject({ kind, action, before, request }: Step): boolean {
  const labelsOf = (spec: unknown) => (spec as ConfigSpec | undefined)?.Labels;
  return kind !== 'services' && (action !== 'update' || !sameSpec(labelsOf(before?.spec), labelsOf(request.body)));
}

function isWell({ cluster, running }: History): boolean {
  const swarm: Observation = { ...cluster, now: Date.parse(timeOf(cluster)) };
  return running.every(
    (service) => stateOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm).kind === 'well',
  );
}
