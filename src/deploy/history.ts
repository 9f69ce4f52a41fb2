// The releases of one stack, as one reading of the swarm shows them.
import type { Service } from '../api';
import type { ClusterView } from '../stack/checks';
import { isGood } from '../stack/releases/facts';
import type { ReleaseRecord } from '../stack/releases/record';
import { readRecords } from '../stack/releases/record';
import type { StackState } from '../stack/releases/state';
import { listForeignChanges, markState, readState, runsRelease, servicesOfStack } from '../stack/releases/state';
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

  const records = completeRecords(known, state, (before) => describeFound(cluster, stack, state, before));

  return {
    stack,
    cluster,
    running: servicesOfStack(cluster, stack),
    state,
    records,
    unwritten: records.slice(stored.length),
    saved: movesSaved ? saved : undefined,
  };
}

/** Returns a history without the parts that the caller has passed in, so that another thread needn't copy them back. */
export async function unpackHistory(swarm: ClusterView, stack: string, savedStates: SavedStates | undefined) {
  const { cluster: _, saved, ...history } = readHistory(swarm, stack, savedStates);
  return { history, movesSaved: saved !== undefined };
}

/** Adds what the running specs show: that a run has died after its last write, or that another tool has changed the stack. */
export function completeRecords(
  known: readonly ReleaseRecord[],
  state: StackState,
  describeFound: (before: ReleaseRecord | undefined) => ReleaseRecord,
): readonly ReleaseRecord[] {
  const newest = known.at(-1);
  if (newest && runsRelease(state, newest)) return known.with(-1, { ...newest, written: 'wholly' });

  const isForeign = newest?.isFound || listForeignChanges(state, known).length > 0;
  return isForeign ? [...known, describeFound(newest)] : known;
}

function describeFound(cluster: ClusterView, stack: string, state: StackState, before?: ReleaseRecord): ReleaseRecord {
  const writes = servicesOfStack(cluster, stack).map(({ UpdatedAt }) => Date.parse(UpdatedAt));
  return {
    stack,
    number: (before?.number ?? 0) + 1,
    time: writes.length > 0 ? new Date(Math.max(...writes)).toISOString() : timeOf(cluster),
    written: 'wholly',
    verdict: 'unseen',
    isFound: true,
    mark: markState(state),
    services: [...state],
    defaulted: [],
    earlierBuilds: {},
    sendsLogins: before?.sendsLogins ?? false,
    created: before?.created ?? [],
  };
}

export const timeOf = ({ time }: ClusterView): string => new Date(Date.parse(time ?? '') || 0).toISOString();

/** Returns the records that go. The last release that was seen working stays, however many have followed. */
export function listExpired(records: readonly ReleaseRecord[]): ReleaseRecord[] {
  const lastGood = records.findLast(isGood);
  return records.slice(0, -maxRecords).filter((record) => record !== lastGood);
}
