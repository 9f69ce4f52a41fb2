import { DaemonError } from '../../docker/api';

/** What a request gives, or undefined when the object is not there. */
export async function found<Result>(request: Promise<Result>): Promise<Result | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof DaemonError && error.httpStatus === 404) return undefined;
    throw error;
  }
}

/** Waits for all, and rejects with the first failure then. */
export async function together(deeds: readonly Promise<unknown>[]): Promise<void> {
  const results = await Promise.allSettled(deeds);
  const failed = results.find((result) => result.status === 'rejected');
  if (failed) throw failed.reason;
}
