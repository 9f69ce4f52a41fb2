import { shownText } from '../../../formats/credentials';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { NoAnswer, withTimeout } from '../../../observation/requests';
import { verbatim } from '../../../observation/swarm-problem';

/** Runs requests that a report can do without. Each has a timeout, and none starts once their common time is up. */
export interface Budget {
  run<T>(request: (signal: AbortSignal) => Promise<T>): Promise<T>;
}

/** Both times are in milliseconds. */
export function budgetOf(
  { each, total }: { readonly each: number; readonly total: number },
  signal?: AbortSignal,
): Budget {
  const end = performance.now() + total;
  return {
    run: (request) =>
      performance.now() < end ? withTimeout(each, request, signal) : Promise.reject(new NoAnswer(total / 1_000)),
  };
}

export const reasonOf = (error: Error): Message =>
  error instanceof NoAnswer ? say('no answer within {0} s', error.seconds) : verbatim(shownText(error.message));
