import { messageOf } from '../api/errors';

export interface Clock {
  /** The milliseconds since 1970. */
  now(): number;
  sleep(milliseconds: number): Promise<unknown>;
}

/** The engine's words while its managers choose a new leader. */
const noLeader = /does not have a leader|lost leadership|DeadlineExceeded/i;
const maxAttempts = 30;
/** In milliseconds. */
const pause = 1_000;

/** Repeats a request while the swarm has no leader. It throws any other error at once. */
export async function outlastElection<Result>(clock: Clock, request: () => Promise<Result>): Promise<Result> {
  for (let attempts = 1; ; attempts++) {
    try {
      return await request();
    } catch (error) {
      if (attempts === maxAttempts || !noLeader.test(messageOf(error))) throw error;
      await clock.sleep(pause);
    }
  }
}
