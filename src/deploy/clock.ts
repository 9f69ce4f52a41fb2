// The time of a run, and the requests that it repeats meanwhile.
import { delay } from 'es-toolkit/promise';
import { messageOf } from '../api/errors';
import { isRefusal } from '../client/transport';
import { isElectionError } from '../trials/doctor/poll-stack';

export interface Clock {
  /** The milliseconds since 1970. */
  now(): number;
  sleep(milliseconds: number): Promise<unknown>;
  /** Calls `act` again and again, until the result is disposed. */
  repeat(milliseconds: number, act: () => unknown): Disposable;
}

export const systemClock: Clock = {
  now: () => Date.now(),
  sleep: (milliseconds) => delay(milliseconds),
  repeat(milliseconds, act) {
    const timer = setInterval(act, milliseconds);
    return { [Symbol.dispose]: () => clearInterval(timer) };
  },
};

const maxAttempts = { election: 30, connection: 3 };
/** In milliseconds. */
const pause = 1_000;

function countAttempts(error: unknown): number {
  if (isElectionError(messageOf(error))) return maxAttempts.election;
  return isRefusal(error) || (error as Error).name === 'OutdatedPlan' ? 1 : maxAttempts.connection;
}

/** Repeats a reading while the swarm has no leader. It throws any other error at once. */
export const outlastElection = <Result>(clock: Clock, request: () => Promise<Result>): Promise<Result> =>
  persist(clock, request, (error) => (isElectionError(messageOf(error)) ? maxAttempts.election : 1));

/** Only this error proves that the engine hasn't made a change. */
const noLeader = /does not have a leader/;

/** Repeats a write that the engine has refused for lack of a leader. */
export const awaitLeader = <Result>(clock: Clock, write: () => Promise<Result>): Promise<Result> =>
  persist(clock, write, (error) => (noLeader.test(messageOf(error)) ? maxAttempts.election : 1));

/** Repeats a request while the swarm has no leader, and after a lost connection. Sending it twice must be harmless. */
export async function persist<Result>(
  clock: Clock,
  request: () => Promise<Result>,
  limit = countAttempts,
): Promise<Result> {
  for (let attempts = 1; ; attempts++) {
    try {
      return await request();
    } catch (error) {
      if (attempts >= limit(error)) throw error;
      await clock.sleep(pause);
    }
  }
}
