import { DaemonError } from '../../../terminal/docker/api';

/** Returns a request's result, or undefined if the engine answers 404. */
export async function unlessNotFound<Result>(request: Promise<Result>): Promise<Result | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof DaemonError && error.httpStatus === 404) return undefined;
    throw error;
  }
}

/** Waits for all promises to settle, then rejects with the first failure, if there is one. */
export async function settleAll(deeds: readonly Promise<unknown>[]): Promise<void> {
  const results = await Promise.allSettled(deeds);
  const failed = results.find((result) => result.status === 'rejected');
  if (failed) throw failed.reason;
}
