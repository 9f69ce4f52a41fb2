import type { Run } from '../../simulation/unix/run-command';

/** Awaits a promise inside a shell program's generator. Throws if the promise rejects. */
export function* waitFor<Result>(promise: Promise<Result>): Run<Result> {
  let settled: { readonly value: Result } | { readonly error: unknown } | undefined;
  yield (resume) => {
    promise.then(
      (value) => {
        settled = { value };
        resume();
      },
      (error: unknown) => {
        settled = { error };
        resume();
      },
    );
    return () => {};
  };
  if (settled && 'value' in settled) return settled.value;
  throw settled?.error;
}
