// Chooses the state that a rollback returns to, from the records and one look at the swarm. All decisions here are pure.
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { hasFailed, isGood } from '../stack/releases/facts';
import type { ReleaseRecord } from '../stack/releases/record';
import type { StackState } from '../stack/releases/state';
import { isSameService, isSameState, specsByName } from '../stack/releases/state';
import type { Look, Releases } from './look';
import { listTellingHealth } from './look';

/** Numbers start again after a stack is removed, so only the number and the time together name a release for long. */
export interface ReleaseName {
  readonly number: number;
  readonly time?: string | undefined;
}

export const isNamed = (record: ReleaseRecord | undefined, { number, time }: ReleaseName): boolean =>
  record?.number === number && (time === undefined || time === record.time);

/**
 * - `previous`: the last release that has worked before the running one.
 * - `automatic`: the same, but only to undo a change of a stack that isn't well.
 * - `before`: the state that has worked before this release, which must still be the last one that a run has sent.
 */
export type RollbackTarget = ReleaseName | 'previous' | 'automatic' | { readonly before: ReleaseName };

export interface WayBack {
  /** Its number is 0 for the time before the stack's first release. */
  readonly target: ReleaseRecord;
  /** The target's services, and those that stay beside them. */
  readonly services: StackState;
}

/** A rollback stands for the release that it has restored. */
export const originOf = ({ number, restores = number }: ReleaseRecord): number => restores;

const whole = (target: ReleaseRecord): WayBack => ({ target, services: target.services });

/** Returns the reason if the stack has no such way back. `releases` must have the look's verdict. */
export function findWayBack(releases: Releases, to: RollbackTarget, look: Look): WayBack | Message {
  const { stack, records } = releases;
  const newest = records.at(-1);
  if (!newest) return say('the swarm has no stack {0}', stack);

  if (to === 'automatic') return findAutomatic(releases, newest, look);
  if (to === 'previous') return findPrevious(releases, newest, look);
  if ('number' in to) return findNamed(releases, to);

  const own = records.findLast(({ isFound }) => !isFound);
  if (!own || !isNamed(own, to.before))
    return say('the stack {0} has changed since release {1}', stack, to.before.number);

  const target = findTargetBefore(releases, own, look);
  return target ? whole(target) : noWorkingRelease(stack);
}

const noWorkingRelease = (stack: string): Message =>
  say('the swarm keeps no earlier release of {0} that was seen working', stack);

function findNamed({ stack, records }: Releases, name: ReleaseName): WayBack | Message {
  const record = records.find((one) => isNamed(one, name));
  const numbers = records.map(({ number }) => number).join(', ');
  if (!record)
    return say('the swarm no longer keeps release {0} of {1}. It has these: {2}', name.number, stack, numbers);

  return record.written === 'wholly'
    ? whole(record)
    : say('release {0} of {1} was never sent as a whole, so it has never run', name.number, stack);
}

/** Returns the names of the services that the stack had right before a release, if that is known. */
function listServicesBefore({ records }: Releases, { number, before }: ReleaseRecord): string[] | undefined {
  if (before) return Object.keys(before);

  const earlier = number === 1 ? [] : records.find((record) => record.number === number - 1)?.services;
  return earlier?.map(({ Name }) => Name);
}

/**
 * Returns the last of these releases that was seen working. One without that verdict counts too if the next run has
 * found each of its services well, apart from those that a rollback wouldn't touch.
 */
function findLastWorking({ records, state }: Releases, candidates: readonly ReleaseRecord[], look: Look) {
  const running = specsByName(state);

  function hasWorked(record: ReleaseRecord, mayStay: (name: string) => boolean): boolean {
    if (isGood(record)) return true;

    const found = records.find(({ number }) => number === record.number + 1)?.before;
    if (!found || record.written === 'partly' || (record.verdict === 'bad' && record.failedIn !== 'tasks'))
      return false;

    const isUntouched = (spec: StackState[number]) => mayStay(spec.Name) && isSameService(running.get(spec.Name), spec);
    const others = record.services.filter(({ Name }) => found[Name] !== 'well');
    return others.length < record.services.length && others.every(isUntouched);
  }

  // Another tool may have left a stack with a sick service. It can still get its other services back.
  const withServices = candidates.filter(({ services }) => services.length > 0);
  return (
    withServices.findLast((record) => hasWorked(record, (name) => look.services.get(name) === 'well')) ??
    withServices.findLast((record) => record.isFound && hasWorked(record, () => true))
  );
}

