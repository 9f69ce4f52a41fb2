// The releases of one stack, as one reading of the swarm shows them.
import type { Service } from '../api';
import type { ClusterView } from '../stack/checks';
import type { ReleaseRecord } from '../stack/releases/record';
import { readRecords } from '../stack/releases/record';
import type { StackState } from '../stack/releases/state';
import {
  isSameState,
  isSound,
  listForeignChanges,
  markState,
  readState,
  runsRelease,
  servicesOfStack,
} from '../stack/releases/state';
import type { SavedStates } from './saved-states';
import { recordsOfSavedStates } from './saved-states';

export const maxRecords = 10;

export interface History {
  readonly stack: string;
  /** The reading of the swarm. */
  readonly cluster: ClusterView;
  readonly running: readonly Service[];
  readonly state: StackState;
  /** All releases, the oldest first. */
  readonly records: readonly ReleaseRecord[];
  /** Those that the next run records before its own: this machine's saved states, and what another tool has made. */
  readonly unwritten: readonly ReleaseRecord[];
  /** The newest record, if its run has died after its last write. The next run corrects its result. */
  readonly corrected?: ReleaseRecord | undefined;
  /** The file of saved states, if it goes once they are recorded. */
  readonly saved?: SavedStates | undefined;
}

/** Throws if a record or the saved states can't be read. */
export function readHistory(cluster: ClusterView, stack: string, saved?: SavedStates): History {
  const state = readState(cluster, stack);
  const stored = readRecords(cluster.records ?? [], stack);

  // Saved states are older than any release that a run has recorded itself. A run may have died while it moved them.
  const moved = saved ? recordsOfSavedStates(saved, cluster, stack) : [];
  const movesSaved = stored.every(({ time, sender }, at) => sender === undefined && time === moved[at]?.time);
  const known = movesSaved ? moved : stored;

  const newest = known.at(-1);
  const corrected =
    newest?.result === 'sending' && runsRelease(state, newest) ? ({ ...newest, result: 'sent' } as const) : undefined;
  const own = corrected ? known.with(-1, corrected) : known;
  const records = isForeign(state, own) ? [...own, describeFound(cluster, stack, state, newest)] : own;

  return {
    stack,
    cluster,
    running: servicesOfStack(cluster, stack),
    state,
    records,
    unwritten: records.slice(stored.length),
    corrected,
    saved: movesSaved ? saved : undefined,
  };
}

function isForeign(state: StackState, records: readonly ReleaseRecord[]): boolean {
  const newest = records.at(-1);
  return newest?.result === 'found' ? !runsRelease(state, newest) : listForeignChanges(state, records).length > 0;
}

function describeFound(cluster: ClusterView, stack: string, state: StackState, before?: ReleaseRecord): ReleaseRecord {
  const writes = servicesOfStack(cluster, stack).map(({ UpdatedAt }) => Date.parse(UpdatedAt));
  return {
    stack,
    number: (before?.number ?? 0) + 1,
    time: writes.length > 0 ? new Date(Math.max(...writes)).toISOString() : timeOf(cluster),
    result: 'found',
    mark: markState(state),
    services: [...state],
    defaulted: [],
    earlierBuilds: {},
    sendsLogins: before?.sendsLogins ?? false,
    created: before?.created ?? [],
    secrets: before?.secrets ?? {},
  };
}

export const timeOf = ({ time }: ClusterView): string => new Date(Date.parse(time ?? '') || 0).toISOString();

/** A rollback stands for the release that it has restored. */
export const originOf = ({ number, restores = number }: ReleaseRecord): number => restores;

/** Returns the number of a release that has this state, and that is still kept. */
const findOrigin = (records: readonly ReleaseRecord[], origin: number): ReleaseRecord | undefined =>
  records.find(({ number }) => number === origin) ?? records.find(({ restores }) => restores === origin);

/** Returns the release before the running one, so that each rollback goes one deployment further back. */
export function findPrevious({ records, state }: History): ReleaseRecord | undefined {
  const newest = records.at(-1);
  if (!newest) return undefined;
  if (newest.result !== 'failed' && !isSound(newest)) return findWayBack(records);

  const isEarlier = (record: ReleaseRecord) => record.number < originOf(newest) && isSound(record);
  const previous = records.findLast(
    (record) => isEarlier(record) && hasServices(record) && !isSameState(state, record.services),
  );
  const isFailedDeployment = newest.result === 'failed' && newest.restores === undefined;
  return previous ?? (isFailedDeployment ? findWayBack(records) : undefined);
}

const hasServices = ({ services }: ReleaseRecord): boolean => services.length > 0;

/**
 * Returns the release that ran before the newest one, which has failed or is unfinished. A rollback is tried again, and
 * doesn't go further back.
 */
export function findWayBack(records: readonly ReleaseRecord[]): ReleaseRecord | undefined {
  const newest = records.at(-1);
  if (!newest) return undefined;
  if (newest.restores !== undefined) return findOrigin(records, newest.restores);

  // A release whose result nobody has seen may be the very one that has failed now.
  const isProven = ({ result }: ReleaseRecord) => result === 'succeeded' || result === 'found';
  const earlier = records.findLast(
    (record) => isSound(record) && (isProven(record) || !isSameState(record.services, newest.services)),
  );
  const isNewStack = !earlier && newest.number === 1;
  return isNewStack ? { ...newest, number: 0, services: [], result: 'found', commit: undefined } : earlier;
}

/** Returns the records that go. The last sound release stays, however many have failed since. */
export function listExpired(records: readonly ReleaseRecord[]): ReleaseRecord[] {
  const lastSound = records.findLast(isSound);
  return records.slice(0, -maxRecords).filter((record) => record !== lastSound);
}
