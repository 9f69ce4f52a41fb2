import { isRefusal } from '../client/transport';

export class NoAnswer extends Error {
  constructor(readonly seconds: number) {
    super(`no answer within ${seconds} s`);
  }
}

/** Runs a request. After the timeout in milliseconds, aborts it and throws `NoAnswer`. */
export async function withTimeout<T>(
  timeout: number,
  request: (signal: AbortSignal) => Promise<T>,
  stop?: AbortSignal,
): Promise<T> {
  stop?.throwIfAborted();
  const controller = new AbortController();
  const { signal } = controller;
  const timer = setTimeout(() => controller.abort(new NoAnswer(timeout / 1_000)), timeout);
  const cancel = () => controller.abort(stop?.reason);
  stop?.addEventListener('abort', cancel);
  try {
    const aborted = new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
    return await Promise.race([aborted, request(signal)]);
  } finally {
    clearTimeout(timer);
    stop?.removeEventListener('abort', cancel);
  }
}

/** Returns undefined if the engine no longer has the object. */
export const unlessGone = <T>(request: Promise<T>): Promise<T | undefined> =>
  request.catch((error: unknown) => (isRefusal(error) && error.status === 404 ? undefined : Promise.reject(error)));

export const maxConcurrency = 6;

export async function forEachConcurrently<T>(items: readonly T[], work: (item: T) => Promise<unknown>): Promise<void> {
  const queue = items.values();
  await Promise.all(
    Array.from({ length: maxConcurrency }, async () => {
      for (const item of queue) await work(item);
    }),
  );
}
