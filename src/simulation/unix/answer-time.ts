// Simulates slow responses. A server answers within one simulation event, even through proxies, so it can't sleep. It
// records its delay instead, and the client sleeps for that time.
import type { Micros } from '../runtime';
import { millisecond, second } from '../runtime';
import type { Process } from './process';
import { sleep } from './process';
import type { Holder, HttpOutcome } from './programs/http/http';
import type { Run } from './run-command';

/** The total delay that server programs have added to the response in progress. */
let waited: Micros = 0;
let holder: Holder | undefined;

export function delayAnswer(milliseconds: number): void {
  if (milliseconds > 0) waited += Math.round(Math.min(milliseconds, 1e9) * millisecond);
}

/**
 * Runs a server's request handler. Returns its response, the delay that the server and its upstreams added, and the
 * application that caused the delay.
 */
export function withAnswerDelay<Answer>(answer: () => Answer): readonly [Answer, Micros, Holder | undefined] {
  const before = waited;
  waited = 0;
  holder = undefined;
  const result = [answer(), waited, holder] as const;
  waited += before;
  return result;
}

/** Records which application delayed the current response. */
export function holdAnswer(by: Holder): void {
  holder = by;
}

/** Waits for a response that took its server `took`. Returns false if the client times out after `seconds`. */
export function* comesInTime({ sim }: Process, took: Micros = 0, seconds = Number.POSITIVE_INFINITY): Run<boolean> {
  if (took > 0) yield sleep(sim, Math.min(took, Math.round(seconds * second)));
  return took <= seconds * second;
}

type Answer = Extract<HttpOutcome, { kind: 'answer' }>;

/**
 * Waits for a slow response. Returns undefined if the client times out after `seconds`. If the application's container
 * stops meanwhile, the connection closes without a response, or a proxy in between answers 502.
 */
export function* awaitSlowAnswer(
  process: Process,
  answer: Answer,
  seconds = Number.POSITIVE_INFINITY,
): Run<Answer | undefined> {
  const { took = 0, held } = answer;
  if (took === Number.POSITIVE_INFINITY) return undefined;
  if (!held) return (yield* comesInTime(process, took, seconds)) ? answer : undefined;
  const { sim } = process;
  const end = sim.now + Math.min(took, Math.round(seconds * second));
  const step = Math.max(100 * millisecond, Math.round(took / 100));
  // Don't check the container after the last sleep: a server that shuts down gracefully exits just as it sends its last
  // response.
  while (sim.now + step < end) {
    yield sleep(sim, step);
    if (sim.now >= end || (yield* held.runs())) continue;
    return held.isPassed ? { ...answer, status: 502, headers: {}, body: 'Bad Gateway' } : { ...answer, raw: '' };
  }
  yield sleep(sim, Math.max(0, end - sim.now));
  return took <= seconds * second ? answer : undefined;
}