/** Returns the last working release before this one, or the empty stack if this one has created the stack. */
export function findTargetBefore(releases: Releases, own: ReleaseRecord, look: Look): ReleaseRecord | undefined {
  if (!own.isFound && listServicesBefore(releases, own)?.length === 0 && own.restores === undefined)
    return { ...own, number: 0, services: [], commit: undefined };

  const earlier = releases.records.filter(({ number }) => number < own.number);
  return findLastWorking(releases, earlier, look);
}

/** An unfinished rollback is tried again, and doesn't go further back. */
function findRestored({ records }: Releases, rollback: ReleaseRecord): WayBack {
  const number = originOf(rollback);
  const origin = records.find((record) => record.number === number);
  return { target: origin ?? { ...rollback, number }, services: rollback.services };
}

/** Each call goes one deployment further back. */
function findPrevious(releases: Releases, newest: ReleaseRecord, look: Look): WayBack | Message {
  const { stack, records, state } = releases;
  const isRollback = newest.restores !== undefined;
  if (isRollback && newest.written === 'partly') return findRestored(releases, newest);

  const others = records.filter(({ number, services }) => number < originOf(newest) && !isSameState(state, services));
  const target =
    hasFailed(newest) && !isRollback
      ? findTargetBefore(releases, newest, look)
      : findLastWorking(releases, others, look);
  return target ? whole(target) : noWorkingRelease(stack);
}

/** For so many milliseconds, a failure counts although the tasks don't show it. That covers a job's failure step. */
const freshTime = 2 * 3_600_000;

function findAutomatic(releases: Releases, newest: ReleaseRecord, look: Look): WayBack | Message {
  const { stack } = releases;
  const { number } = newest;
  if (newest.isFound) return say('another tool has made release {0} of {1}', number, stack);
  if (isGood(newest)) return say('release {0} of {1} was seen working', number, stack);
  if (!hasFailed(newest)) return say('nothing shows that release {0} of {1} has broken anything', number, stack);

  const isFresh = look.now - Date.parse(newest.time) < freshTime;
  if (!isFresh && !listTellingHealth(releases, look).includes('sick'))
    return say('release {0} of {1} is hours old, and its tasks are well', number, stack);

  if (newest.restores !== undefined) {
    const isOpen = newest.written === 'partly';
    return isOpen ? findRestored(releases, newest) : say('release {0} of {1} is itself a rollback', number, stack);
  }

  const target = findTargetBefore(releases, newest, look);
  if (!target || (target.number === 0 && !isFresh)) return noWorkingRelease(stack);

  const services = [...target.services, ...listStaying(releases, newest, target, isFresh ? undefined : look)];
  const hasChanged = newest.written === 'partly' || !isSameState(newest.services, services);
  return hasChanged ? { target, services } : say('release {0} of {1} has changed no service', number, stack);
}

/**
 * Returns the services that the target lacks, but that the failed release hasn't added. After an old failure, `look`
 * is set, and the services that are well stay too.
 */
function listStaying(releases: Releases, failed: ReleaseRecord, target: ReleaseRecord, look?: Look): StackState {
  const restored = specsByName(target.services);
  const running = specsByName(releases.state);
  const earlier = specsByName(releases.records.find(({ number }) => number === failed.number - 1)?.services ?? []);
  const ranBefore = listServicesBefore(releases, failed) ?? [...running.keys()];
  const areWell = [...running.keys()].filter((name) => look?.services.get(name) === 'well');

  return [...new Set([...ranBefore, ...areWell])]
    .filter((name) => !restored.has(name))
    .flatMap((name) => (failed.before?.[name] === 'well' ? earlier.get(name) : running.get(name)) ?? []);
}
